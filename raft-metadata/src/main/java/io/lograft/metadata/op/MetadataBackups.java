package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.GroupSettings;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.proto.tier.v1.MetadataBackup;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a backup has of the metadata: nothing about brokers, and no link with its credentials. Pure. */
@NullMarked
public final class MetadataBackups {
    /** Restored records may carry schema IDs that were assigned after the backup, and those must not get a second meaning. */
    private static final int SCHEMA_IDS_SKIPPED = 1_000;

    private MetadataBackups() {}

    public static MetadataBackup of(ClusterImage image, long nowMs) {
        MetadataBackup.Builder backup =
                MetadataBackup.newBuilder().setTakenAtMs(nowMs).setGeneration(TierConfigs.generation(image));
        backup.addRecordsBuilder().getConfigBuilder().setCluster(true).addAllSet(portableSettings(image));
        image.security().records().forEach(record -> backup.addRecordsBuilder().setSecurity(record));
        image.schemas().records().forEach(record -> backup.addRecordsBuilder().setSchemas(record));
        int skippedTo = (int) Math.min(Integer.MAX_VALUE, (long) image.schemas().highestId() + SCHEMA_IDS_SKIPPED);
        if (skippedTo > image.schemas().highestId()) {
            backup.addRecordsBuilder().getSchemasBuilder().addSchemasBuilder().setId(skippedTo);
        }
        image.topics().stream()
                .filter(topic -> !InternalTopics.isInternal(topic.name()))
                .sorted(Comparator.comparing(TopicImage::name))
                .forEach(topic -> backup.addTopicsBuilder()
                        .setTopicId(RecordIds.bytes(topic.id()))
                        .setName(topic.name())
                        .setPartitions(topic.partitions().size())
                        .setReplicationFactor(topic.partition(0).replicationFactor())
                        .putAllOverrides(topic.overrides())
                        .putAllConfigs(topic.configs()));
        return backup.build();
    }

    /** Whether the backups of two images of one cluster may differ in more than their time and generation. */
    public static boolean differ(ClusterImage one, ClusterImage other) {
        return !one.schemas().equals(other.schemas())
                || !one.security().equals(other.security())
                || !portableSettings(one).equals(portableSettings(other))
                || one.topics().size() != other.topics().size()
                || one.topics().stream().anyMatch(topic -> differ(topic, other.topic(topic.id())));
    }

    private static boolean differ(TopicImage one, @Nullable TopicImage other) {
        return other == null
                || one.partitions().size() != other.partitions().size()
                || !one.configs().equals(other.configs());
    }

    private static List<Setting> portableSettings(ClusterImage image) {
        return image.clusterConfigs().entrySet().stream()
                .filter(setting -> isPortable(setting.getKey()))
                .map(setting -> Setting.newBuilder()
                        .setKey(setting.getKey())
                        .setValue(setting.getValue())
                        .build())
                .toList();
    }

    /** Whether a cluster setting suits any set of brokers. */
    static boolean isPortable(String key) {
        ConfigKey known = ClusterConfigs.CLUSTER.key(key);
        return key.startsWith(GroupSettings.PREFIX)
                || (known != null
                        && !NodeConfigs.ALL.contains(known)
                        && !key.contains("throttled")
                        && !key.endsWith("replication.factor"))
                || key.equals(NodeConfigs.OFFSETS_RETENTION.name());
    }
}
