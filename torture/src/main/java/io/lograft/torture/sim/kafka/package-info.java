/**
 * Kafka's protocol on the simulated network: a node's end of a connection, and clients that follow the rules of Kafka's Java client.
 * The clients check the protocol's own invariants, and know nothing of the workloads. Each runs on the loop of its {@link
 * io.lograft.torture.sim.kafka.ClientHost}.
 */
@NullMarked
package io.lograft.torture.sim.kafka;

import org.jspecify.annotations.NullMarked;
