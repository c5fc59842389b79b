package io.lograft.dataplane.log.store;

import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.checkpoint.CheckpointRecord;
import io.lograft.dataplane.log.segment.Segment;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Moves the two start offsets of one log. The log start offset is the first that can be read, and the local log start offset is the first on the
 * disk. They are equal unless tiered storage has the records between them. Owned by the partition's loop.
 */
@NullMarked
final class LogStart {
    /** The life of the log. */
    interface Host {
        /** Whether it is being opened or truncated. */
        boolean isUnsettled();

        /** Runs the task when that is over. */
        void afterSettling(Runnable task);

        boolean isClosing();

        /** Whether it has failed or is closed. */
        boolean hasEnded();

        boolean isOpen();

        boolean isIdle();
    }

    private final LogState state;
    private final LoopLogs loops;
    private final LogJobs jobs;
    private final SegmentRoller roller;
    private final Host host;
    private final ReplicaLog.Listener listener;

    LogStart(
            LogState state,
            LoopLogs loops,
            LogJobs jobs,
            SegmentRoller roller,
            Host host,
            ReplicaLog.Listener listener) {
        this.state = state;
        this.loops = loops;
        this.jobs = jobs;
        this.roller = roller;
        this.host = host;
        this.listener = listener;
    }

    /** Raises the log start offset, at most to the log end offset, and deletes the segments below it. */
    void advance(long offset) {
        long target = Math.max(state.logStartOffset(), Math.min(offset, state.endOffset));
        if (host.hasEnded()
                || host.isClosing()
                || (target == state.logStartOffset() && !state.hasSegmentBelowStart())) {
            return;
        }
        if (host.isUnsettled()) {
            host.afterSettling(() -> advance(offset));
            return;
        }
        move(target, Math.max(target, state.localLogStartOffset));
        listener.onStartOffset();
    }

    /** Raises only the local log start offset, because tiered storage has the records below it. */
    void evictBelow(long offset) {
        if (offset > state.localLogStartOffset && (host.isOpen() || host.isIdle())) {
            move(state.logStartOffset(), offset);
        }
    }

    /** Lowers the log start offset, because tiered storage has turned out to have these records. */
    void lower(long offset) {
        if (host.isUnsettled()) {
            host.afterSettling(() -> lower(offset));
        } else if (offset < state.logStartOffset() && !host.hasEnded() && !host.isClosing()) {
            state.durableStartOffset = Math.min(state.durableStartOffset, offset);
            move(offset, state.localLogStartOffset);
            listener.onDurableStart();
        }
    }

    private void move(long logStartOffset, long localLogStartOffset) {
        long remoteStart = logStartOffset < localLogStartOffset ? logStartOffset : -1;
        if (remoteStart != state.remoteStart) {
            state.remoteStart = remoteStart;
            loops.note(new CheckpointRecord.RemoteStart(state.id, remoteStart));
        }
        List<Segment> dropped = state.beginAt(localLogStartOffset);
        loops.note(state.positions());
        if (!dropped.isEmpty()) {
            loops.flushRecords();
            jobs.deleteSegments(dropped, roller.snapshot());
        }
        loops.whenDurable(() -> onDurable(logStartOffset));
    }

    private void onDurable(long offset) {
        long durable = Math.min(offset, state.logStartOffset());
        if (durable > state.durableStartOffset && !host.hasEnded()) {
            state.durableStartOffset = durable;
            listener.onDurableStart();
        }
    }
}
