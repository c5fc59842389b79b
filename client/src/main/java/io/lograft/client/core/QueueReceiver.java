package io.lograft.client.core;

import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AcknowledgementResult;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueRecord;
import io.lograft.proto.v1.QueueStart;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.ReceiveResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A worker's side of the Receive stream: its credit, locks and acknowledgements. Owned by the loop, except where a method says otherwise. */
@NullMarked
public final class QueueReceiver {
    private static final Logger LOG = LogManager.getLogger(QueueReceiver.class);
    private static final long TICK_MS = 100;
    private static final long PING_MS = 2_000;
    private static final long SILENCE_MS = 10_000;
    private static final int MESSAGE_ACKNOWLEDGEMENTS = 10_000;
    private static final Backoff BACKOFF = new Backoff(20, 1_000);

    private final QueueStart start;
    private final int recordsMax;
    private final long holdMaxMs;
    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch nodes;
    private final Rng rng;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Handover<Held> handover;

    private volatile @Nullable LograftException failure;
    private @Nullable Stream stream;
    private int failures;
    private boolean finishing;
    private volatile boolean aborted;
    /** The application has stopped taking records, so there is no credit until it asks again. */
    private volatile boolean abandoned;

    private record Place(int partition, long offset) {}

    /** One delivery. */
    public static final class Held {
        private final Stream stream;
        private final QueueRecord record;
        /** When it arrived, and then when it was taken. */
        private volatile long sinceMs;

        private final AtomicBoolean decided = new AtomicBoolean();
        private long renewAtMs;

        private Held(Stream stream, QueueRecord record, long nowMs) {
            this.stream = stream;
            this.record = record;
            this.sinceMs = nowMs;
            this.renewAtMs = nowMs + record.getLockMs() / 3;
        }

        public QueueRecord record() {
            return record;
        }

        public boolean isDecided() {
            return decided.get();
        }

        private Place place() {
            return new Place(record.getPartition(), record.getOffset());
        }

        private QueueAcknowledgement with(QueueOutcome outcome) {
            return QueueAcknowledgement.newBuilder()
                    .setPartition(record.getPartition())
                    .setOffset(record.getOffset())
                    .setDeliveryCount(record.getDeliveryCount())
                    .setOutcome(outcome)
                    .build();
        }
    }

    public QueueReceiver(
            QueueStart start, int recordsMax, long holdMaxMs, Net net, EventLoop loop, MetadataWatch nodes, Rng rng) {
        this.start = start;
        this.recordsMax = recordsMax;
        this.holdMaxMs = holdMaxMs;
        this.net = net;
        this.loop = loop;
        this.nodes = nodes;
        this.rng = rng;
        this.handover = new Handover<>(loop, recordsMax, this::flush);
    }

    public void start() {
        nodes.beginWatching();
        open();
        tick();
    }

