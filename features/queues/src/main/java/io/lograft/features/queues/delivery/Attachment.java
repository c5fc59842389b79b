package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Refusal;
import io.lograft.features.queues.window.Acknowledgement;
import io.lograft.features.queues.window.Holder;
import io.lograft.features.queues.window.Limit;
import io.lograft.features.queues.window.Taken;
import io.lograft.proto.v1.QueueOutcome;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A session's place at one window. It carries calls from the session's loop to the partition's, in order, and
 * their results back.
 */
final class Attachment {
    /** Its entries in the session and in the window. */
    static final int BYTES = 320;

    /** What a session hears, on its loop. */
    interface Listener {
        /** The window has records. The session must take or decline. */
        void onWoken(Attachment attachment);

        /** The window is closed, and the locks are gone. */
        void onEnded(Attachment attachment, Refusal why);
    }

    /** {@code waits} says that the session is woken when there are further records, and {@code contended} that others wait for that. */
    interface TakeReply {
        void onTaken(Taken taken, int lockMs, boolean waits, boolean contended);
    }

    final TopicIdPartition id;
    final Holder holder;
    private final LoopQueues there;
    private final EventLoop own;
    private final Listener listener;

    /** Owned by the partition's loop, like {@link #last}. */
    private @Nullable SharePartition partition;

    private Taken last = Taken.NONE;

    /** Owned by the session's loop. */
    private boolean hasDelivered;

    Attachment(TopicIdPartition id, Holder holder, LoopQueues there, EventLoop own, Listener listener) {
        this.id = id;
        this.holder = holder;
        this.there = there;
        this.own = own;
        this.listener = listener;
    }

    void open(String group) {
        there.loop().execute(() -> {
            try {
                partition = there.partition(group, id);
                partition.attach(this);
            } catch (LograftException refused) {
                end(new Refusal(refused.code(), String.valueOf(refused.getMessage())));
            }
        });
    }

    void close() {
        post(at -> at.detach(this), () -> {});
    }

    /** {@code stored} follows the reply if records were taken. A worker that {@code yields} takes none ahead of those that wait. */
    void take(Limit limit, boolean yields, TakeReply reply, StateWrites.Waiter stored) {
        post(
                at -> {
                    boolean queued = yields && at.waitBehindOthers(this);
                    Taken taken = queued
                            ? Taken.NONE
                            : at.take(this, limit, committed -> own.execute(() -> stored.onStored(committed)));
                    int lockMs = taken.isEmpty() ? 0 : at.lockMs();
                    boolean waits = queued || (taken.isEmpty() && at.awaitRecords(this));
                    boolean contended = !taken.isEmpty() && at.hasWaitingWorkers();
                    last = taken;
                    own.execute(() -> reply.onTaken(taken, lockMs, waits, contended));
                },
                () -> reply.onTaken(Taken.NONE, 0, true, false));
    }

    void awaitLease(StateWrites.Waiter then) {
        post(at -> at.awaitLease(leased -> own.execute(() -> then.onStored(leased))), () -> then.onStored(false));
    }

    /** An attachment that has ended has nothing. */
    void countBytes(LongConsumer then) {
        post(
                at -> {
                    long bytes = at.availableBytes(this);
                    own.execute(() -> then.accept(bytes));
                },
                () -> then.accept(0));
    }

    void checkDue(Consumer<Boolean> then) {
        post(at -> at.checkDue(this, none -> own.execute(() -> then.accept(none))), () -> then.accept(false));
    }

    void returnAll() {
        post(at -> at.returnAll(this), () -> {});
    }

    /** The worker may take records that it could not take before. */
    void review() {
        post(SharePartition::pumpSoon, () -> {});
    }

    void decline() {
        post(at -> at.decline(this), () -> {});
    }

    void flush() {
        post(SharePartition::flush, () -> {});
    }

    /** Returns the records of the last {@link #take}, which have not reached the worker. */
    void giveBack() {
        post(at -> at.settle(this, last.records(), QueueOutcome.QUEUE_OUTCOME_RETURN), () -> {});
    }

    void settle(List<Taken.Delivery> records, QueueOutcome outcome) {
        post(at -> at.settle(this, records, outcome), () -> {});
    }

    void holdBack(Undecodable records) {
        post(at -> at.holdBack(this, records), () -> {});
    }

    void read(Taken taken, ReadMemory memory, BiConsumer<List<ByteBuffer>, List<Taken.Delivery>> then) {
        post(
                at -> at.read(this, taken, memory, (batches, found) -> own.execute(() -> then.accept(batches, found))),
                () -> then.accept(List.of(), List.of()));
    }

    /** The session delivers the last records. Their locks start only now, because it may have waited for the read of another partition. */
    void delivered() {
        hasDelivered = true;
        there.loop().execute(() -> {
            if (partition != null) {
                partition.startLocks(this, last);
            }
            last = Taken.NONE;
        });
    }

    boolean hasDelivered() {
        return hasDelivered;
    }

    void acknowledge(List<Acknowledgement> acknowledgements, boolean atomic, Consumer<List<ErrorCode>> then) {
        post(
                at -> at.acknowledge(this, acknowledgements, atomic, codes -> own.execute(() -> then.accept(codes))),
                // A stored lock outlasts its window.
                () -> then.accept(List.of(
                        acknowledgements.stream().anyMatch(Acknowledgement::hasLockId)
                                ? ErrorCode.NOT_LEADER
                                : ErrorCode.LOCK_LOST)));
    }

    void handOver(List<Taken.Delivery> records) {
        post(at -> at.handOver(this, records), () -> {});
    }

    private void post(Consumer<SharePartition> action, Runnable ifEnded) {
        there.loop().execute(() -> {
            if (partition == null) {
                own.execute(ifEnded);
            } else {
                action.accept(partition);
            }
        });
    }

    /** On the partition's loop. */
    void wake() {
        own.execute(() -> listener.onWoken(this));
    }

    /** On the partition's loop. */
    void end(Refusal why) {
        partition = null;
        own.execute(() -> listener.onEnded(this, why));
    }
}
