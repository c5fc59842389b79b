package io.lograft.connect.worker;

import io.lograft.connect.log.LogReader;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.health.ConnectClusterState;

/** A sink's lag behind its committed offsets. Unlike the consumer's metric, it is also known while the tasks have failed. */
@Path("/lograft/connectors/{name}/lag")
public final class LagResource {
    /** A partition's smaller lag is counted in records, so that a trailing transaction marker is no lag. */
    private static final long COUNTED_MAX = 100;

    private final ConnectClusterState cluster;
    private final Map<String, Object> clientProperties;

    LagResource(ConnectClusterState cluster, Map<String, Object> clientProperties) {
        this.cluster = cluster;
        this.clientProperties = clientProperties;
    }

    /** Synchronized to bound the connections and fetch buffers that requests can take. */
    @GET
    @Produces("application/json")
    public synchronized long lag(@PathParam("name") String name) throws ExecutionException, InterruptedException {
        Map<String, String> config = cluster.connectorConfig(name);
        String group = config.getOrDefault("consumer.override.group.id", "connect-" + name);
        try (Admin admin = Admin.create(clientProperties);
                LogReader reader = new LogReader(clientProperties)) {
            Map<TopicPartition, OffsetAndMetadata> committed = admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get();
            List<TopicPartition> partitions = reader.partitions(subscription(config));
            Map<TopicPartition, Long> starts = reader.starts(partitions);
            long lag = 0;
            for (Map.Entry<TopicPartition, Long> end : reader.ends(partitions).entrySet()) {
                OffsetAndMetadata offset = committed.get(end.getKey());
                long from = Math.max(starts.getOrDefault(end.getKey(), 0L), offset == null ? 0 : offset.offset());
                long behind = end.getValue() - from;
                lag += behind > COUNTED_MAX ? behind : reader.count(end.getKey(), from, end.getValue(), COUNTED_MAX);
            }
            return lag;
        }
    }

    private static Predicate<String> subscription(Map<String, String> config) {
        String regex = config.getOrDefault("topics.regex", "").strip();
        return regex.isEmpty()
                ? List.of(config.getOrDefault("topics", "").strip().split("\\s*,\\s*"))::contains
                : Pattern.compile(regex).asMatchPredicate();
    }
}
