package io.lograft.metadata.image;

import io.lograft.base.TopicId;
import io.lograft.proto.metadata.v1.PartitionGrowth;
import java.util.ArrayList;
import java.util.List;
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
 * @param growths when partitions were added, the oldest first
 */
public record TopicImage(
        TopicId id,
        String name,
        PartitionTable partitions,
        PSortedMap<String, String> configs,
        PSortedMap<String, String> overrides,
        List<PartitionGrowth> growths) {

    /** A topic that inherits nothing. */
    public TopicImage(
            TopicId id,
            String name,
            PartitionTable partitions,
            PSortedMap<String, String> overrides,
            List<PartitionGrowth> growths) {
        this(id, name, partitions, overrides, overrides, growths);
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
        return new TopicImage(id, name, table, configs, overrides, growths);
    }

    /** Notes that partitions are about to be added. */
    TopicImage growingAt(long timeMs) {
        List<PartitionGrowth> all = new ArrayList<>(growths);
        all.add(PartitionGrowth.newBuilder()
                .setPreviousCount(partitions.size())
                .setAtMs(timeMs)
                .build());
        return new TopicImage(id, name, partitions, configs, overrides, List.copyOf(all));
    }

    TopicImage withConfigs(PSortedMap<String, String> settings) {
        return new TopicImage(id, name, partitions, settings, growths);
    }

    /** Whether this partition of the topic waits for its data, or for an operator to accept the loss. */
    public boolean hasLostData(PartitionImage partition) {
        return LostData.awaitsOperator(configs(), partition);
    }
}
