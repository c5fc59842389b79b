package io.lograft.gateway;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Peer;
import io.lograft.base.TopicId;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.Failures;
import io.lograft.proto.v1.AcknowledgeRequest;
import io.lograft.proto.v1.AcknowledgeResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.PullRequest;
import io.lograft.proto.v1.PullResponse;
import io.lograft.proto.v1.QueueStart;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Checks and admits the calls {@code Pull} and {@code Acknowledge}, and passes them to the caller's {@link PullWorker}. Thread-safe. */
@NullMarked
final class PullService {
    private static final int RECORDS_MAX = 1_000;
    private static final int WAIT_DEFAULT_MS = 5_000;
    private static final int WAIT_MAX_MS = 20_000;

    /** What a waiting call, or one acknowledgement with its result, takes beside its request. */
    private static final long CALL_BYTES = 1_024;

    private static final long ACKNOWLEDGEMENT_BYTES = 256;

    private final Gateway gateway;

    PullService(Gateway gateway) {
        this.gateway = gateway;
    }

    void pull(PullRequest request, Peer peer, EventLoop loop, CallReply<PullResponse> reply) {
        long recordsMax = Math.max(1, Integer.toUnsignedLong(request.getMaxRecords()));
        long waitMs = request.hasWaitMs() ? Integer.toUnsignedLong(request.getWaitMs()) : WAIT_DEFAULT_MS;
        answer(RequestKind.PULL, CALL_BYTES + request.getSerializedSize(), loop, reply, () -> {
            if (recordsMax > RECORDS_MAX || waitMs > WAIT_MAX_MS) {
                return invalid("max_records is " + recordsMax + " and wait_ms is " + waitMs + "; allowed: "
                        + RECORDS_MAX + " and " + WAIT_MAX_MS);
            }
            return withWorker(
                    request.getQueue(),
                    request.getTopic(),
                    peer,
                    loop,
                    worker -> worker.pull((int) recordsMax, waitMs, reply::isCancelled));
        });
    }

    void acknowledge(AcknowledgeRequest request, Peer peer, EventLoop loop, CallReply<AcknowledgeResponse> reply) {
        int count = request.getAcknowledgementsCount();
        long bytes = CALL_BYTES + request.getSerializedSize() + ACKNOWLEDGEMENT_BYTES * count;
        answer(RequestKind.ACKNOWLEDGE, bytes, loop, reply, () -> {
            String problem = count == 0 || count > GatewayLimits.RECORDS_MAX
                    ? "the request has " + count + " acknowledgements; send 1 to " + GatewayLimits.RECORDS_MAX
                    : QueueMessages.problem(request.getAcknowledgementsList());
            return problem != null
                    ? invalid(problem)
                    : withWorker(
                            request.getQueue(),
                            request.getTopic(),
                            peer,
                            loop,
                            worker -> worker.acknowledge(request.getAcknowledgementsList()));
        });
    }

    private <P> void answer(
            RequestKind kind, long bytes, EventLoop loop, CallReply<P> reply, Supplier<CompletableFuture<P>> call) {
        long arrivedNs = loop.clock().monotonicNs();
        var unused = gateway.admit(bytes, call)
                .whenComplete((response, failed) -> loop.execute(() -> {
                    ErrorCode code = ErrorCode.NONE;
                    if (failed == null) {
                        reply.reply(response);
                    } else {
                        Error error = Errors.of(failed, loop);
                        code = Failures.code(error);
                        reply.fail(code, error.getMessage());
                    }
                    gateway.listener().onAnswered(kind, loop.clock().monotonicNs() - arrivedNs, code);
                }));
    }

    private <P> CompletableFuture<P> withWorker(
            String queue, String topic, Peer peer, EventLoop loop, Function<PullWorker, CompletableFuture<P>> call) {
        QueueStart start = QueueStart.newBuilder()
                .setQueue(queue)
                .setTopic(topic)
                .setClientId(peer.clientId())
                .build();
        String problem = queue.isEmpty() ? "the request names no queue; set queue" : GatewayLimits.oversized(start);
        if (problem != null) {
            return invalid(problem);
        }
        LoopGateway here = gateway.of(loop, peer);
        return here.topics().findAll(List.of(topic)).thenCompose(found -> {
            TopicId id = Objects.requireNonNull(found.get(topic)).id();
            PullWorker.Key key = new PullWorker.Key(queue, id);
            PullWorker known = here.pullWorkers().get(key);
            return call.apply(known != null ? known : PullWorker.open(gateway, here, key, start, peer.address()));
        });
    }

    private static <P> CompletableFuture<P> invalid(String problem) {
        return CompletableFuture.failedFuture(new LograftException(ErrorCode.INVALID_REQUEST, problem));
    }
}
