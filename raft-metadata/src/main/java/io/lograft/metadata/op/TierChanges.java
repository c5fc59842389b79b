package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.InheritedSettings;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.Reassignment;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.internal.v1.TopicRestore;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.proto.tier.v1.MetadataBackup;
import io.lograft.proto.tier.v1.TopicBackup;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Binds a cluster to its store, and restores another cluster's metadata. Refusals are thrown as {@link LograftException}. Pure. */
@NullMarked
public final class TierChanges {
    private TierChanges() {}

    public static List<MetadataRecord> records(ClusterImage image, TierChange change, Set<Integer> fullBrokers) {
        if (image.level().number() < FeatureLevel.TIERED_STORAGE) {
            LinkChanges.require(KafkaConfigs.needsLevel(image, "tiered storage", FeatureLevel.TIERED_STORAGE));
        }
        if (change.hasRaiseGeneration()) {
            return List.of(record(setting(TierConfigs.GENERATION, Long.toString(TierConfigs.generation(image) + 1))));
        }
        String store = change.getStoreId();
        boolean restoring = store.equals(image.clusterConfigs().get(TierConfigs.RESTORING));
        if (!change.hasBindStore()
                && !change.hasBeginRestore()
                && store.equals(image.clusterConfigs().get(TierConfigs.RESTORED))) {
            return List.of();
        }
        if (!restoring && !change.hasBindStore() && !change.hasBeginRestore()) {
            throw refused("no restore from this store is running; start it without a cursor");
        }
        return switch (change.getChangeCase()) {
            case BIND_STORE -> bind(image, change.getBindStore(), store);
            case BEGIN_RESTORE -> restoring ? List.of() : begin(image, store);
            case RESTORE_RECORD -> restore(image, change.getRestoreRecord());
            case RESTORE_TOPIC -> restore(image, change.getRestoreTopic(), fullBrokers);
            case END_RESTORE ->
                List.of(record(setting(TierConfigs.RESTORED, store).addRemove(TierConfigs.RESTORING)));
            case RAISE_GENERATION, CHANGE_NOT_SET ->
                throw refused("the change is of a kind that this version does not support; upgrade the controller");
        };
    }

    /** One broker with a wrong URL must not replace the store of the others. */
    private static List<MetadataRecord> bind(ClusterImage image, int broker, String store) {
        List<MetadataRecord> records =
                new ArrayList<>(List.of(record(setting(TierConfigs.STORE, store).setBrokerId(broker))));
        List<String> usable = Stream.concat(
                        Stream.of(store),
                        image.brokers().stream()
                                .filter(other -> other.id() != broker && !other.fenced())
                                .map(other -> TierConfigs.storeId(image, other.id())))
                .filter(id -> !id.isEmpty())
                .toList();
        String current = TierConfigs.storeId(image);
        if (!usable.isEmpty() && !usable.contains(current) && (current.isEmpty() || !TierConfigs.isUsed(image))) {
            records.add(record(setting(TierConfigs.STORE, usable.get(0))));
        }
        return records;
    }

    private static List<MetadataRecord> begin(ClusterImage image, String store) {
        if (TierConfigs.storeId(image).isEmpty() || store.equals(TierConfigs.storeId(image))) {
            throw refused(
                    "a restore copies the records to this cluster's own store; start its brokers with a remote.storage.url that has a new prefix");
        }
        if (store.equals(image.clusterConfigs().get(TierConfigs.RESTORED))) {
            throw refused(
                    "the restore from that store has copied everything already, and `lograft cluster health` shows whether partitions are still loading; to restore it again, start a new cluster");
        }
        List<String> topics = image.topics().stream()
                .map(TopicImage::name)
                .filter(name -> !InternalTopics.isInternal(name))
                .toList();
        if (!topics.isEmpty() || image.schemas().highestId() > 0 || TierConfigs.isRestoring(image)) {
            throw refused("the cluster is not empty: it has "
                    + (topics.isEmpty()
                            ? "schemas, or a part of another restore"
                            : topics.size() + " topics, such as '" + topics.get(0) + "'")
                    + "; restore into a new cluster, before any client connects");
        }
        return List.of(record(setting(TierConfigs.RESTORING, store)));
    }

    /** The new cluster keeps its own users and settings. */
    private static List<MetadataRecord> restore(ClusterImage image, MetadataRecord saved) {
        if (saved.hasSchemas()) {
            return List.of(saved);
        }
        if (saved.hasSecurity()) {
            SecurityRecord.Builder security = saved.getSecurity().toBuilder().clearUsers();
            saved.getSecurity().getUsersList().stream()
                    .filter(user -> !image.security().users().containsKey(user.getName()))
                    .forEach(security::addUsers);
            return List.of(MetadataRecord.newBuilder().setSecurity(security).build());
        }
        if (!saved.getConfig().hasCluster()) {
            throw refused(
                    "the backup has a record of a kind that this version cannot restore; use the release that wrote it");
        }
        List<MetadataRecord> records = new ArrayList<>(List.of(record(ConfigRecord.newBuilder()
                .setCluster(true)
                .addAllSet(saved.getConfig().getSetList().stream()
                        .filter(setting -> MetadataBackups.isPortable(setting.getKey())
                                && !image.clusterConfigs().containsKey(setting.getKey()))
                        .toList()))));
        LinkChanges.require(HeapLimits.checkBatches(
                image,
                records.get(0).getConfig().getSetList().stream()
                        .collect(Collectors.toMap(Setting::getKey, Setting::getValue))));
        records.addAll(AlterConfig.partitionChanges(image, records));
        return records;
    }

