package io.lograft.client;

import io.lograft.base.TopicId;

/**
 * A topic in a list.
 *
 * @param partitions how many
 * @param replicationFactor of the first partition
 */
public record TopicSummary(String name, TopicId id, int partitions, int replicationFactor) {
    /** Whether the cluster keeps it for itself: {@code __consumer_offsets} and {@code __transaction_state}. */
    public boolean isInternal() {
        return name.equals("__consumer_offsets") || name.equals(TransactionDescription.STATE_TOPIC);
    }
}
