package io.lograft.server.service;

import com.google.protobuf.Message;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallType;
import io.lograft.base.NetServer;
import io.lograft.base.Peer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.proto.Rpc;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Registers the broker's API with a gRPC port. Thread-safe. */
@NullMarked
public final class GrpcFrontEnd {
    /** The calls that gateways make on the node port. */
    public static final List<CallType<? extends Message, ? extends Message>> GATEWAY_CALLS = List.of(
            Rpc.LIST_OFFSETS,
            Rpc.INIT_PRODUCER,
            Rpc.FIND_COORDINATOR,
            Rpc.FETCH_OFFSETS,
            Rpc.INIT_TRANSACTIONS,
            Rpc.ADD_TO_TRANSACTION,
            Rpc.ADD_OFFSETS_TO_TRANSACTION,
            Rpc.END_TRANSACTION,
            Rpc.DESCRIBE_TRANSACTION);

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
        return (message, peer, loop, reply) -> broker.call(caller(peer), type, message, loop, reply);
    }

    private void serve(NetServer port, List<CallType<? extends Message, ? extends Message>> calls) {
        calls.forEach(type -> serveCall(port, type));
        FetchService fetches = new FetchService(broker);
        port.serve(Rpc.PRODUCE, (link, peer, loop) -> new ProduceStream(broker.partitions(), caller(peer), link, loop));
        port.serve(Rpc.FETCH, (link, peer, loop) -> fetches.accept(link, caller(peer), loop));
        port.serve(Rpc.JOIN_GROUP, (link, peer, loop) -> new JoinStream(broker.groups(), caller(peer), link, loop));
        port.serve(Rpc.WATCH_METADATA, (link, peer, loop) -> new MetadataWatchStream(broker, caller(peer), link, loop));
    }

    private <Q extends Message, P extends Message> void serveCall(NetServer port, CallType<Q, P> type) {
        port.serve(type, acceptor(type));
    }

    private Caller caller(Peer peer) {
        return new Caller(peer, listener, "");
    }
}
