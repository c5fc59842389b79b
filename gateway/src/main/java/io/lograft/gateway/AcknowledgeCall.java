package io.lograft.gateway;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.client.core.Failures;
import io.lograft.client.core.queue.Lease;
import io.lograft.client.core.queue.QueueMember;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.v1.AcknowledgeResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.QueueAcknowledgement;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One {@code Acknowledge}. It repeats each decision until its partition has a leader that answers. Owned by its connection's loop. */
@NullMarked
final class AcknowledgeCall {
    private static final long TIMEOUT_MS = 20_000;
    private static final long RETRY_MS = 100;

    final CompletableFuture<AcknowledgeResponse> result = new CompletableFuture<>();

    private final QueueMember member;
    private final EventLoop loop;
    private final Runnable flush;
    private final List<QueueAcknowledgement> sent;
    private final @Nullable Error[] errors;

    /** The decisions that a leader has now. */
    private final BitSet inFlight = new BitSet();

    /** The decisions that an earlier attempt may have applied. */
    private final BitSet doubtful = new BitSet();

    private final Timer deadline;
    private String lastFailure = "the partition has no leader";
    private int unanswered;

    AcknowledgeCall(QueueMember member, EventLoop loop, List<QueueAcknowledgement> sent, Runnable flush) {
        this.member = member;
        this.loop = loop;
        this.flush = flush;
        this.sent = sent;
        this.errors = new Error[sent.size()];
        this.unanswered = sent.size();
        this.deadline = loop.schedule(TIMEOUT_MS, this::expire);
    }

    /** Sends the decisions that have neither a result nor an attempt in flight. */
    void attempt() {
        for (int index = 0; index < errors.length && !result.isDone(); index++) {
            if (errors[index] == null && !inFlight.get(index)) {
                attempt(index);
            }
        }
        if (!result.isDone()) {
            flush.run();
            loop.schedule(RETRY_MS, this::attempt);
        }
    }

    private void attempt(int index) {
        QueueAcknowledgement one = sent.get(index);
        Lease lease = member.leaseOf(one.getPartition());
        if (lease != null) {
            inFlight.set(index);
            lease.acknowledge(
                    one.getPartition(),
                    one.getOffset(),
                    one.getDeliveryCount(),
                    QueueDecision.of(one).withLockId(one.getLockId() == 0 ? QueueDecision.ANY_LOCK : one.getLockId()),
                    error -> onResult(index, error));
        } else if (member.partitionCount() > 0
                && Integer.toUnsignedLong(one.getPartition()) >= member.partitionCount()) {
            decide(
                    index,
                    Errors.of(
                            ErrorCode.UNKNOWN_PARTITION,
                            "the partition is " + Integer.toUnsignedLong(one.getPartition()) + ", and the topic has "
                                    + member.partitionCount() + "; repeat the record's partition"));
        }
    }

    private void onResult(int index, Error error) {
        inFlight.clear(index);
        ErrorCode code = Failures.code(error);
        if (code == ErrorCode.NOT_ALLOWED && unanswered == errors.length) {
            fail(Failures.of(error));
        } else if (code == ErrorCode.UNKNOWN_OUTCOME) {
            doubtful.set(index);
        } else if (code.retriable()) {
            lastFailure = error.getMessage();
        } else {
            boolean certain = !doubtful.get(index) || code == ErrorCode.NONE || code == ErrorCode.RECORD_FINISHED;
            decide(index, certain ? error : unknownOutcome());
        }
    }

    private void decide(int index, Error error) {
        if (result.isDone()) {
            return;
        }
        errors[index] = error;
        if (--unanswered == 0) {
            deadline.cancel();
            AcknowledgeResponse.Builder response = AcknowledgeResponse.newBuilder();
            for (int each = 0; each < errors.length; each++) {
                response.addResults(QueueMessages.result(
                        QueueMessages.withoutReason(sent.get(each)), Objects.requireNonNull(errors[each])));
            }
            result.complete(response.build());
        }
    }

    private void expire() {
        String why = "no leader took the decision within " + TIMEOUT_MS + " ms (" + lastFailure + "); send it again";
        if (unanswered == errors.length) {
            fail(new LograftException(
                    ErrorCode.TIMED_OUT,
                    inFlight.isEmpty() && doubtful.isEmpty()
                            ? why
                            : "the decisions were not confirmed within " + TIMEOUT_MS + " ms; send them again"));
        }
        for (int index = 0; index < errors.length; index++) {
            if (errors[index] == null) {
                boolean unknown = inFlight.get(index) || doubtful.get(index);
                decide(index, unknown ? unknownOutcome() : Errors.of(ErrorCode.TIMED_OUT, why));
            }
        }
    }

    void fail(LograftException why) {
        deadline.cancel();
        result.completeExceptionally(why);
    }

    private static Error unknownOutcome() {
        return Errors.of(
                ErrorCode.UNKNOWN_OUTCOME,
                "the leader did not confirm the decision; the record may be delivered again");
    }
}
