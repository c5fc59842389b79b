package io.lograft.torture.sim.kafka;

import io.lograft.base.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** What the simulation knows about the logs, against which a consumer checks its responses. */
public interface LogFacts {
    /** What a fetch response says about a leader's log. */
    record Bounds(long highWatermark, long lastStableOffset, long logStartOffset) {}

    /** Null unless the broker leads the partition in this epoch now. */
    @Nullable
    Bounds boundsAt(int broker, TopicIdPartition partition, int leaderEpoch);

    /** Whether compaction has left one empty batch for both offsets in the broker's log. */
    boolean isOneGap(int broker, String topic, TopicIdPartition partition, long first, long last);

    /** The end of what was ever committed. */
    long end(TopicIdPartition partition);

    boolean mayBeDeleted(TopicIdPartition partition, long offset);
}
