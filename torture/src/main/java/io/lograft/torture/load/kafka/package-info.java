/** The load, through Kafka's Java client. */
package io.lograft.torture.load.kafka;
