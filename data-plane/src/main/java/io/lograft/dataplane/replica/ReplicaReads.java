package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.ReadBuffers;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.FetchSubscription.End;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.ReplicaLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Readers of a replica in one role and leader epoch. A read that finds nothing below the high watermark is parked and costs
 * nothing until it moves. Owned by the partition's loop.
 */
final class ReplicaReads {
    static final long FOLLOWING = -1;

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final int leaderEpoch;
    /** {@link #FOLLOWING} on a follower. */
    private final long epochStart;

    private final PartitionGauges gauges;

    /** Null until somebody waits for the first time. */
    private Set<Subscription> parked;

    /** Those that wait for tiered storage; null until one does. */
    private Set<Subscription> remote;

    private long highWatermark;

    /** How reads are answered once the role has ended; null before. */
    private End over;

    ReplicaReads(
            ReplicaContext context,
            ReplicaLog log,
            int leaderEpoch,
            long epochStart,
            long highWatermark,
            PartitionGauges gauges) {
        this.context = context;
        this.log = log;
        this.leaderEpoch = leaderEpoch;
        this.epochStart = epochStart;
        this.highWatermark = highWatermark;
        this.gauges = gauges;
    }

    /** Whether the high watermark is known to include everything committed in earlier epochs. */
    boolean isReady() {
        return highWatermark >= epochStart;
    }

    /** A read begins, or goes on. */
    void read(Subscription subscription) {
        if (over != null) {
            subscription.finish(over);
            return;
        }
        if (subscription.leaderEpoch() != leaderEpoch) {
            end(
                    subscription,
                    LeaderEpochs.mismatch(subscription.leaderEpoch(), leaderEpoch),
                    LeaderEpochs.message(subscription.leaderEpoch(), leaderEpoch));
            return;
        }
        if (subscription.offset() > log.endOffset() && epochStart != FOLLOWING && context.mayBeFenced()) {
            // A new leader may have this offset. Reporting it as out of range would reset the consumer.
            end(
                    subscription,
                    ErrorCode.NOT_LEADER,
                    "offset " + subscription.offset() + " is beyond this log, whose leader has lost contact with the"
                            + " controller; refresh metadata and retry");
            return;
        }
        if (!subscription.isChecked() && endsAtCheck(subscription)) {
            return;
        }
        long offset = subscription.offset();
        if (offset < log.logStartOffset() || (isReady() && offset > log.endOffset())) {
            endOutOfRange(
                    subscription,
                    "offset " + offset + " is outside the log, which holds " + log.logStartOffset() + " to "
                            + log.endOffset() + "; seek to its start or end");
            return;
        }
        long stableOffset = log.lastStableOffset(highWatermark);
        subscription.bounds(highWatermark, stableOffset, log.logStartOffset());
        long bound = subscription.readCommitted() ? stableOffset : highWatermark;
        if (offset >= bound) {
            park(subscription);
        } else if (subscription.readCommitted()) {
            log.readCommitted(offset, bound, subscription.maxBytes(), new Delivery(subscription, highWatermark));
        } else {
            log.read(offset, bound, subscription.maxBytes(), new Delivery(subscription, highWatermark));
        }
    }

    /** The high watermark moved: parked reads go on. */
    void onHighWatermark(long offset) {
        highWatermark = offset;
        retryParked();
    }

    /** Parked reads learn the new bounds. */
    void onStartOffset() {
        retryParked();
    }

    private void retryParked() {
        if (parked != null && !parked.isEmpty()) {
            takeParked().forEach(this::read);
        }
    }

    void forget(Subscription subscription) {
        if (parked != null) {
            parked.remove(subscription);
        }
        forgetRemote(subscription);
    }

    private void forgetRemote(Subscription subscription) {
        if (remote != null) {
            remote.remove(subscription);
        }
    }

    /** The role has ended, also for reads that a cold reader still has in hand. */
    void endAll(ErrorCode code, String message) {
        over = new End(code, message, context.hint(id()), -1);
        if (parked != null) {
            takeParked().forEach(this::read);
        }
        if (remote != null) {
            List.copyOf(remote).forEach(this::read);
        }
    }

    private void park(Subscription subscription) {
        if (parked == null) {
            parked = new LinkedHashSet<>();
        }
        parked.add(subscription);
        subscription.parked();
    }

    private List<Subscription> takeParked() {
        List<Subscription> waiting = new ArrayList<>(parked);
        parked.clear();
        return waiting;
    }

