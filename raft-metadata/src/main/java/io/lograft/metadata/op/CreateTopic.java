package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.InheritedSettings;
import io.lograft.metadata.image.RecordIds;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.proto.metadata.v1.TopicRecord;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.ReplicaAssignment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Creates a topic with all its partitions, in one entry. */
public final class CreateTopic {
    private CreateTopic() {}

    /**
     * @param body as the client sent it
     * @param newId 128 fresh random bits
     * @param fullBrokers brokers whose disks take no records
     */
    public record Request(CreateTopicRequest body, TopicId newId, Set<Integer> fullBrokers) {
        public Request(CreateTopicRequest body, TopicId newId) {
            this(body, newId, Set.of());
        }
    }

    /** INVALID_TOPIC, TOPIC_EXISTS, INVALID_PARTITIONS, INVALID_REPLICATION_FACTOR, NOT_ENOUGH_REPLICAS, INVALID_CONFIG. */
    public static Decision<MetadataRecord, CreateTopicResponse> decide(
            ClusterImage image, Request request, long nowMs) {
        CreateTopicRequest body = request.body();
        long partitions = body.getPartitions() == 0
                ? ClusterConfigs.defaultPartitions(image)
                : Integer.toUnsignedLong(body.getPartitions());

        long factor = body.getReplicationFactor() == 0
                ? ClusterConfigs.defaultReplicationFactor(image)
                : Integer.toUnsignedLong(body.getReplicationFactor());
        if (body.getAssignmentsCount() > 0) {
            partitions = body.getAssignmentsCount();
            factor = body.getAssignments(0).getReplicasCount();
        }
        Outcome refused = check(image, request, partitions, factor);
        if (!refused.done()) {
            return Decision.noChange(CreateTopicResponse.newBuilder()
                    .setError(Failures.error(refused))
                    .build());
        }
        List<MetadataRecord> records = new ArrayList<>(begin(request.newId(), body));
        records.add(
                body.getAssignmentsCount() > 0
                        ? ReplicaAssignments.record(image, request.newId(), 0, body.getAssignmentsList())
                        : NewPartitions.place(
                                image,
                                request.newId(),
                                withInherited(image, TopicConfigs.TABLE.canonical(body.getConfigsMap())),
                                0,
                                (int) partitions,
                                (int) factor,
                                request.fullBrokers()));
        ClusterImage after = image.apply(records, ClusterImage.UNCOMMITTED, image.term());
        CreateTopicResponse reply = CreateTopicResponse.newBuilder()
                .setTopic(TopicDescription.topic(after.topic(request.newId())))
                .build();
        return body.getValidateOnly() ? Decision.noChange(reply) : new Decision<>(records, reply);
    }

    /** A topic with its settings, as yet without partitions. */
    static List<MetadataRecord> begin(TopicId id, CreateTopicRequest body) {
        MetadataRecord topic = MetadataRecord.newBuilder()
                .setTopic(
                        TopicRecord.newBuilder().setTopicId(RecordIds.bytes(id)).setName(body.getName()))
                .build();
        return body.getConfigsCount() == 0
                ? List.of(topic)
                : List.of(topic, settings(id, TopicConfigs.TABLE.canonical(body.getConfigsMap())));
    }

    private static Outcome check(ClusterImage image, Request request, long partitions, long factor) {
        String name = request.body().getName();
        Outcome named = TopicNames.check(name);
        if (named.done()) {
            named = InternalTopics.checkName(name);
        }
        if (!named.done()) {
            return named;
        }
        if (name.startsWith("__") && image.level().number() < FeatureLevel.KAFKA_PROTOCOL) {
            return Outcome.of(
                    ErrorCode.INVALID_TOPIC,
                    "the topic name '" + name
                            + "' is reserved: older nodes hide names that begin with __; choose another, or run `lograft feature upgrade`");
        }
        if (image.topic(name) != null) {
            return Outcome.of(
                    ErrorCode.TOPIC_EXISTS,
                    "topic '" + name + "' exists, with id " + image.topic(name).id()
                            + "; choose another name, or delete it first");
        }
        if (image.topic(request.newId()) != null) {
            return Outcome.of(ErrorCode.UNKNOWN, "the random topic id " + request.newId() + " is taken; retry");
        }
        List<ReplicaAssignment> assignments = request.body().getAssignmentsList();
        if (!assignments.isEmpty()
                && (request.body().getPartitions() != 0 || request.body().getReplicationFactor() != 0)) {
            return Outcome.of(
                    ErrorCode.INVALID_REQUEST,
                    "replica assignments cannot be combined with a partition count or replication factor; give one or the other");
        }
        Map<String, String> configs =
                TopicConfigs.TABLE.canonical(request.body().getConfigsMap());
        Outcome valid = TopicConfigs.TABLE.check(configs, List.of());
        if (!valid.done()) {
            return valid;
        }
        Outcome numbers = !assignments.isEmpty()
                ? ReplicaAssignments.check(image, name, assignments, 0, partitions, factor)
                : NewPartitions.check(image, name, withInherited(image, configs), partitions, 0, factor);
        Outcome known = numbers.done() ? KafkaConfigs.checkLevel(image, TopicConfigs.TABLE, configs) : numbers;
        Outcome fits = known.done() ? HeapLimits.checkBatches(image, configs) : known;
        Outcome stored = fits.done() ? TierConfigs.checkStore(image, configs) : fits;
        return stored.done() ? TierConfigs.checkRetentions(configs, withInherited(image, configs)) : stored;
    }

    private static Map<String, String> withInherited(ClusterImage image, Map<String, String> own) {
        Map<String, String> all = new HashMap<>(own);
        InheritedSettings.of(image).forEach((key, inherited) -> all.putIfAbsent(key, inherited.value()));
        return all;
    }

    private static MetadataRecord settings(TopicId topic, Map<String, String> configs) {
        ConfigRecord.Builder record = ConfigRecord.newBuilder().setTopicId(RecordIds.bytes(topic));
        new TreeMap<>(configs)
                .forEach((key, value) ->
                        record.addSet(Setting.newBuilder().setKey(key).setValue(value)));
        return MetadataRecord.newBuilder().setConfig(record).build();
    }
}
