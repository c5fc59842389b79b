package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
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
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stores the cluster settings of a broker's option file, and what its heap allows. A value from the files takes effect when all
 * registered brokers have published it, so that one node with a wrong file cannot shorten the retention of the cluster.
 */
@NullMarked
public final class PublishOptions {
    /** The topic settings by which records are deleted. */
    private static final Set<String> DELETING =
            Set.of(TopicConfigs.RETENTION_MS, TopicConfigs.RETENTION_BYTES, TopicConfigs.CLEANUP_POLICY);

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
        for (ConfigKey setting : DefaultConfigs.ofFiles()) {
            String key = InheritedSettings.FILE_PREFIX + setting.name();
            String written = request.getSettingsMap().get(setting.name());
            String value = written == null || setting.type().problem(written) != null ? null : written;
            change(own, image.brokerConfigs(broker), key, value);
            if (image.brokers().stream()
                    .allMatch(other -> other.id() == broker
                            || Objects.equals(
                                    value, image.brokerConfigs(other.id()).get(key)))) {
                change(agreed, image.clusterConfigs(), key, value);
            }
        }
        if (request.getUpgraded()) {
            keepRetention(image, request, agreed);
        }
        List<MetadataRecord> records = new ArrayList<>();
        for (ConfigRecord.Builder record : List.of(own, agreed)) {
            if (record.getSetCount() + record.getRemoveCount() > 0) {
                records.add(MetadataRecord.newBuilder().setConfig(record).build());
            }
        }
        records.addAll(AlterConfig.partitionChanges(image, records));
        return records;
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
                        "log." + key,
                        TopicConfigs.TABLE.key(key).defaultValue()));
    }

    private static void change(
            ConfigRecord.Builder record, Map<String, String> before, String key, @Nullable String value) {
        if (value == null && before.containsKey(key)) {
            record.addRemove(key);
        } else if (value != null && !value.equals(before.get(key))) {
            record.addSet(Setting.newBuilder().setKey(key).setValue(value));
        }
    }

    /** Why these published settings of a broker are not in force, one sentence each. Empty while another broker has yet to publish. */
    public static List<String> withoutEffect(ClusterImage image, Map<String, String> settings) {
        if (image.brokers().stream()
                .anyMatch(broker ->
                        !image.brokerConfigs(broker.id()).containsKey(HeapLimits.PREFIX + HeapLimits.BATCH_BYTES))) {
            return List.of();
        }
        List<String> reasons = new ArrayList<>();
        for (ConfigKey setting : DefaultConfigs.ofFiles()) {
            String name = setting.name();
            String agreed = image.clusterConfigs().get(InheritedSettings.FILE_PREFIX + name);
            String overriding = overriding(image, name);
            if (!Objects.equals(settings.get(name), agreed)) {
                reasons.add("The brokers' options differ in " + name + ", so it stays at "
                        + (agreed == null ? "its default" : agreed) + " until all have the same value.");
            } else if (agreed != null && overriding != null) {
                reasons.add("The cluster setting " + overriding + " overrides the option " + name + "=" + agreed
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
