/** Queues, which Kafka calls share groups. {@code window} has the state of one partition, and {@code delivery} runs it on the leader; {@code grpc} and {@code kafka} translate the two protocols. */
@NullMarked
package io.lograft.features.queues;

import org.jspecify.annotations.NullMarked;
