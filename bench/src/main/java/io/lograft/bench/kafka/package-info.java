/**
 * Apache Kafka's clients behind the interfaces of the load loop, and the flush counts of its nodes.
 */
package io.lograft.bench.kafka;
