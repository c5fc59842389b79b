package io.lograft.client.core;

import io.lograft.base.TopicIdPartition;

/** Told on the client's loop whenever the view of the cluster changed. */
public interface MetadataListener {
    void onView(ClusterView before, ClusterView after);

    /** Told instead of {@link #onView} if only this partition's leader changed. A failover may bring one for each partition. */
    default void onLeaderHint(TopicIdPartition partition, ClusterView before, ClusterView after) {
        onView(before, after);
    }
}
