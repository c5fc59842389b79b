package io.lograft.broker.transaction;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.base.NetServer;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.partition.InitProducerService;
import io.lograft.dataplane.api.transaction.TransactionLimits;
import io.lograft.dataplane.api.transaction.TransactionPeers;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import io.lograft.proto.v1.InitProducerResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Carries the steps of transactions between nodes, for this node's coordinator and for clients' calls. Thread-safe. */
public final class TransactionTraffic implements TransactionPeers {
    private final LocalSteps local;
    private final Net net;
    private final InternalTopicCreation topics;
    private final InitProducerService producerIds;
    private final Map<EventLoop, StepRouter> routers = new ConcurrentHashMap<>();

    TransactionTraffic(LocalSteps local, Net net, InternalTopicCreation topics, InitProducerService producerIds) {
        this.local = local;
        this.net = net;
        this.topics = topics;
        this.producerIds = producerIds;
    }

    /** Registers what other nodes call on the node port. */
    public void servePeers(NetServer nodePort) {
        nodePort.serve(Rpc.RUN_TRANSACTION_STEPS, (link, peer, loop) -> new StepServer(local, link, loop));
    }

    @Override
    public void send(TransactionStep step, EventLoop loop, Consumer<TransactionResponse> reply) {
        TransactionResponse refusal =
                step.hasPartitionMarker() || step.hasGroupMarker() || step.hasOffsets() || step.hasShare()
                        ? null
                        : check(StepTarget.of(step).key());
        if (refusal != null) {
            loop.execute(() -> reply.accept(refusal));
            return;
        }
        routers.computeIfAbsent(loop, own -> new StepRouter(own, local, net, topics))
                .send(step, reply);
    }

    @Override
    public void allocateProducerId(EventLoop loop, Consumer<InitProducerResponse> reply) {
        producerIds.allocate(id -> loop.execute(() -> reply.accept(id)));
    }

    @Override
    public boolean reportStarts() {
        return local.view().image().level().number() >= FeatureLevel.TRANSACTION_STARTS;
    }

    /** Why the cluster cannot serve this transactional ID; null if it can. */
    @Nullable
    TransactionResponse check(String id) {
        ClusterImage image = local.view().image();
        if (image.brokers().isEmpty()) {
            return TransactionResponses.refused(ErrorCode.NOT_READY, "the node has no metadata yet; retry");
        }
        if (image.level().number() < FeatureLevel.TRANSACTIONS) {
            return TransactionResponses.refused(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "transactions need feature level " + FeatureLevel.TRANSACTIONS + ", and the cluster is at "
                            + image.level().number() + "; run `lograft feature upgrade`");
        }
        return id.isEmpty() || id.length() > TransactionLimits.ID_CHARACTERS
                ? TransactionResponses.refused(
                        ErrorCode.INVALID_REQUEST,
                        "the transactional id has " + id.length() + " characters; use 1 to "
                                + TransactionLimits.ID_CHARACTERS)
                : null;
    }
}
