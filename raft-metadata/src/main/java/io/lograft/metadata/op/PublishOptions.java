package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.InheritedSettings;
import io.lograft.proto.internal.v1.PublishOptionsRequest;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stores the cluster settings of a broker's option file, and what its heap allows. A value from the files takes effect when all
 * registered brokers have published it, so that one node with a wrong file cannot shorten the retention of the cluster.
 */
@NullMarked
public final class PublishOptions {
    /** The topic settings by which records can be lost. */
    private static final Set<String> DELETING = Set.of(
            TopicConfigs.RETENTION_MS,
            TopicConfigs.RETENTION_BYTES,
            TopicConfigs.CLEANUP_POLICY,
            TopicConfigs.UNCLEAN_ELECTION);

    private static final Set<String> OF_TIERING = Set.of(TierConfigs.DEFAULT_ENABLE, DefaultConfigs.CLEANUP_POLICY);

    private static final int HEAP_LIMITS_MAX = 16;

    private PublishOptions() {}

    /** UNKNOWN_BROKER, STALE_BROKER_EPOCH, UNSUPPORTED_VERSION, INVALID_REQUEST. */
    public static Decision<MetadataRecord, Outcome> decide(
            ClusterImage image, BrokerRequest broker, PublishOptionsRequest request) {
        Outcome registered = BrokerChecks.registered(image, broker.brokerId(), broker.brokerEpoch());
        if (!registered.done()) {
            return Decision.noChange(registered);
        }
        if (image.level().number() < FeatureLevel.KAFKA_SETTINGS) {
            return Decision.noChange(KafkaConfigs.needsLevel(image, "publishing options", FeatureLevel.KAFKA_SETTINGS));
        }
        if (request.getHeapLimitsCount() > HEAP_LIMITS_MAX) {
            return Decision.noChange(
                    Outcome.of(ErrorCode.INVALID_REQUEST, request.getHeapLimitsCount() + " heap limits are too many"));
        }
        return new Decision<>(records(image, broker.brokerId(), request), Outcome.DONE);
    }

    /** Empty if the metadata already reflects the request. */
    public static List<MetadataRecord> records(ClusterImage image, int broker, PublishOptionsRequest request) {
        ConfigRecord.Builder own = ConfigRecord.newBuilder().setBrokerId(broker);
        ConfigRecord.Builder agreed = ConfigRecord.newBuilder().setCluster(true);
        new TreeMap<>(request.getHeapLimitsMap())
                .forEach((key, bytes) ->
                        change(own, image.brokerConfigs(broker), HeapLimits.PREFIX + key, bytes.toString()));
        Map<String, String> file = new TreeMap<>();
        for (ConfigKey setting : DefaultConfigs.ofFiles()) {
            String key = InheritedSettings.FILE_PREFIX + setting.name();
            String value = request.getSettingsMap().get(setting.name());
            if (value != null && setting.type().problem(value) == null && isUnderstood(image, setting, value)) {
                file.put(key, value);
            }
            change(own, image.brokerConfigs(broker), key, file.get(key));
        }
        for (ConfigKey setting : DefaultConfigs.ofFiles()) {
            String name = setting.name();
            String wanted = InheritedSettings.fileValue(file, name);
            if (!Objects.equals(wanted, InheritedSettings.fileValue(image.clusterConfigs(), name))
                    && image.brokers().stream()
                            .filter(other -> other.id() != broker && hasPublished(image, other))
                            .allMatch(other -> Objects.equals(
                                    wanted, InheritedSettings.fileValue(image.brokerConfigs(other.id()), name)))) {
                change(
                        agreed,
                        image.clusterConfigs(),
                        InheritedSettings.FILE_PREFIX + name,
                        file.get(InheritedSettings.FILE_PREFIX + name));
            }
        }
        if (request.getUpgraded()) {
            keepRetention(image, request, agreed);
        }
        keepTiering(image, agreed);
        List<MetadataRecord> records = new ArrayList<>();
        for (ConfigRecord.Builder record : List.of(own, agreed)) {
            if (record.getSetCount() + record.getRemoveCount() > 0) {
                records.add(MetadataRecord.newBuilder().setConfig(record).build());
            }
        }
        records.addAll(AlterConfig.partitionChanges(image, records));
        return records;
    }

    /** No limit for queues is the default, so it loses nothing by being left out while an older node would misread it. */
    private static boolean isUnderstood(ClusterImage image, ConfigKey setting, String value) {
        return QueueConfigs.levelOf(setting.name(), value)
                <= Math.max(FeatureLevel.QUEUES, image.level().number());
    }