    /** KIP-320: what the client consumed last must be in this log. */
    private boolean endsAtCheck(Subscription subscription) {
        subscription.setChecked();
        if (subscription.lastEpoch() < 0) {
            return false;
        }
        if (subscription.lastEpoch() > leaderEpoch) {
            // Whoever has read what a later leader wrote is not to be judged by this one, which does not know it yet.
            end(
                    subscription,
                    ErrorCode.UNKNOWN_LEADER_EPOCH,
                    LeaderEpochs.message(subscription.lastEpoch(), leaderEpoch));
            return true;
        }
        if (subscription.lastEpoch() == leaderEpoch && epochStart != FOLLOWING) {
            // A leader never truncates its own epoch, so a position beyond its end says nothing about what was read.
            return false;
        }
        EpochEnd known = log.endOffsetFor(subscription.lastEpoch());
        boolean belowStart = known.epoch() < 0;
        long agreedEnd = belowStart ? log.endOfOlderEpoch(subscription.lastEpoch()) : known.endOffset();
        if (subscription.offset() <= (agreedEnd < 0 ? log.logStartOffset() : agreedEnd)) {
            return false;
        }
        if (agreedEnd < 0) {
            end(subscription, ErrorCode.NOT_READY, LeaderEpochs.endUnknown(subscription.lastEpoch()));
            return true;
        }
        endAtWrongPosition(
                subscription,
                new End(
                        ErrorCode.DIVERGED,
                        "offset " + subscription.offset() + " after epoch " + subscription.lastEpoch()
                                + " is not in this log, which diverges at " + agreedEnd + "; seek to that offset"
                                + (subscription.lastEpoch() == 0 ? ", or if last_epoch was omitted, set it to -1" : ""),
                        context.hint(id()),
                        agreedEnd));
        return true;
    }

    private void endOutOfRange(Subscription subscription, String message) {
        // Offset 0 usually means "from the beginning", wherever that is, and a single missing offset is usually a
        // transaction's marker.
        if (epochStart != FOLLOWING && subscription.offset() > 0 && subscription.offset() + 1 < log.logStartOffset()) {
            gauges.fetchedBelowStart();
        }
        endAtWrongPosition(
                subscription,
                new End(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        message,
                        context.hint(id()),
                        -1,
                        log.logStartOffset(),
                        highWatermark));
    }

    /** Only the leader may make a consumer reset: its log can begin earlier and end later than a follower's. */
    private void endAtWrongPosition(Subscription subscription, End verdict) {
        if (epochStart == FOLLOWING) {
            end(
                    subscription,
                    ErrorCode.NOT_LEADER,
                    "this follower of " + id() + " cannot serve offset " + subscription.offset()
                            + "; retry on the leader");
            return;
        }
        subscription.finish(verdict);
    }

    private void end(Subscription subscription, ErrorCode code, String message) {
        subscription.finish(new End(code, message, context.hint(id()), -1));
    }

    private TopicIdPartition id() {
        return log.id();
    }

    /** Takes what the log read for a subscription. */
    private final class Delivery implements ReplicaLog.ReadCallback {
        private final Subscription subscription;
        private final long bound;
        private final ReadBuffers.Loan buffer;

        Delivery(Subscription subscription, long bound) {
            this.subscription = subscription;
            this.bound = bound;
            this.buffer = subscription.buffer();
        }

        @Override
        public void onBatches(List<ByteBuffer> batches, long nextOffset) {
            forgetRemote(subscription);
            if (over != null) {
                // The log may have been truncated and rewritten while the read waited for the disk.
                buffer.release();
                subscription.finish(over);
                return;
            }
            if (batches.isEmpty()) {
                buffer.release();
                // The bound lies inside the batch that holds the offset: wait until it has passed the batch's end.
                if (highWatermark > bound) {
                    read(subscription);
                } else if (subscription.isReading()) {
                    park(subscription);
                }
                return;
            }
            long bytes = 0;
            for (ByteBuffer batch : batches) {
                bytes += batch.remaining();
            }
            if (!reserve((int) bytes)) {
                onNoMemory();
                return;
            }
            gauges.fetched(bytes, nextOffset - subscription.offset());
            subscription.deliver(batches, nextOffset, highWatermark, log.logStartOffset());
        }

        @Override
        public boolean reserve(int bytes) {
            return subscription.reserve(bytes);
        }

        @Override
        public boolean yieldsToProducers() {
            return true;
        }

        @Override
        public ByteBuffer allocate(int bytes) {
            return buffer.take(bytes);
        }

        @Override
        public boolean readsAgain(long nextOffset) {
            return subscription.readsAgain(nextOffset);
        }

        @Override
        public void onWaiting() {
            if (remote == null) {
                remote = new LinkedHashSet<>();
            }
            remote.add(subscription);
            subscription.parked();
        }

        @Override
        public void onNoMemory() {
            forgetRemote(subscription);
            buffer.release();
            subscription.noMemory();
        }

        @Override
        public void onError(ErrorCode code, String message) {
            forgetRemote(subscription);
            buffer.release();
            if (code == ErrorCode.OFFSET_OUT_OF_RANGE) {
                endOutOfRange(subscription, message);
            } else {
                end(subscription, code, message);
            }
        }
    }
}
