package io.lograft.server.console;

import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.Peer;
import io.lograft.base.StreamType;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.console.api.Access;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.TrafficRequest;
import io.lograft.proto.internal.v1.TrafficResponse;
import io.lograft.server.service.GrpcFrontEnd;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One user's way into the cluster. This node answers what any node can; requests for leaders and coordinators go to their node ports
 * in the user's name, as the gateway's do. Both pass the request chain.
 */
final class UserAccess implements Access, Net {
    private static final long TRAFFIC_LIMIT_MS = 1_000;

    private final Backend backend;
    private final LocalPort local;
    private final Peer user;
    private final BooleanSupplier gone;
    private final EventLoop consoleLoop;
    private final Net nodes;

    UserAccess(Backend backend, LocalPort local, Peer user, BooleanSupplier gone, EventLoop consoleLoop) {
        this.gone = gone;
        this.backend = backend;
        this.local = local;
        this.user = user;
        this.consoleLoop = consoleLoop;
        this.nodes = backend.nodes().onBehalfOf(user.principal(), user.subject(), user.host());
    }

    @Override
    public Net net() {
        return this;
    }

    @Override
    public Address bootstrap() {
        return backend.nodeAddress();
    }

    @Override
    public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
        return peer.equals(LOCAL) ? local.open(user, type, handler, loop) : nodes.open(peer, type, handler, loop);
    }

    @Override
    public <Q, P> void call(
            Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop loop, CallHandler<P> handler) {
        if (!peer.equals(LOCAL)
                && GrpcFrontEnd.GATEWAY_CALLS.stream()
                        .anyMatch(forwarded -> forwarded.name().equals(type.name()))) {
            nodes.call(peer, type, request, timeoutMs, loop, handler);
        } else {
            local.call(user, gone, type, request, timeoutMs, loop, handler);
        }
    }

    @Override
    public boolean mayDescribeCluster() {
        return backend.broker()
                .allows(
                        new Caller(user, Listener.DEFAULT, user.clientId()),
                        RequestKind.DESCRIBE_CLUSTER,
                        new Resource.Cluster());
    }

    @Override
    public CompletableFuture<List<Traffic>> traffic() {
        List<CompletableFuture<Optional<Traffic>>> asked = backend.broker().metadata().image().brokers().stream()
                .filter(broker -> !broker.fenced())
                .map(this::traffic)
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenApply(all ->
                        asked.stream().flatMap(each -> each.join().stream()).toList());
    }

    private CompletableFuture<Optional<Traffic>> traffic(BrokerImage broker) {
        CompletableFuture<Optional<Traffic>> result = new CompletableFuture<>();
        backend.nodes()
                .onBehalfOf(Peer.NODE)
                .call(
                        broker.nodeAddress(),
                        Rpc.TRAFFIC,
                        TrafficRequest.getDefaultInstance(),
                        TRAFFIC_LIMIT_MS,
                        consoleLoop,
                        new CallHandler<>() {
                            @Override
                            public void onReply(TrafficResponse totals) {
                                result.complete(Optional.of(new Traffic(
                                        broker.id(),
                                        totals.getProducedBytes(),
                                        totals.getProducedRecords(),
                                        totals.getFetchedBytes(),
                                        totals.getFetchedRecords())));
                            }

                            @Override
                            public void onFailure(Closed cause) {
                                result.complete(Optional.empty());
                            }
                        });
        return result;
    }
}