    /** The next record; null if none arrives in time. From any thread. */
    public @Nullable Held take(Duration timeout) {
        if (abandoned) {
            abandoned = false;
            loop.execute(this::flush);
        }
        Held next = handover.take(TimeUnit.NANOSECONDS.convert(timeout));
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
        CompletableFuture<Void> result = new CompletableFuture<>();
        if (held.decided.getAndSet(true)) {
            result.completeExceptionally(new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the delivery of offset " + held.record.getOffset() + " was decided before; decide once"));
        } else if (!handover.decide(() -> held.stream.decide(held, outcome, result))) {
            result.completeExceptionally(Failures.closed("worker"));
        }
        return result.copy();
    }

    /** Gives back what was not taken, and ends once all acknowledgements have results. From any thread. */
    public CompletableFuture<Void> finish() {
        if (!ended.isDone()) {
            loop.run(() -> {
                finishing = true;
                if (stream == null) {
                    abort();
                } else {
                    stream.giveBack(held -> true);
                    stream.flushSoon();
                }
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
        nodes.endWatching();
        handover.close();
        if (stream != null) {
            stream.sendDecisions();
            stream.drop();
        }
        ended.complete(null);
    }

    private void flush() {
        if (stream == null) {
            handover.runDecisions();
            handover.grant(0, false);
        } else {
            stream.flush();
        }
    }

    private void open() {
        if (!ended.isDone()) {
            stream = new Stream(failures == 0 ? nodes.nearestNode() : nodes.nextNode());
            stream.flush();
        }
    }

    private void tick() {
        handover.runDecisions();
        if (stream != null) {
            stream.check();
        }
        if (!ended.isDone()) {
            loop.schedule(TICK_MS, this::tick);
        }
    }

    /** One connection. Its locks end with it. */
    private final class Stream implements LinkHandler<ReceiveResponse> {
        private final Address node;
        private final Link<ReceiveRequest> link;
        private final Map<Place, Held> holding = new LinkedHashMap<>();
        private final Map<QueueAcknowledgement, ArrayDeque<CompletableFuture<Void>>> awaited = new LinkedHashMap<>();
        private ReceiveRequest.Builder outgoing = ReceiveRequest.newBuilder().setStart(start);
        private int credit;
        private long heardMs = loop.clock().monotonicMs();
        private long pingedMs = -1;
        private boolean flushDue;
        private boolean stopSent;
        private boolean stopped;

        private Stream(Address node) {
            this.node = node;
            this.link = net.open(node, Rpc.RECEIVE, this, loop);
        }

        @Override
        public void onMessage(ReceiveResponse response) {
            heardMs = loop.clock().monotonicMs();
            pingedMs = -1;
            failures = 0;
            credit -= response.getRecordsCount();
            stopped |= response.getStopped();
            handover.runDecisions();
            response.getResultsList().forEach(this::onResult);
            List<Held> arrived = new ArrayList<>(response.getRecordsCount());
            response.getRecordsList().forEach(record -> onRecord(new Held(this, record, heardMs), arrived));
            offer(arrived);
            flushSoon();
        }

        /** A new leader can repeat a delivery with the same count, which an acknowledgement of the earlier one would then decide. */
        private void onRecord(Held held, List<Held> arrived) {
            Held earlier = holding.put(held.place(), held);
            if (earlier != null) {
                handover.withdraw(earlier::equals);
            }
            ArrayDeque<CompletableFuture<Void>> finishes = awaited.getOrDefault(
                    held.with(QueueOutcome.QUEUE_OUTCOME_ACCEPT),
                    awaited.get(held.with(QueueOutcome.QUEUE_OUTCOME_REJECT)));
            if (finishes == null) {
                arrived.add(held);
            } else {
                var unused = finishes.getLast().whenComplete((finished, refused) -> {
                    if (refused == null) {
                        holding.remove(held.place(), held);
                    } else {
                        offer(List.of(held));
                    }
                });
            }
        }

        private void offer(List<Held> arrived) {
            if (stream == this) {
                handover.offer(arrived);
                if (finishing) {
                    giveBack(held -> true);
                }
            }
        }

        private void onResult(AcknowledgementResult result) {
            ArrayDeque<CompletableFuture<Void>> waiting = awaited.get(result.getAcknowledgement());
            if (waiting == null) {
                return;
            }
            CompletableFuture<Void> first = waiting.remove();
            if (waiting.isEmpty()) {
                awaited.remove(result.getAcknowledgement());
            }
            if (result.hasError()) {
                first.completeExceptionally(Failures.of(result.getError()));
            } else {
                first.complete(null);
            }
        }

        private void decide(Held held, QueueOutcome outcome, CompletableFuture<Void> result) {
            if (holding.remove(held.place(), held) && stream == this) {
                send(held.with(outcome), result);
            } else {
                result.completeExceptionally(new LograftException(
                        ErrorCode.LOCK_LOST,
                        "the lock or the connection to " + node + " has ended; the record is delivered again"));
            }
        }

        private void send(QueueAcknowledgement acknowledgement, CompletableFuture<Void> result) {
            awaited.computeIfAbsent(acknowledgement, first -> new ArrayDeque<>(1))
                    .add(result);
            outgoing.addAcknowledgements(acknowledgement);
            if (outgoing.getAcknowledgementsCount() == MESSAGE_ACKNOWLEDGEMENTS) {
                sendDecisions();
            }
            flushSoon();
        }

        private void sendDecisions() {
            if (outgoing.getAcknowledgementsCount() > 0) {
                link.send(outgoing.build());
                outgoing = ReceiveRequest.newBuilder();
            }
        }

        /** Of the records that the application has not taken. Returns whether there was one. */
        private boolean giveBack(Predicate<Held> which) {
            List<Held> given = handover.withdraw(which);
            given.forEach(held -> decide(held, QueueOutcome.QUEUE_OUTCOME_RETURN, new CompletableFuture<>()));
            return !given.isEmpty();
        }

        private void check() {
            long nowMs = loop.clock().monotonicMs();
            if ((pingedMs >= 0 && nowMs - pingedMs > SILENCE_MS)
                    || nodes.view().brokers().values().stream()
                            .anyMatch(broker ->
                                    broker.fenced() && broker.address().equals(node))) {
                onClosed(new Closed(ErrorCode.UNREACHABLE, false, "the node does not respond"));
                return;
            }
            if (pingedMs < 0 && nowMs - heardMs > PING_MS) {
                pingedMs = nowMs;
                link.send(ReceiveRequest.getDefaultInstance());
            }
            if (giveBack(held -> nowMs - held.sinceMs > Math.max(holdMaxMs, held.record.getLockMs() / 2))) {
                abandoned = true;
            }
            for (Held held : holding.values()) {
                if (nowMs >= held.renewAtMs && nowMs - held.sinceMs <= holdMaxMs) {
                    renew(held);
                }
            }
        }

        private void renew(Held held) {
            held.renewAtMs = Long.MAX_VALUE;
            CompletableFuture<Void> result = new CompletableFuture<>();
            long sentMs = loop.clock().monotonicMs();
            var unused = result.whenComplete((renewed, refused) -> {
                if (refused == null) {
                    held.renewAtMs = sentMs + held.record.getLockMs() / 3;
                } else if (Failures.of(refused).code() != ErrorCode.INVALID_REQUEST) {
                    // Another worker may have the record by now.
                    giveBack(held::equals);
                    if (Failures.of(refused).code() == ErrorCode.UNKNOWN_OUTCOME) {
                        held.renewAtMs = loop.clock().monotonicMs() + TICK_MS;
                    }
                }
            });
            send(held.with(QueueOutcome.QUEUE_OUTCOME_RENEW), result);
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
            handover.runDecisions();
            flushDue = false;
            if (stream != this) {
                return;
            }
            int more = handover.grant(
                    finishing || abandoned ? 0 : recordsMax - holding.size() - credit, !awaited.isEmpty());
            outgoing.setStop(finishing && !stopSent);
            stopSent = finishing;
            if (more > 0 || outgoing.getStop() || outgoing.hasStart() || outgoing.getAcknowledgementsCount() > 0) {
                credit += more;
                link.send(outgoing.setCredit(more).build());
                outgoing = ReceiveRequest.newBuilder();
            }
            if (stopped && awaited.isEmpty()) {
                abort();
            }
        }

        @Override
        public void onClosed(Closed cause) {
            if (stream != this) {
                return;
            }
            drop();
            if (finishing) {
                abort();
            } else if (cause.code() != ErrorCode.NONE
                    && cause.code() != ErrorCode.UNKNOWN
                    && !cause.code().retriable()) {
                failure = Failures.of(cause);
                abort();
            } else {
                if (cause.code() == ErrorCode.UNKNOWN || (cause.code() == ErrorCode.THROTTLED && failures == 0)) {
                    LOG.warn("A worker of queue {} reconnects: {}", start.getQueue(), cause.message());
                }
                nodes.onUnusable(node, cause);
                loop.schedule(BACKOFF.delayMs(++failures, rng), QueueReceiver.this::open);
            }
        }

        private void drop() {
            stream = null;
            link.close();
            handover.withdraw(held -> true);
            handover.grant(0, false);
            LograftException lost = new LograftException(
                    ErrorCode.UNKNOWN_OUTCOME,
                    "the connection to " + node + " ended before the result; the record may be delivered again");
            List<CompletableFuture<Void>> open =
                    awaited.values().stream().flatMap(Collection::stream).toList();
            awaited.clear();
            open.forEach(result -> result.completeExceptionally(lost));
        }
    }
}
