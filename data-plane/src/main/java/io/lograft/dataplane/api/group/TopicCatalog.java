package io.lograft.dataplane.api.group;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import java.util.Collection;

/** The topics of one version of the metadata, for subscriptions. Immutable, except for the leader epochs. */
public interface TopicCatalog {
    /** Version of the metadata. */
    long version();

    /** Null if there is none of this name. */
    Entry topic(String name);

    /** Null if there is none of this id (any more). */
    Entry topic(TopicId id);

    /** Names of all topics, internal ones included. */
    Collection<String> names();

    /** Whether the cluster's feature level lets a live group's offsets expire. */
    default boolean expiresUnusedOffsets() {
        return true;
    }

    /** Whether the cluster's feature level allows share groups. */
    default boolean hasQueues() {
        return true;
    }

    /** Whether a cluster link copies the topic, with its group offsets. */
    default boolean isMirrored(TopicId id) {
        return false;
    }

    /** The partition's leader epoch in this node's newest metadata; -1 if it is unknown or the feature level cannot store it. */
    default int leaderEpoch(TopicIdPartition id) {
        return -1;
    }

    /** Whether this node's newest metadata says that the partition may have lost records after this leader epoch began. */
    default boolean lostRecordsSince(TopicIdPartition id, int leaderEpoch) {
        return false;
    }

    /** One topic. */
    record Entry(TopicId id, String name, int partitions) {}
}
