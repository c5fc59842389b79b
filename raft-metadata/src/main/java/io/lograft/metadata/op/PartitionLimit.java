package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import org.jspecify.annotations.NullMarked;

/** The cluster's limit on the average number of replicas per broker, for monitoring. Pure. */
@NullMarked
public final class PartitionLimit {
    public static final String SETTING = ClusterConfigs.PARTITIONS_PER_BROKER;

    private PartitionLimit() {}

    /** -1 for unlimited. */
    public static int of(ClusterImage image) {
        return ClusterConfigs.partitionsPerBroker(image);
    }

    /** Whether one more partition with the default replication factor would be refused. */
    public static boolean isReached(ClusterImage image) {
        return !NewReplicas.members(image).isEmpty()
                && !NewPartitions.checkBrokers(image, "", 1, ClusterConfigs.defaultReplicationFactor(image))
                        .equals(Outcome.DONE);
    }
}
