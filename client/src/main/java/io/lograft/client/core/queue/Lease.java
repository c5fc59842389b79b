package io.lograft.client.core.queue;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.TopicId;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.LeaseFailure;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.LeaseResult;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueStart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** A worker's stream to one leader. Its locks end with it, unless they have an ID. Owned by the worker's loop. */
public final class Lease {
    /** The records that one request may ask for, or decide about. */
    static final int RECORDS_MAX = 10_000;

    /** Further decisions go into the next request. */
    private static final int REASON_CHARACTERS_MAX = 64 << 10;

    private static final long PAUSE_MS = 50;

    /** A larger response may have been cut short by its size. */
    private static final int SMALL_BYTES = 64 << 10;

    private static final long PING_MS = 5_000;
    private static final long SILENCE_MS = 15_000;

    /** Told on the loop, and not after {@link #close}. */
    interface Owner {
        /** After the response's results. {@code error} may be the empty one. */
        void onResponse(Lease from, List<LeasedRecord> records, Error error);

        /** Before the results of the open acknowledgements. */
        void onLost(Lease lease, Closed cause);

        /** The lease can fetch again. */
        void onResumed();
    }

    private final EventLoop loop;
    private final Owner owner;
    private final Address leader;
    private final Link<LeaseRequest> link;

    /** By partition. */
    private final Map<Integer, Decisions> unsent = new LinkedHashMap<>();

    /** By the ID of their decisions, sent or not. */
    private final Map<Long, List<Consumer<Error>>> unanswered = new LinkedHashMap<>();

    private LeaseRequest.Builder outgoing;
    private List<Integer> partitions = List.of();
    private int unsentRecords;
    private int unsentReasonCharacters;
    private LongSupplier lockIds = () -> 0;

    /** Of the last response. */
    private long lockId;

    private boolean broughtSuspect;
    private volatile boolean takesDetails;
    private long lastId;

    /** The records that the fetch in progress asks for; 0 without one. */
    private int asked;

    /** A leader gets no pull until it has shown that it has records, so one that is silent holds little credit. */
    private boolean dry = true;

    private boolean contended;
    private boolean waits;
    private boolean cancelled;

    private boolean paused;
    private boolean answered;
    private boolean closed;
    private long heardMs;
    private long pingedMs = -1;
    private long turn;

    /** When the check for due records that is in progress was sent. Like the next, it is forgotten when the partitions change. */
    private long checkedMs = Long.MIN_VALUE;

    /** When the last check that found no due record was sent. */
    private long nothingDueMs = Long.MIN_VALUE;

    private boolean checksDue;

    Lease(Net net, EventLoop loop, Address leader, QueueStart start, long workerId, Owner owner) {
        this.loop = loop;
        this.owner = owner;
        this.leader = leader;
        this.heardMs = loop.clock().monotonicMs();
        this.outgoing = LeaseRequest.newBuilder().setStart(start).setWorkerId(workerId);
        this.link = net.open(leader, Rpc.LEASE, new Responses(), loop);
    }

    /** Its fetches lock records under these IDs, so that the locks outlast it. */
    void lockUnder(LongSupplier ids) {
        lockIds = ids;
    }

    /** Of the records in the last response; 0 if their locks end with this lease. */
    public long lockId() {
        return lockId;
    }

    /** With a {@link #lockId}: whether one of those records is a suspect. */
    public boolean broughtSuspect() {
        return broughtSuspect;
    }

    /** Whether the leader has said that it honours delays and reasons. An older one would ignore them. From any thread. */
    public boolean takesDetails() {
        return takesDetails;
    }

    void read(TopicId topic, List<Integer> led) {
        if (!led.equals(partitions)) {
            partitions = led;
            checkedMs = Long.MIN_VALUE;
            nothingDueMs = Long.MIN_VALUE;
            outgoing.getPartitionsBuilder()
                    .clear()
                    .setTopicId(ByteString.copyFrom(topic.toBytes()))
                    .addAllPartitions(led);
        }
    }

