package io.lograft.server.bridge;

import io.lograft.base.TopicId;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.TopicImage;
import java.util.Collection;

/** The topics of an image as consumer groups see them: a view, nothing is copied. */
record ImageTopics(ClusterImage image) implements TopicCatalog {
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

    private static Entry entry(TopicImage topic) {
        return topic == null
                ? null
                : new Entry(topic.id(), topic.name(), topic.partitions().size());
    }
}
