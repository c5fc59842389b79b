package io.lograft.server;

import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.memory.ReceiveMemory;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.gateway.Gateway;
import io.lograft.server.grpc.GrpcServer;
import io.lograft.server.metrics.Metric;
import io.lograft.server.metrics.NodeMetrics;
import io.lograft.server.options.GroupOptions;
import io.lograft.server.options.LimitOptions;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.ReplicationOptions;
import io.lograft.server.options.TransactionOptions;
import io.lograft.server.store.NodeStore;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Reports the use and the limit of every memory pool. */
@NullMarked
final class MemoryMetrics {
    private final NodeMetrics metrics;
    private final LiveOptions options;

    MemoryMetrics(NodeMetrics metrics, LiveOptions options) {
        this.metrics = metrics;
        this.options = options;
    }

    void bind(NodeMemory memory, List<GrpcServer> ports) {
        pool("client_requests", memory.clientRequests());
        pool("forwarded_requests", memory.forwardedRequests());
        pool("cluster_requests", memory.clusterRequests());
        pool("responses", memory.responses());
        pool("subscriber_responses", memory.subscriberResponses());
        pool("cluster_responses", memory.clusterResponses());
        pool("produce", memory.produce());
        pool("connections", memory.connections()::bytesInFlight, memory.connections()::bytesMax);
        metrics.bind(
                Metric.MEMORY_REJECTIONS,
                () -> ports.stream().mapToLong(GrpcServer::memoryRejections).sum());
    }

    void bind(NodeStore store, NodeDataPlane dataPlane, Gateway gateway) {
        pool("tail_cache", store::tailCacheBytes, () -> options.get(ReplicationOptions.TAIL_CACHE));
        pool("producer_state", store::producerStateBytes, () -> options.get(LimitOptions.PRODUCER_STATE_BYTES_MAX));
        metrics.bind(Metric.PRODUCER_EVICTIONS, store::producerEvictions);
        pool(
                "transaction_state",
                dataPlane.transactions()::stateBytes,
                () -> options.get(TransactionOptions.STATE_BYTES_MAX));
        pool("message_ids", dataPlane::messageIdBytes, () -> options.get(LimitOptions.MESSAGE_ID_BYTES_MAX));
        pool("group_state", dataPlane.groups()::stateBytes, () -> options.get(GroupOptions.STATE_BYTES_MAX));
        pool("gateway_published", gateway::publishedBytes, () -> options.get(LimitOptions.GATEWAY_BYTES_MAX));
        pool("gateway_fetched", gateway::fetchedBytes, () -> options.get(LimitOptions.GATEWAY_BYTES_MAX));
    }

    private void pool(String name, ReceiveMemory pool) {
        pool(name, pool::usedBytes, pool::limitBytes);
        metrics.bindAll(
                Metric.MEMORY_WAITERS, into -> into.value(pool.messages().waiters(), name));
    }

    private void pool(String name, MemoryPool pool) {
        pool(name, pool::usedBytes, pool::limitBytes);
        metrics.bindAll(Metric.MEMORY_WAITERS, into -> into.value(pool.waiters(), name));
    }

    private void pool(String name, LongSupplier used, LongSupplier limit) {
        metrics.bindPool(name, used, limit);
    }
}
