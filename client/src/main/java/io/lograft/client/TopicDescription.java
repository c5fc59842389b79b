package io.lograft.client;

import io.lograft.base.TopicId;
import java.util.List;
import java.util.Map;

/**
 * A topic.
 *
 * @param id another one for each creation of the same name
 * @param partitions by index
 * @param configs settings that differ from their defaults
 * @param inheritedConfigs the cluster's topic defaults that {@code configs} does not override
 * @param link the cluster link that keeps it read-only; empty if none does, and in a watch
 */
public record TopicDescription(
        String name,
        TopicId id,
        List<PartitionDescription> partitions,
        Map<String, String> configs,
        Map<String, String> inheritedConfigs,
        String link) {
    private static final int DEFAULT_MIN_ISR = 2;

    public TopicDescription {
        partitions = List.copyOf(partitions);
        configs = Map.copyOf(configs);
        inheritedConfigs = Map.copyOf(inheritedConfigs);
    }

    /** A topic that no link mirrors. */
    public TopicDescription(
            String name,
            TopicId id,
            List<PartitionDescription> partitions,
            Map<String, String> configs,
            Map<String, String> inheritedConfigs) {
        this(name, id, partitions, configs, inheritedConfigs, "");
    }

    /** A topic that inherits nothing. */
    public TopicDescription(
            String name, TopicId id, List<PartitionDescription> partitions, Map<String, String> configs) {
        this(name, id, partitions, configs, Map.of());
    }

    /**
     * How many replicas of a partition must be in sync for records to be taken that all are to have: its {@code
     * min.insync.replicas}, but never more than there are replicas, those not counted that are being added.
     */
    public int minInsyncReplicas(PartitionDescription partition) {
        String set = configs.getOrDefault("min.insync.replicas", inheritedConfigs.get("min.insync.replicas"));
        int wanted = set == null ? DEFAULT_MIN_ISR : Integer.parseInt(set);
        return Math.min(
                wanted, partition.replicas().size() - partition.addingReplicas().size());
    }
}
