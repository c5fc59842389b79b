package io.lograft.server.metrics;

import io.lograft.base.Latencies;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;

/**
 * The latencies and errors of one protocol's requests. Label values are the enum constants in lower case. Thread-safe.
 *
 * @param <R> the request types
 * @param <E> the error codes
 */
@NullMarked
public final class RequestStats<R extends Enum<R>, E extends Enum<E>> {
    private final Map<R, OfType<E>> types;
    private final E success;

    /** An error has a counter only once it has occurred: most combinations never do. */
    private record OfType<E>(Latencies latencies, Map<E, LongAdder> errors) {}

    /** Counts every error code but {@code success}. */
    public RequestStats(Class<R> requests, E success) {
        this.types = new EnumMap<>(requests);
        this.success = success;
        for (R request : requests.getEnumConstants()) {
            types.put(request, new OfType<>(new Latencies(), new ConcurrentHashMap<>()));
        }
    }

    /** Binds a histogram labelled with the request type, and a counter labelled with the request type and the error. */
    public void bindTo(NodeMetrics metrics, Metric latencies, Metric errors) {
        metrics.bindAll(
                latencies, into -> types.forEach((request, type) -> into.latencies(type.latencies, label(request))));
        metrics.bindAll(errors, this::readErrors);
    }

    /** Records one completed request. */
    public void record(R request, long latencyNs, E error) {
        OfType<E> type = Objects.requireNonNull(types.get(request));
        type.latencies.add(latencyNs);
        if (error != success) {
            type.errors.computeIfAbsent(error, first -> new LongAdder()).increment();
        }
    }

    private void readErrors(Readings into) {
        types.forEach((request, type) ->
                type.errors.forEach((error, count) -> into.value(count.doubleValue(), label(request), label(error))));
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
