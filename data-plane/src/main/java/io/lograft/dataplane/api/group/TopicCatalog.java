package io.lograft.dataplane.api.group;

import io.lograft.base.TopicId;
import java.util.Collection;

/** The topics of one version of the metadata, for subscriptions. Immutable. */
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

    /** One topic. */
    record Entry(TopicId id, String name, int partitions) {}
}
