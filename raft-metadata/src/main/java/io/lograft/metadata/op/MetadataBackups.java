package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.GroupSettings;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.proto.tier.v1.MetadataBackup;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;

/** What a backup has of the metadata: nothing about brokers, and no link with its credentials. Pure. */
@NullMarked
public final class MetadataBackups {
    private MetadataBackups() {}

    public static MetadataBackup of(ClusterImage image, long nowMs) {
        MetadataBackup.Builder backup = MetadataBackup.newBuilder().setTakenAtMs(nowMs);
        ConfigRecord.Builder settings = ConfigRecord.newBuilder().setCluster(true);
        image.clusterConfigs().forEach((key, value) -> {
            if (isPortable(key)) {
                settings.addSet(Setting.newBuilder().setKey(key).setValue(value));
            }
        });
        backup.addRecordsBuilder().setConfig(settings);
        image.security().records().forEach(record -> backup.addRecordsBuilder().setSecurity(record));
        image.schemas().records().forEach(record -> backup.addRecordsBuilder().setSchemas(record));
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
