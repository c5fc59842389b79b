package io.lograft.client.core;

import io.lograft.base.TopicPartition;

/**
 * Told on the client's loop, once per wait, that a partition has had no usable leader for a while, that its leader
 * refuses all records, or that it cannot read those at a consumer's position.
 */
public interface WaitListener {
    /** Nobody to tell. */
    WaitListener NONE = (partition, waitedMs, why) -> {};

    /**
     * @param waitedMs for how long
     * @param why what was seen last, for people
     */
    void onWaiting(TopicPartition partition, long waitedMs, String why);
}
