package io.lograft.broker.coordinator;

import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.base.NetServer;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.DataPlane;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.ShareState;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Sends each step to the node that leads its partition, and runs the steps that other nodes send here. Thread-safe. */
public final class Coordinators implements ShareStates {
    private final LocalSteps local;
    private final Net net;
    private final InternalTopicCreation topics;
    private final Map<EventLoop, StepRouter> routers = new ConcurrentHashMap<>();

    public Coordinators(DataPlane dataPlane, MetadataView view, Net net, InternalTopicCreation topics) {
        this.local = new LocalSteps(dataPlane, view);
        this.net = net;
        this.topics = topics;
    }

    /** Registers what other nodes call on the node port. */
    public void servePeers(NetServer nodePort) {
        nodePort.serve(Rpc.RUN_TRANSACTION_STEPS, (link, peer, loop) -> new StepServer(local, link, loop));
    }

    /** Called on the loop, where it answers once, in a later task. */
    public void send(TransactionStep step, EventLoop loop, Consumer<TransactionResponse> reply) {
        routers.computeIfAbsent(loop, own -> new StepRouter(own, local, net, topics))
                .send(step, reply);
    }

    /** Release 0.2.0 fixed the message in which nodes exchange it. */
    @Override
    public void store(ShareState state, EventLoop loop, Consumer<Reply> reply) {
        send(
                TransactionStep.newBuilder().setShare(state).build(),
                loop,
                response ->
                        reply.accept(new Reply(response.getError(), response.hasShare() ? response.getShare() : null)));
    }
}