    /** Each tiered partition begins as after an unclean election, so that its leader takes the manifest's end. */
    private static List<MetadataRecord> restore(ClusterImage image, TopicRestore request, Set<Integer> fullBrokers) {
        TopicBackup saved = request.getTopic();
        TopicId id = RecordIds.topicId(saved.getTopicId());
        if (image.topic(id) != null) {
            return List.of();
        }
        CreateTopicRequest creation = CreateTopicRequest.newBuilder()
                .setName(saved.getName())
                .setPartitions(saved.getPartitions())
                .setReplicationFactor(saved.getReplicationFactor())
                .putAllConfigs(settings(image, saved))
                .build();
        List<MetadataRecord> records = new ArrayList<>(LinkChanges.recordsOf(
                CreateTopic.decide(image, new CreateTopic.Request(creation, id, fullBrokers), 0),
                CreateTopicResponse::getError));
        TopicImage topic =
                image.apply(records, ClusterImage.UNCOMMITTED, image.term()).topic(id);
        PartitionEdits edits = new PartitionEdits();
        for (int index = 0; index < Math.min(request.getLeaderEpochsCount(), saved.getPartitions()); index++) {
            PartitionImage created = topic.partition(index);
            edits.add(
                    topic,
                    index,
                    Optional.of(new PartitionImage(
                            created.replicas(),
                            List.of(created.leader()),
                            List.of(),
                            List.of(),
                            created.leader(),
                            request.getLeaderEpochs(index) + 1,
                            created.partitionEpoch() + 1,
                            created.leaderEpochIndex(),
                            true,
                            created.lossEpoch(),
                            List.of(),
                            Reassignment.NONE)));
        }
        records.addAll(edits.records());
        return records;
    }

    /** Throws what a restore of this backup would be refused with. */
    public static void validate(ClusterImage image, String store, MetadataBackup backup) {
        TierChange.Builder change = TierChange.newBuilder().setStoreId(store);
        ClusterImage begun = after(image, change.setBeginRestore(true));
        ClusterImage configured =
                backup.getRecordsCount() == 0 ? begun : after(begun, change.setRestoreRecord(backup.getRecords(0)));
        int brokers = NewReplicas.members(image).size();
        for (TopicBackup topic : backup.getTopicsList()) {
            if (topic.getReplicationFactor() > brokers) {
                throw refused("topic '" + topic.getName() + "' had " + topic.getReplicationFactor() + " replicas, and "
                        + brokers + " brokers are registered; start more, or give --max-replication-factor");
            }
            var unused = restore(
                    configured, TopicRestore.newBuilder().setTopic(topic).build(), Set.of());
        }
    }

    private static ClusterImage after(ClusterImage image, TierChange.Builder change) {
        return image.apply(records(image, change.build(), Set.of()), ClusterImage.UNCOMMITTED, image.term());
    }

    /** Another default, for example of the retention, must not change the topic. */
    private static Map<String, String> settings(ClusterImage image, TopicBackup saved) {
        Map<String, String> settings = new TreeMap<>(saved.getOverridesMap());
        Map<String, InheritedSettings.Default> defaults = InheritedSettings.of(image);
        for (ConfigKey key : TopicConfigs.TABLE.keys()) {
            String former = saved.getConfigsOrDefault(key.name(), key.defaultValue());
            InheritedSettings.Default inherited = defaults.get(key.name());
            if (!former.equals(inherited == null ? key.defaultValue() : inherited.value())) {
                settings.put(key.name(), former);
            }
        }
        // A change of the cluster's defaults can have left them so.
        TierConfigs.excessiveRetentions(saved.getConfigsMap())
                .forEach(key -> settings.put(key, Long.toString(TierConfigs.AS_TOTAL)));
        settings.keySet().removeIf(key -> key.endsWith(".throttled.replicas"));
        return settings;
    }

    private static ConfigRecord.Builder setting(String key, String value) {
        return ConfigRecord.newBuilder()
                .setCluster(true)
                .addSet(Setting.newBuilder().setKey(key).setValue(value));
    }

    private static MetadataRecord record(ConfigRecord.Builder config) {
        return MetadataRecord.newBuilder().setConfig(config).build();
    }

    private static LograftException refused(String message) {
        return new LograftException(ErrorCode.INVALID_REQUEST, message);
    }
}
