package io.lograft.features.queues.kafka;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Request;
import io.lograft.features.queues.delivery.ShareSession;
import io.lograft.features.queues.window.Acknowledgement;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.v1.QueueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The acknowledgements of one partition in a request, and what became of them. */
final class SentAcknowledgements {
    private static final byte RENEW = 4;

    /** By Kafka's type. A gap, type 0, is an offset whose record was compacted away. */
    private static final List<QueueOutcome> OUTCOMES = List.of(
            QueueOutcome.QUEUE_OUTCOME_ACCEPT,
            QueueOutcome.QUEUE_OUTCOME_ACCEPT,
            QueueOutcome.QUEUE_OUTCOME_RELEASE,
            QueueOutcome.QUEUE_OUTCOME_REJECT,
            QueueOutcome.QUEUE_OUTCOME_RENEW);

    final TopicIdPartition id;
    Errors error = Errors.NONE;

    @Nullable
    String message;

    private final boolean renews;
    private final List<Acknowledgement> decisions = new ArrayList<>();
    private long lastOffset = -1;

    SentAcknowledgements(TopicIdPartition id, boolean renews) {
        this.id = id;
        this.renews = renews;
    }

    /** Takes a batch, with one type for all its offsets or one for each. */
    void add(long first, long last, List<Byte> types) {
        if (first > last
                || first <= lastOffset
                || (types.size() != 1 && types.size() - 1 != last - first)
                || types.stream().anyMatch(type -> type < 0 || type > RENEW || (type == RENEW && !renews))) {
            error = Errors.INVALID_REQUEST;
            message = "the acknowledgement of offsets " + first + " to " + last
                    + " is out of order, or its types are invalid";
            return;
        }
        lastOffset = last;
        int runStart = 0;
        for (int i = 1; i <= types.size(); i++) {
            if (i == types.size() || !types.get(i).equals(types.get(runStart))) {
                decisions.add(new Acknowledgement(
                        first + runStart,
                        i == types.size() ? last : first + i - 1,
                        0,
                        OUTCOMES.get(types.get(runStart))));
                runStart = i;
            }
        }
    }

    /** Whether they end the lock of this offset. */
    boolean decide(long offset) {
        return decisions.stream()
                .anyMatch(one -> one.outcome() != QueueOutcome.QUEUE_OUTCOME_RENEW
                        && one.firstOffset() <= offset
                        && offset <= one.lastOffset());
    }

    /** Completes once {@link #error} is final. */
    CompletableFuture<Void> submit(ShareSession session, Request admitted, KafkaRequest request) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        if (error != Errors.NONE) {
            done.complete(null);
            return done;
        }
        session.acknowledge(admitted, id, decisions, true, codes -> {
            ErrorCode code = codes.get(0);
            error = translate(code, request);
            message = code == ErrorCode.NONE ? null : ShareSession.explain(code);
            done.complete(null);
        });
        return done;
    }

    private Errors translate(ErrorCode code, KafkaRequest request) {
        if (code == ErrorCode.NONE) {
            return Errors.NONE;
        }
        PartitionImage partition = request.image().partition(id);
        if (partition == null) {
            return ShareConnection.missing(id, request);
        }
        return switch (code) {
            case LOCK_LOST ->
                partition.leader() == request.connection().nodeId()
                        ? Errors.INVALID_RECORD_STATE
                        : Errors.NOT_LEADER_OR_FOLLOWER;
            case RECORD_FINISHED, RECORD_LOCKED -> Errors.INVALID_RECORD_STATE;
            case INVALID_REQUEST ->
                decisions.stream().anyMatch(one -> one.outcome() == QueueOutcome.QUEUE_OUTCOME_RENEW)
                        ? Errors.INVALID_RECORD_STATE
                        : Errors.INVALID_REQUEST;
            case NOT_ALLOWED -> Errors.TOPIC_AUTHORIZATION_FAILED;
            default -> Errors.REQUEST_TIMED_OUT;
        };
    }
}
