package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.ReplicaLog;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of a follower (KIP-392). It serves them only while it is attached to the leader and in the ISR, because otherwise its high
 * watermark may stand still. Owned by the partition's loop.
 */
@NullMarked
final class FollowerReads {
    private final ReplicaContext context;
    private final ReplicaLog log;
    private final int leaderEpoch;
    private final PartitionGauges gauges;

    /** Null until a consumer reads, and while the follower does not serve. */
    private @Nullable ReplicaReads reads;

    private long highWatermark;
    private boolean attached;
    private boolean inSync;

    FollowerReads(ReplicaContext context, ReplicaLog log, int leaderEpoch, PartitionGauges gauges) {
        this.context = context;
        this.log = log;
        this.leaderEpoch = leaderEpoch;
        this.gauges = gauges;
    }

    boolean isServing() {
        return attached && inSync;
    }

    /** Only while it {@link #isServing}. */
    void read(Subscription subscription) {
        if (reads == null) {
            reads = new ReplicaReads(context, log, leaderEpoch, ReplicaReads.FOLLOWING, highWatermark, gauges);
        }
        reads.read(subscription);
    }

    void forget(Subscription subscription) {
        if (reads != null) {
            reads.forget(subscription);
        }
    }

    void onAttached(long ownHighWatermark) {
        attached = true;
        highWatermark = ownHighWatermark;
    }

    void onDetached() {
        attached = false;
        endUnlessServing();
    }

    /** Leaving the ISR keeps the leader epoch, so nothing else would end the reads. */
    void onInSync(boolean nowInSync) {
        inSync = nowInSync;
        endUnlessServing();
    }

    void onHighWatermark(long offset) {
        highWatermark = offset;
        if (reads != null) {
            reads.onHighWatermark(highWatermark);
        }
    }

    void onStartOffset() {
        if (reads != null) {
            reads.onStartOffset();
        }
    }

    private void endUnlessServing() {
        ReplicaReads ended = reads;
        if (ended != null && !isServing()) {
            reads = null;
            ended.endAll(
                    ErrorCode.NOT_LEADER,
                    "this replica of " + log.id() + " is no longer an in-sync follower; retry on the leader");
        }
    }
}