    /** Leaves out the values that would be refused as cluster settings. */
    private static void keepTiering(ClusterImage image, ConfigRecord.Builder agreed) {
        if (agreed.getSetCount() + agreed.getRemoveCount() == 0) {
            return;
        }
        ClusterImage after = image.apply(
                List.of(MetadataRecord.newBuilder().setConfig(agreed).build()), ClusterImage.UNCOMMITTED, image.term());
        if (!TierConfigs.checkChange(image, after).done()) {
            ConfigRecord all = agreed.build();
            Predicate<String> allowed = key -> !OF_TIERING.contains(key.replace(InheritedSettings.FILE_PREFIX, ""));
            agreed.clearSet()
                    .addAllSet(all.getSetList().stream()
                            .filter(setting -> allowed.test(setting.getKey()))
                            .toList());
            agreed.clearRemove()
                    .addAllRemove(all.getRemoveList().stream().filter(allowed).toList());
        }
    }

    /** The files had no effect until the upgrade, which must not delete records. A cluster setting overrides them until it is removed. */
    private static void keepRetention(ClusterImage image, PublishOptionsRequest request, ConfigRecord.Builder cluster) {
        Map<String, InheritedSettings.Default> inForce = InheritedSettings.of(image);
        InheritedSettings.SYNONYMS.stream()
                .filter(synonym -> request.containsSettings(synonym.brokerKey()))
                .map(InheritedSettings.Synonym::topicKey)
                .filter(key -> DELETING.contains(key) && !inForce.containsKey(key))
                .distinct()
                .forEach(key -> change(
                        cluster,
                        image.clusterConfigs(),
                        InheritedSettings.brokerKey(key),
                        TopicConfigs.TABLE.key(key).defaultValue()));
    }

    /** Whether removing this cluster setting would bring a value from the files into force that can lose records. */
    static boolean guardsRecords(Map<String, String> clusterConfigs, String name) {
        return DELETING.stream()
                        .anyMatch(key -> InheritedSettings.brokerKey(key).equals(name))
                && InheritedSettings.fileValue(clusterConfigs, name) != null;
    }

    private static void change(
            ConfigRecord.Builder record, Map<String, String> before, String key, @Nullable String value) {
        if (value == null && before.containsKey(key)) {
            record.addRemove(key);
        } else if (value != null && !value.equals(before.get(key))) {
            record.addSet(Setting.newBuilder().setKey(key).setValue(value));
        }
    }

    /** A broker that was lost before the upgrade never will. */
    private static boolean hasPublished(ClusterImage image, BrokerImage broker) {
        return image.brokerConfigs(broker.id()).containsKey(HeapLimits.PREFIX + HeapLimits.BATCH_BYTES);
    }

    /** Why the options that this broker has published are not in force, one sentence each. */
    public static List<String> withoutEffect(ClusterImage image, int broker) {
        Map<String, String> own = image.brokerConfigs(broker);
        List<String> reasons = new ArrayList<>();
        for (ConfigKey setting : DefaultConfigs.ofFiles()) {
            String name = setting.name();
            String key = InheritedSettings.FILE_PREFIX + name;
            String overriding = overriding(image, name);
            if (!Objects.equals(
                    InheritedSettings.fileValue(own, name),
                    InheritedSettings.fileValue(image.clusterConfigs(), name))) {
                if (own.containsKey(key) || image.clusterConfigs().containsKey(key)) {
                    reasons.add("The brokers' options differ in " + name
                            + ", so the previous value stays until all registered brokers have the same"
                            + (OF_TIERING.contains(name) && TierConfigs.isUsed(image)
                                    ? ", and no tiered topic would be disabled or compacted by it"
                                    : "")
                            + "; see: lograft config describe --cluster");
                }
            } else if (own.containsKey(key) && overriding != null) {
                reasons.add("The cluster setting " + overriding + " overrides the option " + name + "=" + own.get(key)
                        + "; to apply the option, run: lograft config delete --cluster " + overriding);
            }
        }
        return reasons;
    }

    private static @Nullable String overriding(ClusterImage image, String option) {
        for (InheritedSettings.Synonym synonym : InheritedSettings.SYNONYMS) {
            if (synonym.brokerKey().equals(option)) {
                InheritedSettings.Default inForce = InheritedSettings.of(image).get(synonym.topicKey());
                return inForce == null || inForce.fromFile() ? null : inForce.brokerKey();
            }
        }
        return image.clusterConfigs().containsKey(option) ? option : null;
    }
}
