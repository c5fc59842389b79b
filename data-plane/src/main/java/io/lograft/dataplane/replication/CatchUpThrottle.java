package io.lograft.dataplane.replication;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.CatchUpLimits;
import io.lograft.dataplane.api.CatchUpLimits.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Applies a node's {@link CatchUpLimits} across its loops and links. Thread-safe. */
@NullMarked
public final class CatchUpThrottle {
    private final Pace leader = new Pace(Pace.UNLIMITED);
    private final Map<Integer, Pace> followers = new ConcurrentHashMap<>();
    private volatile CatchUpLimits limits = CatchUpLimits.NONE;

    public synchronized void limit(CatchUpLimits newLimits) {
        leader.limit(rate(newLimits.leader()));
        newLimits.followers().keySet().forEach(this::rateLimitOf);
        followers.forEach(
                (id, rateLimit) -> rateLimit.limit(rate(newLimits.followers().getOrDefault(id, Limit.NONE))));
        limits = newLimits;
    }

    boolean isLimited() {
        return !limits.equals(CatchUpLimits.NONE);
    }

    /** What a replica that is not in sync has to wait for; empty if it is not throttled. */
    List<Pace> paces(TopicIdPartition id, int follower) {
        CatchUpLimits now = limits;
        List<Pace> paces = new ArrayList<>(0);
        if (now.leader().covers(id)) {
            paces.add(leader);
        }
        if (now.followers().getOrDefault(follower, Limit.NONE).covers(id)) {
            paces.add(rateLimitOf(follower));
        }
        return paces;
    }

    private Pace rateLimitOf(int follower) {
        return followers.computeIfAbsent(follower, first -> new Pace(Pace.UNLIMITED));
    }

    private static long rate(Limit limit) {
        return limit.all() || !limit.partitions().isEmpty() ? limit.bytesPerSecond() : Pace.UNLIMITED;
    }
}
