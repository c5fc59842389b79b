/** The Kafka-style scripts, with the options and output formats of Kafka's tools. */
package io.lograft.cli.kafka;
