package io.lograft.server;

import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.client.grpc.MethodTable;
import io.lograft.proto.Rpc;
import io.lograft.security.ClientSecurity;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The outgoing connections of a node. Each kind of traffic has its own, so that a heartbeat queues behind nothing, and metadata and
 * replication never queue behind clients.
 *
 * @param heartbeats liveness streams and probes, which no client can cause; on the control thread at both ends
 * @param metadata everything else between brokers and controllers
 * @param replication followers' streams
 * @param clients what the node does on behalf of clients
 */
@NullMarked
record NodeNetworks(GrpcNet heartbeats, GrpcNet metadata, GrpcNet replication, GrpcNet clients) {
    static NodeNetworks on(NodeThreads threads, MethodTable methods, ClientSecurity security) {
        return new NodeNetworks(
                GrpcNet.forControl(threads.control(), methods, security),
                GrpcNet.forNode(threads.data(), methods, security),
                GrpcNet.forNode(threads.data(), methods, security),
                GrpcNet.forNode(threads.data(), methods, security));
    }

    /** Heartbeats and metadata as one network. */
    Net control() {
        return new Net() {
            @Override
            public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
                return (type.name().equals(Rpc.LIVENESS.name()) ? heartbeats : metadata)
                        .open(peer, type, handler, loop);
            }

            @Override
            public <Q, P> void call(
                    Address peer,
                    CallType<Q, P> type,
                    Q request,
                    long timeoutMs,
                    EventLoop loop,
                    CallHandler<P> handler) {
                (type.name().equals(Rpc.PROBE.name()) ? heartbeats : metadata)
                        .call(peer, type, request, timeoutMs, loop, handler);
            }
        };
    }

    void close() {
        List.of(clients, replication, metadata, heartbeats).forEach(GrpcNet::close);
    }
}
