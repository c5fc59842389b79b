package io.lograft.kafka.fetch;

import io.lograft.kafka.request.TopicRef;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.jspecify.annotations.Nullable;

/** What a fetch session remembers of one partition between requests. Holds no records. Owned by the connection's loop. */
final class SessionPartition {
    record Key(TopicRef topic, int index) {
        /** The estimated memory of a partition in a session. */
        long bytes() {
            return 512 + 2L * topic.name().length();
        }
    }

    final Key key;

    /** The client's offset, epochs and byte limit. */
    FetchPartition wanted;

    /** The read that is in progress or parked at the high watermark. */
    @Nullable
    PartitionRead read;

    /** What the next read is known to need; 0 if that is not known. */
    int neededBytes;

    /** Whether the leader has checked the client's position, and reported the bounds. */
    boolean checked;

    /** Partitions with a lower number were served longer ago. */
    long turn;

    long highWatermark = -1;
    long lastStableOffset = -1;
    long logStartOffset = -1;

    /** Whether the next incremental response must list this partition even without records. */
    boolean changed = true;

    SessionPartition(Key key, FetchPartition wanted) {
        this.key = key;
        this.wanted = wanted;
    }

    void onBounds(long newHighWatermark, long newLastStableOffset, long newLogStartOffset) {
        changed |= newHighWatermark != highWatermark
                || newLastStableOffset != lastStableOffset
                || newLogStartOffset != logStartOffset;
        highWatermark = newHighWatermark;
        lastStableOffset = newLastStableOffset;
        logStartOffset = newLogStartOffset;
        checked = true;
    }

    /** Forgets what was learned about the old position. */
    void reset() {
        if (read != null) {
            read.cancel();
            read = null;
        }
        neededBytes = 0;
        checked = false;
    }
}
