package io.lograft.server.bridge;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * The topics of an image as consumer groups see them: a view, nothing is copied.
 *
 * @param newest the node's newest image, for what changes without a new catalog
 */
record ImageTopics(ClusterImage image, Supplier<ClusterImage> newest) implements TopicCatalog {
    @Override
    public long version() {
        return image.version();
    }

    @Override
    public Entry topic(String name) {
        return entry(image.topic(name));
    }

    @Override
    public Entry topic(TopicId id) {
        return entry(image.topic(id));
    }

    @Override
    public Collection<String> names() {
        return image.topicNames();
    }

    @Override
    public boolean expiresUnusedOffsets() {
        return image.level().number() >= FeatureLevel.OFFSET_EXPIRY;
    }

    @Override
    public boolean hasQueues() {
        return image.level().number() >= FeatureLevel.QUEUES;
    }

    @Override
    public boolean isMirrored(TopicId id) {
        return !image.links().of(id).getLink().isEmpty();
    }

    @Override
    public int leaderEpoch(TopicIdPartition id) {
        PartitionImage partition = newest.get().partition(id);
        return partition == null || image.level().number() < FeatureLevel.ACCEPTED_LOSS ? -1 : partition.leaderEpoch();
    }

    @Override
    public boolean lostRecordsSince(TopicIdPartition id, int leaderEpoch) {
        PartitionImage partition = newest.get().partition(id);
        return partition != null && partition.lossEpoch() > leaderEpoch;
    }

    private static Entry entry(TopicImage topic) {
        return topic == null
                ? null
                : new Entry(topic.id(), topic.name(), topic.partitions().size());
    }
}
