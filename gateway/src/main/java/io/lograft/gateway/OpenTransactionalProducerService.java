package io.lograft.gateway;

import com.google.protobuf.ByteString;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallReply;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Peer;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.Failures;
import io.lograft.client.core.TopicView;
import io.lograft.proto.v1.OpenTransactionalProducerRequest;
import io.lograft.proto.v1.OpenTransactionalProducerResponse;
import io.lograft.proto.v1.TransactionalProducer;
import io.lograft.proto.v1.TransactionalProducerState;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Initializes a transactional ID, and records the partition counts of its topics. Thread-safe. */
@NullMarked
final class OpenTransactionalProducerService
        implements CallAcceptor<OpenTransactionalProducerRequest, OpenTransactionalProducerResponse> {
    private static final int TRANSACTION_TIMEOUT_DEFAULT_MS = 60_000;
    private static final long INIT_TIMEOUT_MS = 10_000;

    private final Gateway gateway;

    OpenTransactionalProducerService(Gateway gateway) {
        this.gateway = gateway;
    }

    @Override
    public void accept(
            OpenTransactionalProducerRequest request,
            Peer peer,
            EventLoop loop,
            CallReply<OpenTransactionalProducerResponse> reply) {
        try {
            TransactionPlan.checkProducer(request.getTransactionalId(), request.getTopicsCount());
        } catch (LograftException malformed) {
            reply.fail(malformed.code(), malformed.getMessage());
            return;
        }
        long arrivedNs = loop.clock().monotonicNs();
        long bytes = request.getSerializedSize() + TransactionPlan.CALL_BYTES * (1 + request.getTopicsCount());
        var unused = gateway.admit(bytes, () -> open(gateway.of(loop, peer), request))
                .whenComplete((state, failed) -> {
                    OpenTransactionalProducerResponse.Builder response = OpenTransactionalProducerResponse.newBuilder();
                    if (failed == null) {
                        response.setProducer(state);
                    } else {
                        response.setError(Errors.of(failed, loop));
                    }
                    reply.reply(response.build());
                    gateway.listener()
                            .onAnswered(
                                    RequestKind.OPEN_PRODUCER,
                                    loop.clock().monotonicNs() - arrivedNs,
                                    Failures.code(response.getError()));
                });
    }

    /** Topics come first, so that a misspelled name does not fence a running producer. */
    private static CompletableFuture<TransactionalProducerState> open(
            LoopGateway here, OpenTransactionalProducerRequest request) {
        int timeoutMs = request.getTransactionTimeoutMs() == 0
                ? TRANSACTION_TIMEOUT_DEFAULT_MS
                : request.getTransactionTimeoutMs();
        return here.topics()
                .findAll(request.getTopicsList())
                .thenCompose(topics -> here.newTransactionCalls()
                        .init(request.getTransactionalId(), timeoutMs, null, INIT_TIMEOUT_MS)
                        .thenApply(producer -> state(producer, topics.values())));
    }

    private static TransactionalProducerState state(TransactionalProducer producer, Collection<TopicView> topics) {
        TransactionalProducerState.Builder state = TransactionalProducerState.newBuilder()
                .setTransactionalId(producer.getTransactionalId())
                .setProducerId(producer.getProducerId())
                .setProducerEpoch(producer.getProducerEpoch());
        for (TopicView topic : topics) {
            state.addTopicsBuilder()
                    .setTopic(topic.name())
                    .setTopicId(ByteString.copyFrom(topic.id().toBytes()))
                    .setPartitionCount(topic.partitions().size());
        }
        return state.build();
    }
}
