package io.lograft.server;

import io.lograft.client.grpc.GrpcNet;
import io.lograft.client.grpc.MethodTable;
import org.jspecify.annotations.NullMarked;

/**
 * The outgoing connections of a node. Each kind of traffic has its own, so that a heartbeat never queues behind records, and
 * replication never queues behind clients.
 *
 * @param control sessions, metadata and the controller's probes
 * @param replication followers' streams
 * @param clients what the node does on behalf of clients
 */
@NullMarked
record NodeNetworks(GrpcNet control, GrpcNet replication, GrpcNet clients) {
    static NodeNetworks on(NodeThreads threads, MethodTable methods) {
        return new NodeNetworks(
                GrpcNet.forControl(threads.control(), methods),
                new GrpcNet(threads.data(), methods),
                new GrpcNet(threads.data(), methods));
    }

    void close() {
        clients.close();
        replication.close();
        control.close();
    }
}