    /** Whether the leader has confirmed that no record was due at this monotonic time or later. If it has not, it is asked. */
    public boolean confirmNothingDue(long sinceMs) {
        if (nothingDueMs < sinceMs && !checksDue) {
            checksDue = true;
            checkedMs = loop.clock().monotonicMs();
            outgoing.setCheckDue(true);
            flush();
        }
        return nothingDueMs >= sinceMs;
    }

    /** Whether it can fetch now. */
    boolean isIdle() {
        return asked == 0 && !paused && !partitions.isEmpty();
    }

    boolean isQuiet() {
        return asked == 0 && !awaitsResult();
    }

    boolean awaitsResult() {
        return !unanswered.isEmpty();
    }

    /** Whether its last fetch took all that there was, or all that other workers leave. */
    boolean isDry() {
        return dry;
    }

    /** Whether it had records left at its last fetch, or shared them with other workers. */
    boolean isActive() {
        return !dry || contended;
    }

    public boolean hasAnswered() {
        return answered;
    }

    /** The records that it is about to bring. */
    int promised() {
        return waits ? 0 : asked;
    }

    /** The credit that its wait holds: half of what it asks for, rounded down, because waits seldom all end at once. */
    int reserved() {
        return waits && !cancelled ? asked / 2 : 0;
    }

    /** The number that its last pull had. */
    long turn() {
        return turn;
    }

    void pull(int recordsMax, long number) {
        turn = number;
        fetch(recordsMax, false);
    }

    void await(int recordsMax) {
        fetch(recordsMax, true);
    }

    private void fetch(int recordsMax, boolean wait) {
        asked = recordsMax;
        waits = wait;
        cancelled = false;
        outgoing.getFetchBuilder().setRecordsMax(recordsMax).setWait(wait).setLockId(lockIds.getAsLong());
    }

    /** Ends a fetch that waits for records, or for a quota. */
    void stopWaiting() {
        if (asked > 0 && !cancelled) {
            cancelled = true;
            outgoing.setCancel(true);
        }
    }

    /** {@code then} gets the result later: an error, or the empty one. The lease must not be lost or closed. */
    public void acknowledge(
            int partition, long offset, int deliveryCount, QueueDecision decision, Consumer<Error> then) {
        Decisions decisions = unsent.get(partition);
        if (decisions == null) {
            decisions = new Decisions(++lastId, partition);
            unsent.put(partition, decisions);
            unanswered.put(lastId, decisions.receivers());
        }
        decisions.add(offset, deliveryCount, decision, then);
        unsentReasonCharacters += decision.reason().length();
        if (++unsentRecords == RECORDS_MAX || unsentReasonCharacters >= REASON_CHARACTERS_MAX) {
            flush();
        }
    }

    /** Hands back records that the worker cannot take. The lease then gets a turn to pull, so that they are not passed from wait to wait. */
    void giveBack(List<LeasedRecord> records) {
        dry &= records.isEmpty();
        records.forEach(record -> acknowledge(
                record.partition(),
                record.offset(),
                record.deliveryCount(),
                QueueDecision.of(QueueOutcome.QUEUE_OUTCOME_RETURN).withLockId(lockId),
                result -> {}));
    }

    void returnAll() {
        outgoing.setReturnAll(true);
    }

    /** Sends what has been collected as one message, so that the leader stores it with one write. */
    void flush() {
        unsent.values().forEach(decisions -> outgoing.addDecisions(decisions.message()));
        unsent.clear();
        unsentRecords = 0;
        unsentReasonCharacters = 0;
        if (outgoing.getDecisionsCount() > 0
                || outgoing.hasFetch()
                || outgoing.getCancel()
                || outgoing.getCheckDue()
                || outgoing.hasPartitions()
                || outgoing.hasStart()
                || outgoing.getReturnAll()) {
            LeaseRequest request = outgoing.build();
            outgoing = LeaseRequest.newBuilder();
            link.send(request);
        }
    }

