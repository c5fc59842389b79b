package io.lograft.dataplane.coordinator;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.coordinator.PendingAnswers.Answer;
import java.util.ArrayDeque;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Decides, appends and answers while this node leads a partition. One batch is on its way at a time; what is decided
 * meanwhile collects into the next, on the speculative image. A batch that is refused takes everything back that was decided
 * on it. A batch that is in the log but not confirmed in time is <em>overdue</em>: nobody waits for it any more, nothing else
 * is appended, what is committed can be read, and it counts as soon as the high watermark passes it. Owned by the partition's
 * loop.
 */
final class LeadingShard<I> implements Shard<I> {
    private static final Logger LOG = LogManager.getLogger(LeadingShard.class);
    private static final int ANSWERS_MAX = 20_000;
    private static final int COLLECTED_BATCHES_MAX = 2;
    private static final String NOT_CONFIRMED =
            "the in-sync replicas have not confirmed an earlier change yet; nothing was changed, retry when they are back";

    private final ShardLog log;
    private final StateMachine<I> machine;
    private final EventLoop loop;
    private final PendingAnswers answers = new PendingAnswers();
    private final ArrayDeque<ShardBatch<I>> collecting = new ArrayDeque<>();

    private ShardHost.Tenant tenant;
    private I committed;
    private long committedEnd;
    private I speculative;
    private ShardBatch<I> inFlight;
    private boolean overdue;
    private long newestBatch;
    private boolean appendDue;
    private boolean ended;

    /**
     * Takes over from what is committed, which is all that the log holds.
     *
     * @param committedEnd offset after the last record of the image, the log's end
     */
    LeadingShard(ShardLog log, StateMachine<I> machine, EventLoop loop, I committed, long committedEnd) {
        this.log = log;
        this.machine = machine;
        this.loop = loop;
        this.committed = committed;
        this.committedEnd = committedEnd;
        this.speculative = committed;
    }

    /** Lets the host act on the partition from now on. */
    void begin(ShardHost<I> host) {
        tenant = host.lead(this, loop);
    }

    @Override
    public int partition() {
        return log.partition();
    }

    @Override
    public I committed() {
        return committed;
    }

    /** Offset after the last record of {@link #committed}. */
    long committedEnd() {
        return committedEnd;
    }

    @Override
    public I speculative() {
        return speculative;
    }

    @Override
    public <T> void submit(Operation<I, T> operation, GroupReply<T> reply) {
        if (refuses(reply)) {
            return;
        }
        long nowMs = loop.clock().wallMs();
        I before = overdue ? committed : speculative;
        Decision<StateRecord, T> decision;
        I after;
        try {
            decision = operation.decide(before, nowMs);
            after = apply(before, decision.records(), nowMs);
        } catch (RuntimeException defect) {
            LOG.error("an operation on partition {} of an internal topic failed", partition(), defect);
            loop.onContainedDefect(defect);
            answerLater(
                    Answer.refused(
                            ErrorCode.UNKNOWN,
                            "the coordinator failed to process the request: " + defect
                                    + "; nothing was changed; its log has the details"),
                    reply);
            return;
        }
        accept(decision, after, nowMs, reply);
    }

    /** The high watermark moved: a batch that was overdue may be committed at last. */
    void onHighWatermark(long offset) {
        if (overdue && offset >= committedEnd + inFlight.recordCount()) {
            overdue = false;
            onCommitted();
        }
    }

    /** The leadership is over. */
    void end(ErrorCode error, String message) {
        ended = true;
        LeaderHint leader = log.leader();
        collecting.clear();
        speculative = committed;
        answers.fail(
                Long.MAX_VALUE,
                ErrorCode.UNKNOWN_OUTCOME,
                "the leadership ended before the change was committed (" + message
                        + "); it may or may not have taken effect",
                leader);
        tenant.onEnd(error, message, leader);
    }

    // -- deciding

    private boolean refuses(GroupReply<?> reply) {
        if (ended) {
            reply.onError(
                    ErrorCode.NOT_COORDINATOR, "this node no longer leads the partition; retry on its leader", hint());
        } else if (answers.size() >= ANSWERS_MAX) {
            reply.onError(
                    ErrorCode.THROTTLED,
                    answers.size() + " requests are already waiting for partition " + partition()
                            + " of the internal topic, and the limit is " + ANSWERS_MAX + "; retry later",
                    hint());
        } else {
            return false;
        }
        return true;
    }

    private I apply(I before, List<StateRecord> records, long nowMs) {
        I after = before;
        for (StateRecord record : records) {
            after = machine.apply(after, record, nowMs);
        }
        return after;
    }

