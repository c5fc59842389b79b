package io.lograft.client.core.queue;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.client.core.ClientCounters;
import io.lograft.client.core.Failures;
import io.lograft.client.core.MetadataWatch;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The Java client's worker: its credit, locks and acknowledgements. Owned by the loop, except where a method says otherwise. */
public final class QueueReceiver {
    private static final long TICK_MS = 100;
    private static final long FIND_MS = 10_000;
    private static final QueueDecision RETURN = QueueDecision.of(QueueOutcome.QUEUE_OUTCOME_RETURN);

    private final String topic;
    private final int recordsMax;
    private final long holdMaxMs;
    private final EventLoop loop;
    private final MetadataWatch metadata;
    private final QueueMember member;
    private final WorkerInbox<Held> inbox;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Deliveries without a decision. */
    private final Map<Place, Held> holding = new LinkedHashMap<>();

    /** Deliveries whose accept or reject has no result yet. */
    private final Map<Place, Held> finishes = new HashMap<>();

    private volatile @Nullable LograftException failure;
    private int credit;
    private boolean flushDue;
    private boolean finishing;
    private volatile boolean aborted;

    private record Place(int partition, long offset) {}

    /** One delivery. */
    public static final class Held {
        private final Lease lease;
        private final LeasedRecord record;
        private final Place place;
        /** When it arrived, and then when it was taken. */
        private volatile long sinceMs;

        private final AtomicBoolean decided = new AtomicBoolean();
        private long renewAtMs;

        /** A later delivery of the record, which waits for the result of this one's accept or reject. */
        private @Nullable Held repeat;

        private Held(Lease lease, LeasedRecord record, long nowMs) {
            this.lease = lease;
            this.place = new Place(record.partition(), record.offset());
            this.record = record;
            this.sinceMs = nowMs;
            this.renewAtMs = nowMs + record.lockMs() / 3;
        }

        public LeasedRecord record() {
            return record;
        }

        public boolean isDecided() {
            return decided.get();
        }

        /** Whether a decision may have a delay or a reason. */
        public boolean takesDetails() {
            return lease.takesDetails();
        }

        private void acknowledge(QueueDecision decision, Consumer<Error> then) {
            lease.acknowledge(place.partition(), place.offset(), record.deliveryCount(), decision, then);
        }
    }

    public QueueReceiver(
            QueueStart start,
            int recordsMax,
            long holdMaxMs,
            Net net,
            EventLoop loop,
            MetadataWatch metadata,
            Rng rng,
            ClientCounters counters) {
        this.topic = start.getTopic();
        this.recordsMax = recordsMax;
        this.holdMaxMs = holdMaxMs;
        this.loop = loop;
        this.metadata = metadata;
        this.member = new QueueMember(start, "", net, loop, metadata, rng, counters, new Events());
        this.inbox = new WorkerInbox<>(loop, recordsMax, this::flush);
    }

    public void start() {
        find();
        tick();
    }

    private void find() {
        if (aborted || metadata.isClosed()) {
            return;
        }
        var unused = metadata.topic(topic, FIND_MS)
                .whenComplete((found, failed) -> loop.execute(() -> {
                    if (found != null) {
                        member.join(found.id());
                    } else if (QueueMember.isFinal(Failures.of(failed).code())) {
                        fail(Failures.of(failed));
                    } else {
                        loop.schedule(TICK_MS, this::find);
                    }
                    metadata.release(topic);
                }));
    }

    /** The next record; null if none arrives in time. From any thread. */
    public @Nullable Held take(Duration timeout) {
        Held next = inbox.take(TimeUnit.NANOSECONDS.convert(timeout));
        LograftException why = failure;
        if (why != null) {
            throw new LograftException(why.code(), String.valueOf(why.getMessage()), why);
        }
        if (next != null) {
            next.sinceMs = loop.clock().monotonicMs();
        }
        return next;
    }

    /** Whether it has ended without a failure. From any thread. */
    public boolean isEnded() {
        return aborted && failure == null;
    }

    /** From any thread. */
    public CompletableFuture<Void> decide(Held held, QueueOutcome outcome) {
        return decide(held, QueueDecision.of(outcome));
    }

