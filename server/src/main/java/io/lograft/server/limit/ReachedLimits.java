package io.lograft.server.limit;

import io.lograft.base.Clock;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.features.api.monitoring.Readings;
import io.lograft.proto.v1.DescribeLimitsResponse;
import io.lograft.proto.v1.ReachedLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Remembers for a minute which limits were reached, so that a scrape or a health check does not miss a short refusal. Thread-safe. */
public final class ReachedLimits {
    static final long REMEMBERED_MS = 60_000;

    /** {@code reached} is called under this object's lock. */
    record Limit(String name, BooleanSupplier reached, Supplier<String> effect, String remedy) {}

    private final List<Limit> limits;
    private final Clock clock;
    private final Map<String, Long> untilMs = new HashMap<>();

    ReachedLimits(List<Limit> limits, Clock clock) {
        this.limits = limits;
        this.clock = clock;
    }

    /** True whenever the counter has grown since the last call. */
    static BooleanSupplier grows(LongSupplier counter) {
        AtomicLong last = new AtomicLong();
        return () -> {
            long now = counter.getAsLong();
            return last.getAndSet(now) < now;
        };
    }

    /** Looks at every limit, and returns those that were reached in the last minute. */
    synchronized List<Limit> sample() {
        long nowMs = clock.monotonicMs();
        for (Limit limit : limits) {
            if (limit.reached().getAsBoolean()) {
                untilMs.put(limit.name(), nowMs + REMEMBERED_MS);
            }
        }
        return limits.stream()
                .filter(limit -> nowMs < untilMs.getOrDefault(limit.name(), Long.MIN_VALUE))
                .toList();
    }

    void read(Readings into) {
        List<Limit> reached = sample();
        limits.forEach(limit -> into.value(reached.contains(limit) ? 1 : 0, limit.name()));
    }

    public Stream<Finding> findings(int broker) {
        return sample().stream()
                .map(limit -> Finding.ofFeature(
                        Severity.DEGRADED,
                        "limit-reached",
                        "broker " + broker + " " + limit.effect().get(),
                        limit.remedy()));
    }

    public DescribeLimitsResponse describe() {
        DescribeLimitsResponse.Builder response = DescribeLimitsResponse.newBuilder();
        sample().forEach(limit -> response.addReached(ReachedLimit.newBuilder()
                .setName(limit.name())
                .setEffect(limit.effect().get())
                .setRemedy(limit.remedy())));
        return response.build();
    }
}
