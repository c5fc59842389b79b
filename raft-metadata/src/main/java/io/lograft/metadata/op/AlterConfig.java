package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.GroupSettings;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Sets and removes settings, all or none. A change of {@code min.insync.replicas} is a change of every partition of the
 * topic: the ELR is worked out anew, and proposals made under the old minimum are refused by the new partition epoch.
 * (Else a leader could advance its high watermark by the old minimum on an ISR that was committed under the new one.)
 * A broker that is drained gives up its leaderships in the same entry.
 */
public final class AlterConfig {
    private AlterConfig() {}

    /** INVALID_CONFIG, NOT_ALLOWED, UNKNOWN_TOPIC, UNKNOWN_BROKER, INVALID_REQUEST, INVALID_REPLICA_ASSIGNMENT. */
    public static Decision<MetadataRecord, AlterConfigResponse> decide(
            ClusterImage image, AlterConfigRequest written, long nowMs) {
        ConfigResources resource = ConfigResources.find(image, written.getResource());
        Outcome outcome = resource.outcome().done() ? ConfigEdits.check(written, resource.table()) : resource.outcome();
        AlterConfigRequest request = outcome.done() ? ConfigEdits.resolve(written, resource) : written;
        if (outcome.done() && resource.topic() != null) {
            outcome = InternalTopics.checkSettings(resource.topic(), request);
        }
        if (outcome.done() && request.getResource().hasBroker()) {
            outcome = DefaultConfigs.checkBroker(request.getSetMap().keySet());
        }
        if (outcome.done()) {
            outcome = resource.table().check(request.getSetMap(), request.getRemoveList());
        }
        if (outcome.done() && request.getResource().hasBroker()) {
            outcome = MaintenanceChange.check(image, request.getResource().getBroker(), request.getSetMap());
        }
        if (outcome.done() && request.getResource().hasGroup() && request.getSetCount() > 0) {
            outcome = GroupConfigs.check(image, request.getResource().getGroup(), request.getSetMap());
        }
        if (outcome.done()) {
            outcome = KafkaConfigs.checkLevel(image, resource.table(), request.getSetMap());
        }
        if (outcome.done()) {
            outcome = HeapLimits.checkBatches(image, request.getSetMap());
        }
        if (outcome.done()) {
            outcome = TierConfigs.checkStore(image, request.getSetMap());
        }
        List<MetadataRecord> records = outcome.done() ? records(image, request, resource) : List.of();
        if (!records.isEmpty()) {
            ClusterImage after = image.apply(records.subList(0, 1), ClusterImage.UNCOMMITTED, image.term());
            outcome = HeapLimits.checkPools(
                    after, request.getResource(), request.getSetMap().keySet());
            outcome = outcome.done() ? TierConfigs.checkChange(image, after) : outcome;
            if (outcome.done() && resource.topic() != null) {
                outcome = IndexConfigs.checkChange(resource.topic(), after, nowMs);
            }
        }
        if (!outcome.done()) {
            return Decision.noChange(AlterConfigResponse.newBuilder()
                    .setError(Failures.error(outcome))
                    .build());
        }
        return new Decision<>(
                request.getValidateOnly() ? List.of() : records, AlterConfigResponse.getDefaultInstance());
    }

    private static List<MetadataRecord> records(
            ClusterImage image, AlterConfigRequest request, ConfigResources resource) {
        Map<String, String> after = new TreeMap<>(resource.configs());
        after.putAll(request.getSetMap());
        request.getRemoveList().forEach(after::remove);
        if (after.equals(resource.configs())) {
            return List.of();
        }
        ConfigRecord.Builder record = record(image, request.getResource());
        String prefix = request.getResource().hasGroup()
                ? GroupSettings.prefix(request.getResource().getGroup())
                : "";
        after.forEach((key, value) -> {
            if (!value.equals(resource.configs().get(key))) {
                record.addSet(Setting.newBuilder().setKey(prefix + key).setValue(value));
            }
        });
        TreeSet<String> removed = new TreeSet<>(resource.configs().keySet());
        removed.removeAll(after.keySet());
        removed.forEach(key -> record.addRemove(prefix + key));
        List<MetadataRecord> records = new ArrayList<>();
        records.add(MetadataRecord.newBuilder().setConfig(record).build());
        if (request.getResource().hasTopic() || request.getResource().hasCluster()) {
            records.addAll(partitionChanges(image, records));
        }
        if (request.getResource().hasBroker()) {
            records.addAll(
                    MaintenanceChange.leaderships(image, request.getResource().getBroker(), records.get(0)));
        }
        return records;
    }

    private static ConfigRecord.Builder record(ClusterImage image, ConfigResource resource) {
        ConfigRecord.Builder record = ConfigRecord.newBuilder();
        return switch (resource.getResourceCase()) {
            case TOPIC ->
                record.setTopicId(
                        RecordIds.bytes(image.topic(resource.getTopic()).id()));
            case BROKER -> record.setBrokerId(resource.getBroker());
            case CLUSTER, GROUP, RESOURCE_NOT_SET -> record.setCluster(true);
        };
    }

    /** What these changes of settings mean for the partitions of the topics that have or inherit them. */
    static List<MetadataRecord> partitionChanges(ClusterImage image, List<MetadataRecord> settings) {
        ClusterImage after = image.apply(settings, ClusterImage.UNCOMMITTED, image.term());
        PartitionEdits edits = new PartitionEdits();
        Brokers brokers = Brokers.of(image);
        for (TopicImage topic : image.topics()) {
            Map<String, String> configs = after.topic(topic.id()).configs();
            if (!configs.equals(topic.configs())) {
                changePartitions(topic, configs, brokers, edits);
            }
        }
        return edits.records();
    }

    private static void changePartitions(
            TopicImage topic, Map<String, String> after, Brokers brokers, PartitionEdits edits) {
        for (int index = 0; index < topic.partitions().size(); index++) {
            PartitionImage partition = topic.partitions().get(index);
            int before = TopicConfigs.minInsyncReplicas(topic.configs(), partition);
            int minIsr = TopicConfigs.minInsyncReplicas(after, partition);
            if (minIsr != before) {
                edits.add(
                        topic,
                        index,
                        PartitionTransition.of(partition, after, brokers)
                                .touched()
                                .next());
            } else if (!partition.hasLeader() && TopicConfigs.allowsUncleanElection(after)) {
                edits.add(
                        topic,
                        index,
                        PartitionTransition.of(partition, after, brokers).next());
            }
        }
    }
}
