package io.lograft.server.metrics;

import io.lograft.base.Latencies;
import io.lograft.features.api.monitoring.Readings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;

/**
 * The latencies and errors of one protocol's requests. Label values are the names in lower case. Thread-safe.
 *
 * @param <R> the request types
 * @param <E> the error codes
 */
@NullMarked
public final class RequestStats<R extends Enum<R>, E> {
    private final Map<R, OfType<E>> types = new ConcurrentSkipListMap<>();
    private final E success;

    /** An error has a counter only once it has occurred: most combinations never do. */
    private record OfType<E>(Latencies latencies, Map<E, LongAdder> errors) {}

    /** Counts every error code but {@code success}. Types other than {@code initial} have a series once they have occurred. */
    public RequestStats(List<R> initial, E success) {
        this.success = success;
        initial.forEach(this::of);
    }

    private OfType<E> of(R request) {
        return types.computeIfAbsent(request, first -> new OfType<>(new Latencies(), new ConcurrentHashMap<>()));
    }

    /** Binds a histogram labelled with the request type, and a counter labelled with the request type and the error. */
    public void bindTo(NodeMetrics metrics, Metric latencies, Metric errors) {
        metrics.bindAll(
                latencies, into -> types.forEach((request, type) -> into.latencies(type.latencies, label(request))));
        metrics.bindAll(errors, this::readErrors);
    }

    /** Records one completed request. */
    public void record(R request, long latencyNs, E error) {
        OfType<E> type = of(request);
        type.latencies.add(latencyNs);
        if (!error.equals(success)) {
            type.errors.computeIfAbsent(error, first -> new LongAdder()).increment();
        }
    }

    /** The requests of this type that have failed with this error. */
    long count(R request, E error) {
        OfType<E> type = types.get(request);
        LongAdder count = type == null ? null : type.errors.get(error);
        return count == null ? 0 : count.sum();
    }

    private void readErrors(Readings into) {
        types.forEach((request, type) ->
                type.errors.forEach((error, count) -> into.value(count.doubleValue(), label(request), label(error))));
    }

    private static String label(Object value) {
        return (value instanceof Enum<?> constant ? constant.name() : value.toString()).toLowerCase(Locale.ROOT);
    }
}
