package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;

/**
 * The cluster's settings that are read outside of operations.
 *
 * @param returnsLeaderships whether preferred leaders get their partitions back
 * @param movesReplicas whether replicas move until all brokers have equally many
 * @param balanceIntervalMs how often balance is looked at, and how long a broker that comes back gets nothing
 * @param throttledRate bytes a second that a broker sends to replicas which are not in sync; -1 is unlimited
 */
public record ClusterSettings(
        boolean returnsLeaderships, boolean movesReplicas, long balanceIntervalMs, long throttledRate) {
    private static final long MS_PER_SECOND = 1_000;

    /** Those in force. */
    public static ClusterSettings of(ClusterImage image) {
        return new ClusterSettings(
                Boolean.parseBoolean(ClusterConfigs.value(image, ClusterConfigs.LEADER_REBALANCE)),
                Boolean.parseBoolean(ClusterConfigs.value(image, ClusterConfigs.REPLICA_REBALANCE)),
                MS_PER_SECOND * Long.parseLong(ClusterConfigs.value(image, ClusterConfigs.LEADER_CHECK_INTERVAL)),
                Long.parseLong(ClusterConfigs.value(image, ClusterConfigs.THROTTLED_RATE)));
    }

    /** The broker's own throttle, else the cluster's. */
    public static long throttledRateOf(ClusterImage image, int broker) {
        String own = image.brokerConfigs(broker).get(ClusterConfigs.THROTTLED_RATE);
        return own != null ? Long.parseLong(own) : of(image).throttledRate();
    }
}
