package io.lograft.gateway;

import io.lograft.base.CallAcceptor;
import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Peer;
import io.lograft.base.Timer;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.Failures;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishTransactionRequest;
import io.lograft.proto.v1.PublishTransactionResponse;
import io.lograft.proto.v1.TopicRecords;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Accepts transactions, and responds by their timeout. Thread-safe. */
@NullMarked
final class PublishTransactionService implements CallAcceptor<PublishTransactionRequest, PublishTransactionResponse> {
    private final Gateway gateway;

    private final NodeMetadata metadata;

    PublishTransactionService(Gateway gateway, NodeMetadata metadata) {
        this.metadata = metadata;
        this.gateway = gateway;
    }

    @Override
    public void accept(
            PublishTransactionRequest request, Peer peer, EventLoop loop, CallReply<PublishTransactionResponse> reply) {
        if (request.getPublishList().stream()
                .flatMap(each -> each.getRecordsList().stream())
                .noneMatch(SchemaFraming::namesSchema)) {
            run(request, peer, loop, reply);
            return;
        }
        LoopFutures.finish(
                loop,
                gateway.admit(request.getSerializedSize(), () -> metadata.read(loop, image -> framed(request, image))),
                framed -> run(framed, peer, loop, reply),
                why -> reply.fail(why.code(), why.getMessage()));
    }

    private static PublishTransactionRequest framed(PublishTransactionRequest request, ClusterImage image) {
        PublishTransactionRequest.Builder framed = request.toBuilder();
        for (TopicRecords.Builder each : framed.getPublishBuilderList()) {
            List<PublishRecord> records = SchemaFraming.frame(each.getRecordsList(), image);
            each.clearRecords().addAllRecords(records);
        }
        return framed.build();
    }

    private void run(
            PublishTransactionRequest request, Peer peer, EventLoop loop, CallReply<PublishTransactionResponse> reply) {
        TransactionPlan plan;
        try {
            plan = new TransactionPlan(request);
        } catch (LograftException malformed) {
            reply.fail(malformed.code(), malformed.getMessage());
            return;
        }
        long arrivedNs = loop.clock().monotonicNs();
        long timeoutMs = request.getTimeoutMs() == 0 ? GatewayLimits.TIMEOUT_DEFAULT_MS : request.getTimeoutMs();
        gateway.listener().onBytes(RequestKind.PUBLISH, request.getSerializedSize());
        // The deadline completes only this dependent future, so the memory stays charged until the attempt ends.
        CompletableFuture<PublishTransactionResponse> outcome = gateway.admit(
                        plan.memoryBytes(), () -> new TransactionAttempt(gateway.of(loop, peer), plan, timeoutMs).run())
                .exceptionally(failed -> failure(failed, loop));
        Timer deadline = loop.schedule(
                timeoutMs,
                () -> outcome.complete(failure(
                        new LograftException(
                                ErrorCode.UNKNOWN_OUTCOME,
                                "the transaction did not end within timeout_ms=" + timeoutMs
                                        + ", and may still commit; repeat the same request"),
                        loop)));
        var unused = outcome.thenAccept(response -> {
            deadline.cancel();
            reply.reply(response);
            gateway.listener()
                    .onAnswered(
                            RequestKind.PUBLISH,
                            loop.clock().monotonicNs() - arrivedNs,
                            Failures.code(response.getError()));
        });
    }

    private static PublishTransactionResponse failure(Throwable failed, EventLoop loop) {
        return PublishTransactionResponse.newBuilder()
                .setError(Errors.of(failed, loop))
                .build();
    }
}
