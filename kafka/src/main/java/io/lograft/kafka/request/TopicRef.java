package io.lograft.kafka.request;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.InternalTopics;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A topic as a request names it: by ID if {@code byId}, else by name. */
public record TopicRef(String name, Uuid id, boolean byId) {
    public static TopicRef named(String name) {
        return new TopicRef(name, Uuid.ZERO_UUID, false);
    }

    public static Uuid uuid(TopicId id) {
        return new Uuid(id.mostSignificantBits(), id.leastSignificantBits());
    }

    public static TopicId topicId(Uuid id) {
        return new TopicId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    public static boolean isInternal(String name) {
        return InternalTopics.isInternal(name);
    }

    public @Nullable TopicImage find(ClusterImage image) {
        return byId ? image.topic(topicId(id)) : image.topic(name);
    }

    /** Null if the topic or the partition does not exist; {@link #missing} is the error then. */
    public @Nullable Partition find(ClusterImage image, int index) {
        TopicImage topic = find(image);
        return topic == null || index < 0 || index >= topic.partitions().size()
                ? null
                : new Partition(topic, new TopicIdPartition(topic.id(), index));
    }

    /** Only a caller with the right learns that the name or partition does not exist. */
    public Errors missing(KafkaRequest request, RequestKind kind) {
        if (isDenied(request, kind)) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        return byId && find(request.image()) == null ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** As in Kafka, an ID that no topic has is not denied. */
    public boolean isDenied(KafkaRequest request, RequestKind kind) {
        if (!byId) {
            return Access.deniesTopic(request, kind, name);
        }
        TopicImage topic = find(request.image());
        return topic != null && Access.deniesTopic(request, kind, topic.name());
    }

    /** A partition that exists. */
    public record Partition(TopicImage topic, TopicIdPartition id) {
        /** The data plane demands a leader epoch. If the client sent none (-1), it is the metadata's. */
        public int leaderEpoch(int sent) {
            return sent == -1 ? topic.partition(id.partition()).leaderEpoch() : sent;
        }
    }
}