    private <T> void accept(Decision<StateRecord, T> decision, I after, long nowMs, GroupReply<T> reply) {
        if (decision.records().isEmpty()) {
            answerLater(Answer.of(decision.reply()), reply);
            return;
        }
        if (overdue) {
            reply.onError(ErrorCode.NOT_ENOUGH_REPLICAS, NOT_CONFIRMED, hint());
            return;
        }
        long bytes = ShardBatch.sizeOf(decision.records());
        ShardBatch<I> batch = batchFor(bytes);
        if (batch == null) {
            answerLater(tooLarge(bytes), reply);
            return;
        }
        batch.add(decision.records(), bytes, nowMs, after);
        speculative = after;
        answerLater(Answer.of(decision.reply()), reply);
        appendSoon();
    }

    /** The batch that takes so many bytes of records; null if none does. */
    private ShardBatch<I> batchFor(long bytes) {
        ShardBatch<I> last = collecting.peekLast();
        if (last != null && last.hasRoomFor(bytes)) {
            return last;
        }
        ShardBatch<I> next = new ShardBatch<>(newestBatch + 1, log.maxBatchBytes());
        if (collecting.size() >= COLLECTED_BATCHES_MAX || !next.hasRoomFor(bytes)) {
            return null;
        }
        newestBatch++;
        collecting.addLast(next);
        return next;
    }

    private <T> Answer<T> tooLarge(long bytes) {
        int most = log.maxBatchBytes();
        if (bytes <= most - ShardBatch.OVERHEAD_BYTES) {
            return Answer.refused(
                    ErrorCode.THROTTLED,
                    COLLECTED_BATCHES_MAX + " batches of up to " + most + " bytes are already waiting for partition "
                            + partition() + " of the internal topic; retry later");
        }
        return Answer.refused(
                ErrorCode.REQUEST_TOO_LARGE,
                "the change was refused: it needs " + bytes + " bytes, and a batch of the internal topic holds " + most
                        + " (max.message.bytes); split the request");
    }

    private <T> void answerLater(Answer<T> answer, GroupReply<T> reply) {
        boolean settled = overdue || (inFlight == null && collecting.isEmpty());
        if (settled && answers.isEmpty()) {
            answer.give(reply, hint());
            return;
        }
        answers.add(newestBatch, answer, reply);
    }

    // -- appending

    /** At the end of the loop's turn, so that operations of one turn share a batch, and no append runs within another. */
    private void appendSoon() {
        if (!appendDue && inFlight == null && !collecting.isEmpty()) {
            appendDue = true;
            loop.execute(this::appendNext);
        }
    }

    private void appendNext() {
        appendDue = false;
        if (inFlight == null && !collecting.isEmpty()) {
            inFlight = collecting.pollFirst();
            log.append(inFlight.build(), new Outcome(inFlight));
        }
    }

    private void onCommitted() {
        ShardBatch<I> done = inFlight;
        inFlight = null;
        committed = done.image();
        committedEnd += done.recordCount();
        appendSoon();
        answers.complete(done.number(), hint());
        if (!ended) {
            tenant.onCommitted();
        }
    }

    private void onRefused(ErrorCode error, String message) {
        inFlight = null;
        collecting.clear();
        speculative = committed;
        answers.fail(newestBatch, error, message + "; nothing was changed", hint());
    }

    private void onOverdue(String message) {
        overdue = true;
        collecting.clear();
        speculative = inFlight.image();
        LeaderHint leader = hint();
        answers.fail(inFlight.number(), ErrorCode.UNKNOWN_OUTCOME, message, leader);
        answers.fail(newestBatch, ErrorCode.NOT_ENOUGH_REPLICAS, NOT_CONFIRMED, leader);
    }

    private LeaderHint hint() {
        return log.leader();
    }

    /** What becomes of one batch. Whatever comes after the leadership, or after {@link #overdue}, is known otherwise. */
    private final class Outcome implements ProduceReply {
        private final ShardBatch<I> batch;

        Outcome(ShardBatch<I> batch) {
            this.batch = batch;
        }

        @Override
        public void onAppended(long baseOffset) {
            if (ended) {
                return;
            }
            if (batch != inFlight || baseOffset != committedEnd) {
                throw new IllegalStateException(
                        "partition " + partition() + " of an internal topic has a batch at offset " + baseOffset
                                + " where its leader's was due at " + committedEnd);
            }
            onCommitted();
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint leader) {
            if (ended) {
                return;
            }
            if (error == ErrorCode.UNKNOWN_OUTCOME) {
                onOverdue(message);
            } else {
                onRefused(error, message);
            }
        }
    }
}
