package io.lograft.server.metrics;

import io.lograft.base.Latencies;
import io.lograft.kafka.KafkaObserver;
import io.lograft.kafka.wire.KafkaApi;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Kafka protocol requests by API. An API or an error has a series once it has occurred. Thread-safe. */
@NullMarked
public final class KafkaMetrics implements KafkaObserver {
    private record Failure(KafkaApi api, String error) {}

    private final Map<KafkaApi, Latencies> latencies = new ConcurrentHashMap<>();
    private final Map<Failure, LongAdder> errors = new ConcurrentHashMap<>();

    public KafkaMetrics(NodeMetrics metrics) {
        metrics.bindAll(
                Metric.KAFKA_REQUESTS,
                into -> latencies.forEach((api, histogram) -> into.latencies(histogram, label(api.name()))));
        metrics.bindAll(
                Metric.KAFKA_REQUEST_ERRORS,
                into -> errors.forEach((failure, count) ->
                        into.value(count.doubleValue(), label(failure.api().name()), label(failure.error()))));
    }

    @Override
    public void onAnswered(KafkaApi api, long latencyNs, @Nullable String error) {
        latencies.computeIfAbsent(api, first -> new Latencies()).add(latencyNs);
        if (error != null) {
            errors.computeIfAbsent(new Failure(api, error), first -> new LongAdder())
                    .increment();
        }
    }

    private static String label(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
