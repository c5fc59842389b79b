package io.lograft.server.metrics;

import io.lograft.kafka.KafkaObserver;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Kafka protocol requests by API. An API or an error has a series once it has occurred. Thread-safe. */
@NullMarked
public final class KafkaMetrics implements KafkaObserver {
    private static final String SUCCESS = "NONE";

    private final RequestStats<KafkaApi, String> stats = new RequestStats<>(List.<KafkaApi>of(), SUCCESS);

    KafkaMetrics(NodeMetrics metrics) {
        stats.bindTo(metrics, Metric.KAFKA_REQUESTS, Metric.KAFKA_REQUEST_ERRORS);
    }

    /** The members that were refused because their group was full. */
    public long refusedMembers() {
        String full = "GROUP_MAX_SIZE_REACHED";
        return stats.count(KafkaApi.JOIN_GROUP, full) + stats.count(KafkaApi.CONSUMER_GROUP_HEARTBEAT, full);
    }

    @Override
    public void onAnswered(KafkaApi api, long latencyNs, @Nullable String error) {
        stats.record(api, latencyNs, error == null ? SUCCESS : error);
    }
}
