/** Runs the nodes of a real Apache Kafka in a process cluster. */
package io.lograft.testkit.kafka;
