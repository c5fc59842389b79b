package io.lograft.features.queues.delivery;

import io.lograft.broker.request.Refusal;
import io.lograft.features.queues.window.Taken;
import java.util.List;

/**
 * Records that this node cannot decode for a gRPC worker. No worker has failed on them, and Kafka's client may be able to read them.
 *
 * @param wholeBatch whether the cause applies to the other records of their batch
 */
record Undecodable(List<Taken.Delivery> records, boolean wholeBatch, Refusal why) {}
