package io.lograft.server.service;

import com.google.protobuf.Message;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallType;
import io.lograft.base.EventLoop;
import io.lograft.base.NetServer;
import io.lograft.base.Peer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.StreamCall;
import io.lograft.broker.request.StreamCall.Throttling;
import io.lograft.broker.request.Throttler;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.StateReservation;
import io.lograft.proto.v1.Error;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Registers the broker's API with a gRPC port. Thread-safe. */
@NullMarked
public final class GrpcFrontEnd {
    /** The calls that gateways and consoles make on the node port. */
    public static final List<CallType<? extends Message, ? extends Message>> GATEWAY_CALLS = List.of(
            Rpc.LIST_OFFSETS,
            Rpc.READ_PARTITION_KEY,
            Rpc.INIT_PRODUCER,
            Rpc.FIND_COORDINATOR,
            Rpc.FETCH_OFFSETS,
            Rpc.INIT_TRANSACTIONS,
            Rpc.ADD_TO_TRANSACTION,
            Rpc.ADD_OFFSETS_TO_TRANSACTION,
            Rpc.END_TRANSACTION,
            Rpc.DESCRIBE_TRANSACTION,
            Rpc.LIST_GROUPS,
            Rpc.DESCRIBE_GROUP,
            Rpc.COMMIT_OFFSETS,
            Rpc.DELETE_GROUP,
            Rpc.DELETE_OFFSETS,
            Rpc.DELETE_RECORDS,
            Rpc.LIST_TRANSACTIONS,
            Rpc.DESCRIBE_PRODUCERS);

    private final BrokerApi broker;
    private final Listener listener;

    public GrpcFrontEnd(BrokerApi broker, Listener listener) {
        this.broker = broker;
        this.listener = listener;
    }

    /** Serves every call and stream. */
    public void serveClients(NetServer port) {
        serve(port, broker.callTypes());
    }

    /** Serves what the gateways of other nodes forward. */
    public void serveGateways(NetServer port) {
        serve(port, GATEWAY_CALLS);
    }

    public <Q extends Message, P extends Message> CallAcceptor<Q, P> acceptor(CallType<Q, P> type) {
        return (message, peer, loop, reply) -> {
            ThrottledReply<P> throttled =
                    new ThrottledReply<>(reply, loop, broker.memory().connections());
            broker.call(caller(peer, throttled), type, message, loop, throttled);
        };
    }

    /** The gateway's {@link BrokerApi#reserveState}. */
    public void reserveState(Peer peer, StateReservation reservation, EventLoop loop, Consumer<Error> then) {
        broker.reserveState(caller(peer, Throttler.NONE), reservation, loop, then);
    }

    /** The port, for the gateway to register with. */
    public NetServer withQuotas(NetServer port) {
        return new GatewayQuotas(broker, listener, port);
    }

    private void serve(NetServer port, List<CallType<? extends Message, ? extends Message>> calls) {
        calls.forEach(type -> serveCall(port, type));
        FetchService fetches = new FetchService(broker);
        serveStream(
                port,
                new StreamCall<>(
                        Rpc.PRODUCE,
                        Throttling.REQUESTS,
                        (link, caller, loop) -> new ProduceStream(broker.partitions(), caller, link, loop)));
        serveStream(port, new StreamCall<>(Rpc.FETCH, Throttling.REQUESTS_AND_RECORDS, fetches::accept));
        serveStream(
                port,
                new StreamCall<>(
                        Rpc.JOIN_GROUP,
                        Throttling.REQUESTS,
                        (link, caller, loop) -> new JoinStream(broker, caller, link, loop)));
        serveStream(
                port,
                new StreamCall<>(
                        Rpc.WATCH_METADATA,
                        Throttling.REQUESTS,
                        (link, caller, loop) -> new MetadataWatchStream(broker, caller, link, loop)));
        broker.featureStreams().forEach(stream -> serveStream(port, stream));
    }

    private <Q, P> void serveStream(NetServer port, StreamCall<Q, P> stream) {
        port.serve(stream.type(), (link, peer, loop) -> {
            ThrottledStream<P> throttled = new ThrottledStream<>(link, loop, stream.throttling() != Throttling.RECORDS);
            Caller caller = caller(peer, throttled);
            if (stream.throttling() != Throttling.REQUESTS) {
                throttled.fetchesFor(caller, broker.quotas());
            }
            return throttled.serve(stream.opener().open(throttled, caller, loop));
        });
    }

    private <Q extends Message, P extends Message> void serveCall(NetServer port, CallType<Q, P> type) {
        port.serve(type, acceptor(type));
    }

    private Caller caller(Peer peer, Throttler throttler) {
        return new Caller(peer, listener, peer.clientId(), throttler);
    }
}
