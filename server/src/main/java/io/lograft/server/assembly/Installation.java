package io.lograft.server.assembly;

import com.google.protobuf.Message;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.NetServer;
import io.lograft.base.Peer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.BrokerCore;
import io.lograft.broker.BrokerExtensions;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureHost;
import io.lograft.features.api.monitoring.Monitoring;
import io.lograft.kafka.Routes;
import io.lograft.kafka.request.Route;
import io.lograft.proto.v1.Error;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Collects what a broker's features register, and builds the broker's API from it. */
final class Installation implements FeatureHost {
    private static final Peer SELF = new Peer("localhost:0", Peer.NODE);

    private final int brokerId;
    private final BrokerCore core;
    private final MirrorLogs mirrorLogs;
    private final NetServer nodePort;
    private final Monitoring monitoring;
    private final BrokerExtensions requests = new BrokerExtensions();
    private final List<Supplier<List<Route<?>>>> routes = new ArrayList<>();

    /** A feature's work may begin before the other features are installed. */
    private final CompletableFuture<BrokerApi> api = new CompletableFuture<>();

    Installation(int brokerId, BrokerCore core, MirrorLogs mirrorLogs, NetServer nodePort, Monitoring monitoring) {
        this.brokerId = brokerId;
        this.core = core;
        this.mirrorLogs = mirrorLogs;
        this.nodePort = nodePort;
        this.monitoring = monitoring;
    }

    BrokerApi install(List<Feature> features) {
        features.forEach(feature -> feature.install(this));
        BrokerApi built = new BrokerApi(core, requests);
        api.complete(built);
        return built;
    }

    Routes kafkaRoutes() {
        List<Supplier<List<Route<?>>>> all = List.copyOf(routes);
        return new Routes(
                () -> all.stream().flatMap(some -> some.get().stream()).toList());
    }

    @Override
    public int brokerId() {
        return brokerId;
    }

    @Override
    public BrokerCore core() {
        return core;
    }

    @Override
    public MirrorLogs mirrorLogs() {
        return mirrorLogs;
    }

    @Override
    public BrokerExtensions requests() {
        return requests;
    }

    @Override
    public void serveKafka(Supplier<List<Route<?>>> added) {
        routes.add(added);
    }

    @Override
    public NetServer nodePort() {
        return nodePort;
    }

    @Override
    public Monitoring monitoring() {
        return monitoring;
    }

    @Override
    public <Q extends Message, P extends Message> CompletableFuture<P> call(
            String clientId, CallType<Q, P> type, Q request) {
        EventLoop loop = core.background().loop();
        CompletableFuture<P> result = new CompletableFuture<>();
        CallReply<P> reply = new CallReply<>() {
            @Override
            public void reply(P response) {
                Error error = Messages.errorOf(response);
                if (Messages.code(error) == ErrorCode.NONE) {
                    result.complete(response);
                } else {
                    result.completeExceptionally(Messages.failure(error));
                }
            }

            @Override
            public void fail(ErrorCode code, String message) {
                result.completeExceptionally(new LograftException(code, message));
            }
        };
        LoopFutures.detach(
                loop,
                api.thenAcceptAsync(
                        broker -> broker.call(new Caller(SELF, Listener.NODE, clientId), type, request, loop, reply),
                        loop));
        return result;
    }
}
