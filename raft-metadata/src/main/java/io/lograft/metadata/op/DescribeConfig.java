package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigResource.ResourceCase;
import io.lograft.proto.v1.ConfigSource;
import io.lograft.proto.v1.DescribeConfigRequest;
import io.lograft.proto.v1.DescribeConfigResponse;
import java.util.List;
import java.util.Map;

/**
 * Lists the settings of a topic, a broker or the cluster, with defaults and sources. Any node answers it from its own image;
 * what a broker was started with is known to itself alone.
 */
public final class DescribeConfig {
    private DescribeConfig() {}

    /** UNKNOWN_TOPIC, UNKNOWN_BROKER, INVALID_REQUEST. */
    public static DescribeConfigResponse describe(ClusterImage image, DescribeConfigRequest request) {
        ConfigResources resource = ConfigResources.find(image, request.getResource());
        DescribeConfigResponse.Builder response = DescribeConfigResponse.newBuilder();
        if (!resource.outcome().done()) {
            return response.setError(Failures.error(resource.outcome())).build();
        }
        ResourceCase owner = request.getResource().getResourceCase();
        int factor =
                resource.topic() == null ? 0 : resource.topic().partition(0).replicationFactor();
        for (ConfigKey key : resource.table().keys()) {
            ConfigEntry.Builder entry = entry(key, resource.configs(), owner, factor);
            String ofCluster =
                    owner == ResourceCase.BROKER ? image.clusterConfigs().get(key.name()) : null;
            if (!entry.getIsSet() && ofCluster != null) {
                entry.setValue(ofCluster).setSource(ConfigSource.CONFIG_SOURCE_CLUSTER);
            }
            if (request.getIncludeWithoutEffect() || entry.getIsSet() || !KafkaConfigs.isWithoutEffect(key)) {
                response.addEntries(entry);
            }
        }
        return response.build();
    }

    /** All settings of a topic with these overrides. */
    public static List<ConfigEntry> ofTopic(Map<String, String> configs, int replicationFactor) {
        return TopicConfigs.TABLE.keys().stream()
                .map(key -> entry(key, configs, ResourceCase.TOPIC, replicationFactor)
                        .build())
                .toList();
    }

    private static ConfigEntry.Builder entry(
            ConfigKey key, Map<String, String> configs, ResourceCase owner, int replicationFactor) {
        String set = configs.get(key.name());
        String byDefault = key.name().equals(TopicConfigs.MIN_INSYNC_REPLICAS)
                ? Integer.toString(Math.min(TopicConfigs.minInsyncReplicas(Map.of()), replicationFactor))
                : key.defaultValue();
        return ConfigEntry.newBuilder()
                .setName(key.name())
                .setType(key.typeName())
                .setDefaultValue(byDefault)
                .setDescription(key.description())
                .setIsSet(set != null)
                .setValue(set != null ? set : byDefault)
                .setSource(set != null ? source(owner) : ConfigSource.CONFIG_SOURCE_DEFAULT);
    }

    private static ConfigSource source(ResourceCase owner) {
        return switch (owner) {
            case TOPIC -> ConfigSource.CONFIG_SOURCE_TOPIC;
            case BROKER -> ConfigSource.CONFIG_SOURCE_BROKER;
            case GROUP -> ConfigSource.CONFIG_SOURCE_GROUP;
            default -> ConfigSource.CONFIG_SOURCE_CLUSTER;
        };
    }
}
