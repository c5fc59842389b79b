package io.lograft.metadata.image;

import io.lograft.base.TopicId;
import java.util.Map;
import org.pcollections.PSortedMap;

/**
 * One topic.
 *
 * @param id its identity
 * @param name its name, unique at any one time
 * @param partitions by index
 * @param configs the overrides, and the defaults inherited from the cluster, by key
 * @param overrides the settings of the topic itself
 */
public record TopicImage(
        TopicId id,
        String name,
        PartitionTable partitions,
        PSortedMap<String, String> configs,
        PSortedMap<String, String> overrides) {
    /** A topic that inherits nothing. */
    public TopicImage(TopicId id, String name, PartitionTable partitions, PSortedMap<String, String> overrides) {
        this(id, name, partitions, overrides, overrides);
    }

    /** The defaults of the cluster that apply to this topic. */
    public Map<String, String> inherited() {
        return configs.minusAll(overrides.keySet());
    }

    /** The partition with this index; null if the topic has none such. */
    public PartitionImage partition(int index) {
        return index >= 0 && index < partitions.size() ? partitions.get(index) : null;
    }

    TopicImage withPartitions(PartitionTable table) {
        return new TopicImage(id, name, table, configs, overrides);
    }

    TopicImage withConfigs(PSortedMap<String, String> settings) {
        return new TopicImage(id, name, partitions, settings);
    }

    /** Whether this partition of the topic waits for its data, or for an operator to accept the loss. */
    public boolean hasLostData(PartitionImage partition) {
        return LostData.awaitsOperator(configs(), partition);
    }
}
