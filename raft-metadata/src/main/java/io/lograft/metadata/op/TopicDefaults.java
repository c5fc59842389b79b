package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The defaults for topics that Kafka clients create.
 *
 * @param replicationFactor -1 lets the controller choose
 */
@NullMarked
public record TopicDefaults(boolean autoCreate, int partitions, int replicationFactor) {
    public static final TopicDefaults STANDARD = new TopicDefaults(true, 1, -1);

    /** Cluster settings override a node's options. */
    public TopicDefaults overriddenBy(ClusterImage image) {
        Map<String, String> set = image.clusterConfigs();
        return new TopicDefaults(
                Boolean.parseBoolean(set.getOrDefault(ClusterConfigs.AUTO_CREATE_TOPICS, Boolean.toString(autoCreate))),
                Integer.parseInt(set.getOrDefault(ClusterConfigs.NUM_PARTITIONS, Integer.toString(partitions))),
                Integer.parseInt(set.getOrDefault(
                        ClusterConfigs.DEFAULT_REPLICATION_FACTOR, Integer.toString(replicationFactor))));
    }
}
