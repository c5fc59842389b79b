package io.lograft.dataplane.api;

import io.lograft.base.TopicIdPartition;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * How fast a leader may send to replicas that are not in sync. A replica that two limits cover obeys both.
 *
 * @param leader for all followers combined
 * @param followers for single followers, by broker ID
 */
@NullMarked
public record CatchUpLimits(Limit leader, Map<Integer, Limit> followers) {
    public static final CatchUpLimits NONE = new CatchUpLimits(Limit.NONE, Map.of());

    /** A rate of 1 or more, for all partitions or for the listed ones. */
    public record Limit(long bytesPerSecond, boolean all, Set<TopicIdPartition> partitions) {
        public static final Limit NONE = of(Long.MAX_VALUE, Set.of());

        public static Limit ofAll(long bytesPerSecond) {
            return new Limit(bytesPerSecond, true, Set.of());
        }

        public static Limit of(long bytesPerSecond, Set<TopicIdPartition> partitions) {
            return new Limit(bytesPerSecond, false, partitions);
        }

        public boolean covers(TopicIdPartition id) {
            return all || partitions.contains(id);
        }
    }
}
