package io.lograft.server.grpc;

import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.memory.ReceiveMemory;
import io.lograft.client.grpc.Peers;
import io.lograft.proto.Rpc;
import org.jspecify.annotations.NullMarked;

/**
 * The pools that one call is charged to.
 *
 * @param fromClient false for replication, heartbeats and metadata
 */
@NullMarked
record CallPools(ReceiveMemory requests, MemoryPool responses, boolean fromClient) {
    static CallPools of(NodeMemory memory, Peers peers, String method) {
        if (method.startsWith("lograft.internal.")) {
            return new CallPools(memory.clusterRequests(), memory.clusterResponses(), false);
        }
        return new CallPools(
                peers == Peers.NODES ? memory.forwardedRequests() : memory.clientRequests(),
                method.equals(Rpc.SUBSCRIBE.name())
                                || method.equals(Rpc.RECEIVE.name())
                                || method.equals(Rpc.PULL.name())
                        ? memory.subscriberResponses()
                        : memory.responses(),
                true);
    }
}
