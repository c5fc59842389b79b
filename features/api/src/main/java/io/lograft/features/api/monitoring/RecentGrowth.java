package io.lograft.features.api.monitoring;

import io.lograft.base.Clock;
import java.util.HashMap;
import java.util.Map;

/** Tells which counts have grown in the last hour, for which a loss stays a finding, as it stays an alert. Not thread-safe. */
public final class RecentGrowth<K> {
    public static final long REMEMBERED_MS = 3_600_000;

    private record Seen(long count, long growth, long grewAtMs, long seenAtMs) {}

    private final Clock clock;
    private final boolean countsFromZero;
    private final Map<K, Seen> seen = new HashMap<>();

    /** Unless {@code countsFromZero}, the first value of a count may be old, and is no growth. */
    public RecentGrowth(Clock clock, boolean countsFromZero) {
        this.clock = clock;
        this.countsFromZero = countsFromZero;
    }

    /** Returns by how much the count has grown since it was last steady for an hour. */
    public long note(K key, long count) {
        long nowMs = clock.monotonicMs();
        Seen before = seen.getOrDefault(key, new Seen(countsFromZero ? 0 : count, 0, nowMs, nowMs));
        long recent = nowMs - before.grewAtMs() < REMEMBERED_MS ? before.growth() : 0;
        long added = Math.max(0, count - before.count());
        seen.put(key, new Seen(count, recent + added, added > 0 ? nowMs : before.grewAtMs(), nowMs));
        return recent + added;
    }

    /** As {@link #note}, for a count that cannot be read now. */
    public long recent(K key) {
        Seen before = seen.get(key);
        return before == null ? 0 : note(key, before.count());
    }

    /** Forgets the counts that nobody has noted for a minute, such as those of a deleted queue. */
    public void forgetUnused() {
        long nowMs = clock.monotonicMs();
        seen.values().removeIf(one -> nowMs - one.seenAtMs() > 60_000);
    }
}
