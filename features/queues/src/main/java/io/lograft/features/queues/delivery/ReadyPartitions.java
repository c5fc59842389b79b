package io.lograft.features.queues.delivery;

import io.lograft.base.TopicIdPartition;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The order in which a session asks its partitions for records: round-robin, with new partitions first. After a failover they would otherwise wait
 * one round for their window to open, and another for their first delivery.
 */
final class ReadyPartitions {
    private final Set<TopicIdPartition> first = new LinkedHashSet<>();
    private final Set<TopicIdPartition> others = new LinkedHashSet<>();

    /** A partition that is already there keeps its place. */
    void add(TopicIdPartition id) {
        if (!first.contains(id)) {
            others.add(id);
        }
    }

    void addNew(TopicIdPartition id) {
        others.remove(id);
        first.add(id);
    }

    boolean remove(TopicIdPartition id) {
        return first.remove(id) || others.remove(id);
    }

    int size() {
        return first.size() + others.size();
    }

    @Nullable
    TopicIdPartition poll() {
        if (size() == 0) {
            return null;
        }
        TopicIdPartition id = (first.isEmpty() ? others : first).iterator().next();
        remove(id);
        return id;
    }
}
