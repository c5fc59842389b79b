package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;

/**
 * The cluster's settings that are read outside of operations.
 *
 * @param returnsLeaderships whether preferred leaders get their partitions back
 * @param movesReplicas whether replicas move until all brokers have equally many
 * @param balanceIntervalMs how often balance is looked at, and how long a broker that comes back gets nothing
 */
public record ClusterSettings(boolean returnsLeaderships, boolean movesReplicas, long balanceIntervalMs) {
    private static final long MS_PER_SECOND = 1_000;

    /** Those in force. */
    public static ClusterSettings of(ClusterImage image) {
        return new ClusterSettings(
                Boolean.parseBoolean(ClusterConfigs.value(image, ClusterConfigs.LEADER_REBALANCE)),
                Boolean.parseBoolean(ClusterConfigs.value(image, ClusterConfigs.REPLICA_REBALANCE)),
                MS_PER_SECOND * Long.parseLong(ClusterConfigs.value(image, ClusterConfigs.LEADER_CHECK_INTERVAL)));
    }
}
