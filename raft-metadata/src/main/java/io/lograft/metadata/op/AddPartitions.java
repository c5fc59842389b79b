package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.AddPartitionsResponse;
import java.util.List;
import java.util.Set;

/** Adds partitions to a topic, with the replication factor of its first one. */
public final class AddPartitions {
    private AddPartitions() {}

    /** UNKNOWN_TOPIC, NOT_ALLOWED, INVALID_PARTITIONS, INVALID_REPLICATION_FACTOR, NOT_ENOUGH_REPLICAS. */
    public static Decision<MetadataRecord, AddPartitionsResponse> decide(
            ClusterImage image, AddPartitionsRequest request, long nowMs) {
        return decide(image, request, Set.of(), nowMs);
    }

    /** As above, avoiding brokers whose disks take no records. */
    public static Decision<MetadataRecord, AddPartitionsResponse> decide(
            ClusterImage image, AddPartitionsRequest request, Set<Integer> fullBrokers, long nowMs) {
        TopicImage topic = image.topic(request.getName());
        Outcome keys =
                topic == null || request.getPartitions() <= topic.partitions().size()
                        ? Outcome.DONE
                        : IndexConfigs.checkGrowth(topic);
        return keys.done() ? grow(image, request, fullBrokers, nowMs) : refused(keys);
    }

    /** As above, also for a topic with a key index. A time of 0 is not recorded. */
    static Decision<MetadataRecord, AddPartitionsResponse> grow(
            ClusterImage image, AddPartitionsRequest request, Set<Integer> fullBrokers, long nowMs) {
        TopicImage topic = image.topic(request.getName());
        if (topic == null) {
            return refused(TopicNames.unknown(request.getName()));
        }
        Outcome allowed = InternalTopics.checkChange(topic.name());
        if (!allowed.done()) {
            return refused(allowed);
        }
        int existing = topic.partitions().size();
        long wanted = Integer.toUnsignedLong(request.getPartitions());
        if (wanted <= existing) {
            return refused(Outcome.of(
                    ErrorCode.INVALID_PARTITIONS,
                    "topic '" + topic.name() + "' has " + existing + " partitions and cannot be changed to " + wanted
                            + ": partitions are never removed; request a higher partition count"));
        }
        int factor = topic.partitions().get(0).targetReplicas().size();
        boolean assigned = request.getAssignmentsCount() > 0;
        Outcome numbers = assigned
                ? ReplicaAssignments.check(image, topic.name(), request.getAssignmentsList(), existing, wanted, factor)
                : NewPartitions.check(image, topic.name(), topic.configs(), wanted, existing, factor);
        if (!numbers.done()) {
            return refused(numbers);
        }
        MetadataRecord.Builder record = (assigned
                        ? ReplicaAssignments.record(image, topic.id(), existing, request.getAssignmentsList())
                        : NewPartitions.place(
                                image,
                                topic.id(),
                                topic.configs(),
                                existing,
                                (int) wanted - existing,
                                factor,
                                fullBrokers))
                .toBuilder();
        if (image.level().number() >= FeatureLevel.CHECKED_APPENDS) {
            record.getPartitionsBuilder().setAddedAtMs(nowMs);
        }
        List<MetadataRecord> records = List.of(record.build());
        ClusterImage after = image.apply(records, ClusterImage.UNCOMMITTED, image.term());
        Outcome stores = TierConfigs.checkNewReplicas(
                image,
                topic,
                after.topic(topic.id()).partitions().stream()
                        .skip(existing)
                        .flatMap(partition -> partition.replicas().stream()));
        if (!stores.done()) {
            return refused(stores);
        }
        AddPartitionsResponse reply = AddPartitionsResponse.newBuilder()
                .setTopic(TopicDescription.topic(after.topic(topic.id())))
                .build();
        return request.getValidateOnly() ? Decision.noChange(reply) : new Decision<>(records, reply);
    }

    private static Decision<MetadataRecord, AddPartitionsResponse> refused(Outcome outcome) {
        return Decision.noChange(AddPartitionsResponse.newBuilder()
                .setError(Failures.error(outcome))
                .build());
    }
}