    /** Throws instead of deciding if the delay or the reason cannot be honoured. From any thread. */
    public CompletableFuture<Void> decide(Held held, QueueDecision decision) {
        String problem = decision.problem();
        if (problem != null) {
            throw new LograftException(ErrorCode.INVALID_REQUEST, problem);
        }
        if (decision.hasDetails() && !held.takesDetails()) {
            throw new LograftException(ErrorCode.UNSUPPORTED_VERSION, QueueDecision.DETAILS_UNSUPPORTED);
        }
        CompletableFuture<Void> result = new CompletableFuture<>();
        if (held.decided.getAndSet(true)) {
            result.completeExceptionally(new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the delivery of offset " + held.record.offset() + " was decided before; decide once"));
        } else if (!inbox.decide(() -> send(held, decision, result))) {
            result.completeExceptionally(Failures.closed("worker"));
        }
        return result;
    }

    /** Gives back what was not taken, and ends once all acknowledgements have results. From any thread. */
    public CompletableFuture<Void> finish() {
        if (!ended.isDone()) {
            loop.run(() -> {
                finishing = true;
                giveBack(held -> true);
                flushSoon();
            });
        }
        return ended;
    }

    /** Ends at once. */
    public void abort() {
        if (aborted) {
            return;
        }
        aborted = true;
        finishing = true;
        inbox.close();
        holding.clear();
        var unused = member.leave();
        ended.complete(null);
    }

    private void fail(LograftException why) {
        if (!aborted) {
            failure = finishing ? null : why;
            abort();
        }
    }

    private void send(Held held, QueueDecision decision, CompletableFuture<Void> result) {
        QueueOutcome outcome = decision.outcome();
        if (!holding.remove(held.place, held)) {
            result.completeExceptionally(new LograftException(
                    ErrorCode.LOCK_LOST,
                    "the lock or the connection to the leader has ended; the record is delivered again"));
            return;
        }
        if (outcome == QueueOutcome.QUEUE_OUTCOME_ACCEPT || outcome == QueueOutcome.QUEUE_OUTCOME_REJECT) {
            finishes.put(held.place, held);
        }
        held.acknowledge(decision, error -> {
            boolean confirmed = Failures.code(error) == ErrorCode.NONE;
            if (finishes.remove(held.place, held) && held.repeat != null) {
                resume(held.repeat, confirmed);
            }
            if (confirmed) {
                result.complete(null);
            } else {
                result.completeExceptionally(Failures.of(error));
            }
        });
        flushSoon();
    }

    /** A new leader can repeat a delivery with the same count, which an acknowledgement of the earlier one would then decide. */
    private void onRecord(Held held, List<Held> arrived) {
        Held earlier = holding.put(held.place, held);
        if (earlier != null) {
            inbox.withdraw(earlier::equals);
        }
        Held unconfirmed = finishes.get(held.place);
        if (unconfirmed == null) {
            arrived.add(held);
        } else {
            unconfirmed.repeat = held;
        }
    }

    private void resume(Held repeat, boolean finished) {
        if (finished) {
            holding.remove(repeat.place, repeat);
        } else if (finishing) {
            send(repeat, RETURN, new CompletableFuture<>());
        } else if (repeat.equals(holding.get(repeat.place))) {
            inbox.offer(List.of(repeat));
        }
    }

    /** Of the records that the application has not taken. Returns whether there was one. */
    private boolean giveBack(Predicate<Held> which) {
        List<Held> given = inbox.withdraw(which);
        given.forEach(held -> send(held, RETURN, new CompletableFuture<>()));
        return !given.isEmpty();
    }

    private void tick() {
        flush();
        if (aborted) {
            return;
        }
        long nowMs = loop.clock().monotonicMs();
        if (giveBack(held -> nowMs - held.sinceMs > Math.max(holdMaxMs, held.record.lockMs() / 2))) {
            inbox.abandon();
        }
        for (Held held : holding.values()) {
            if (nowMs >= held.renewAtMs && nowMs - held.sinceMs <= holdMaxMs) {
                renew(held, nowMs);
            }
        }
        loop.schedule(TICK_MS, this::tick);
    }

    private void renew(Held held, long sentMs) {
        held.renewAtMs = Long.MAX_VALUE;
        held.acknowledge(QueueDecision.of(QueueOutcome.QUEUE_OUTCOME_RENEW), error -> {
            ErrorCode code = Failures.code(error);
            if (code == ErrorCode.NONE) {
                held.renewAtMs = sentMs + held.record.lockMs() / 3;
            } else {
                // The lock will expire, or another worker may have the record by now.
                if (giveBack(held::equals) && code == ErrorCode.INVALID_REQUEST) {
                    // A worker that is stuck would otherwise take the same record again and again.
                    inbox.abandon();
                }
                if (code.retriable()) {
                    held.renewAtMs = loop.clock().monotonicMs() + TICK_MS;
                }
            }
        });
        flushSoon();
    }

    private void flushSoon() {
        if (!flushDue) {
            flushDue = true;
            loop.execute(this::flush);
        }
    }

    private void flush() {
        // The decisions need no flush after this one.
        flushDue = true;
        inbox.runDecisions();
        flushDue = false;
        if (aborted) {
            return;
        }
        Leases leases = member.leases();
        boolean takes = !finishing && !inbox.isAbandoned();
        int more = inbox.grant(takes ? recordsMax - holding.size() - credit : 0, leases.awaitResults());
        credit = takes ? credit + more : 0;
        leases.fetch(credit, true, false);
        if (finishing && leases.areQuiet()) {
            abort();
        }
    }

    private final class Events implements QueueMember.Worker {
        /** The leader has no more records, so the next fetch can share a message with the decisions about these. */
        private boolean fetchesLater;

        @Override
        public int onRecords(Lease from, List<LeasedRecord> records) {
            inbox.runDecisions();
            int taken = finishing ? 0 : Math.min(credit, records.size());
            credit -= taken;
            long nowMs = loop.clock().monotonicMs();
            List<Held> arrived = new ArrayList<>(taken);
            records.subList(0, taken).forEach(record -> onRecord(new Held(from, record, nowMs), arrived));
            inbox.offer(arrived);
            fetchesLater = credit > 0 && from.isDry() && arrived.size() == records.size();
            return taken;
        }

        @Override
        public void onLost(Lease lease) {
            holding.values().removeIf(held -> held.lease.equals(lease));
            inbox.withdraw(held -> held.lease.equals(lease));
        }

        @Override
        public void onChanged() {
            if (fetchesLater) {
                fetchesLater = false;
                inbox.callLater(member.leases().awaitResults());
            } else {
                flushSoon();
            }
        }

        @Override
        public void onFailed(LograftException why) {
            fail(why);
        }
    }
}
