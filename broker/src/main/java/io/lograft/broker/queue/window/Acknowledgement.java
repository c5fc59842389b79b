package io.lograft.broker.queue.window;

import io.lograft.proto.v1.QueueOutcome;

/**
 * A worker's decision about consecutive records.
 *
 * @param deliveryCount 0 for whichever delivery the worker holds
 */
public record Acknowledgement(long firstOffset, long lastOffset, int deliveryCount, QueueOutcome outcome) {}