    /** Ends the lease if its node has stopped answering. */
    void check(boolean fenced) {
        long nowMs = loop.clock().monotonicMs();
        if (closed) {
            return;
        }
        if (fenced || (pingedMs >= 0 && nowMs - pingedMs > SILENCE_MS)) {
            link.close();
            lose(new Closed(ErrorCode.UNREACHABLE, false, leader + " does not respond"));
        } else if (pingedMs < 0 && nowMs - heardMs > PING_MS) {
            pingedMs = nowMs;
            flush();
            link.send(LeaseRequest.getDefaultInstance());
        }
    }

    private void lose(Closed cause) {
        if (!closed) {
            closed = true;
            owner.onLost(this, cause);
            failOpenResults();
        }
    }

    void close() {
        if (!closed) {
            closed = true;
            flush();
            link.close();
            failOpenResults();
        }
    }

    private void failOpenResults() {
        Error unknown = Error.newBuilder()
                .setCodeValue(ErrorCode.UNKNOWN_OUTCOME.number())
                .setRetriable(ErrorCode.UNKNOWN_OUTCOME.retriable())
                .setMessage("the connection to the leader ended before the result; the record may be delivered again")
                .build();
        List<List<Consumer<Error>>> open = List.copyOf(unanswered.values());
        unanswered.clear();
        open.forEach(receivers -> receivers.forEach(receiver -> receiver.accept(unknown)));
    }

    private final class Responses implements LinkHandler<LeaseResponse> {
        @Override
        public void onMessage(LeaseResponse response) {
            heardMs = loop.clock().monotonicMs();
            pingedMs = -1;
            answered = true;
            takesDetails |= response.getTakesDetails();
            lockId = response.getLockId();
            broughtSuspect = response.getHasSuspect();
            if (response.hasNothingDue()) {
                checksDue = false;
                nothingDueMs = response.getNothingDue() ? checkedMs : nothingDueMs;
            }
            response.getResultsList().forEach(this::onResult);
            // A result's receiver may have ended the worker.
            if (closed) {
                return;
            }
            List<LeasedRecord> records;
            try {
                records = response.getBatchesCount() == 0 ? List.of() : LeasedRecord.decode(response.getBatchesList());
            } catch (LograftException unreadable) {
                link.close();
                lose(new Closed(unreadable.code(), false, String.valueOf(unreadable.getMessage())));
                return;
            }
            if (response.getFetched()) {
                contended = response.getContended();
                dry = contended
                        || (records.size() < asked
                                && !response.getFull()
                                && response.getSerializedSize() < SMALL_BYTES);
                asked = 0;
                if (records.isEmpty() && response.hasError()) {
                    paused = true;
                    loop.schedule(PAUSE_MS, () -> {
                        paused = false;
                        if (!closed) {
                            owner.onResumed();
                        }
                    });
                }
            }
            owner.onResponse(Lease.this, records, response.getError());
        }

        private void onResult(LeaseResult result) {
            List<Consumer<Error>> receivers = unanswered.remove(result.getId());
            if (receivers == null) {
                return;
            }
            int next = 0;
            for (LeaseFailure failure : result.getFailuresList()) {
                int first = report(receivers, next, failure.getIndex(), Error.getDefaultInstance());
                next = report(receivers, first, first + failure.getLength(), failure.getError());
            }
            report(receivers, next, receivers.size(), Error.getDefaultInstance());
        }

        /** Returns the index of the next receiver. */
        private static int report(List<Consumer<Error>> receivers, int from, int to, Error result) {
            int next = from;
            while (next < Math.min(to, receivers.size())) {
                receivers.get(next++).accept(result);
            }
            return next;
        }

        @Override
        public void onClosed(Closed cause) {
            lose(cause);
        }
    }
}
