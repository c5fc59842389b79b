package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.InheritedSettings;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigResource.ResourceCase;
import io.lograft.proto.v1.ConfigSource;
import io.lograft.proto.v1.DescribeConfigRequest;
import io.lograft.proto.v1.DescribeConfigResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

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
        List<ConfigEntry> entries = switch (request.getResource().getResourceCase()) {
            case TOPIC ->
                ofTopic(
                        image,
                        resource.configs(),
                        resource.topic().inherited(),
                        resource.topic().partition(0).replicationFactor());
            case BROKER -> ofBroker(image, resource.configs());
            case CLUSTER -> ofCluster(image);
            default -> ofGroup(image, request.getResource().getGroup(), resource.configs());
        };
        for (ConfigEntry entry : entries) {
            ConfigKey key = Objects.requireNonNullElseGet(
                    resource.table().key(entry.getName()), () -> ClusterConfigs.CLUSTER.key(entry.getName()));
            if (request.getIncludeWithoutEffect() || entry.getIsSet() || !KafkaConfigs.isWithoutEffect(key)) {
                response.addEntries(entry);
            }
        }
        return response.build();
    }

    /** All settings of a topic with these overrides, which inherits these values from the image's defaults. */
    public static List<ConfigEntry> ofTopic(
            ClusterImage image, Map<String, String> overrides, Map<String, String> inherited, int replicationFactor) {
        Map<String, InheritedSettings.Default> defaults = InheritedSettings.of(image);
        List<ConfigEntry> entries = new ArrayList<>();
        for (ConfigKey key : TopicConfigs.TABLE.keys()) {
            ConfigEntry.Builder entry = entry(key, overrides, ResourceCase.TOPIC, replicationFactor);
            if (inherited.containsKey(key.name())) {
                InheritedSettings.Default origin = defaults.get(key.name());
                inherit(entry, inherited.get(key.name()), origin != null && origin.fromFile());
            }
            entries.add(entry.build());
        }
        return entries;
    }

    private static List<ConfigEntry> ofGroup(ClusterImage image, String group, Map<String, String> own) {
        Map<String, String> inForce = QueueSettings.inForce(image, group);
        List<ConfigEntry> entries = new ArrayList<>();
        for (ConfigKey key : GroupConfigs.TABLE.keys()) {
            ConfigEntry.Builder entry = entry(key, own, ResourceCase.GROUP, 0);
            if (!entry.getIsSet() && inForce.containsKey(key.name())) {
                inherit(
                        entry,
                        inForce.get(key.name()),
                        !image.clusterConfigs().containsKey(QueueSettings.CLUSTER_PREFIX + key.name()));
            }
            entries.add(entry.build());
        }
        return entries;
    }

    private static List<ConfigEntry> ofCluster(ClusterImage image) {
        Map<String, ConfigEntry.Builder> entries = new TreeMap<>();
        for (ConfigKey key : ClusterConfigs.CLUSTER.keys()) {
            ConfigEntry.Builder entry = entry(
                    key,
                    image.clusterConfigs(),
                    ResourceCase.CLUSTER,
                    Math.max(1, image.brokers().size()));
            String ofFiles = image.clusterConfigs().get(InheritedSettings.FILE_PREFIX + key.name());
            entries.put(key.name(), entry.getIsSet() || ofFiles == null ? entry : inherit(entry, ofFiles, true));
        }
        // A default that was set in hours also shows in milliseconds.
        Map<String, InheritedSettings.Default> defaults = InheritedSettings.of(image);
        for (InheritedSettings.Synonym synonym : InheritedSettings.SYNONYMS) {
            InheritedSettings.Default inForce = defaults.get(synonym.topicKey());
            if (inForce != null && synonym.factor() == 1 && !inForce.brokerKey().equals(synonym.brokerKey())) {
                inherit(entries.get(synonym.brokerKey()), inForce.value(), inForce.fromFile());
            }
        }
        return entries.values().stream().map(ConfigEntry.Builder::build).toList();
    }

    /** Its own settings over those of the cluster. */
    private static List<ConfigEntry> ofBroker(ClusterImage image, Map<String, String> own) {
        Map<String, ConfigEntry> entries = new TreeMap<>();
        ofCluster(image)
                .forEach(entry -> entries.put(
                        entry.getName(), entry.toBuilder().setIsSet(false).build()));
        for (ConfigKey key : ClusterConfigs.BROKER.keys()) {
            if (own.containsKey(key.name()) || !entries.containsKey(key.name())) {
                entries.put(key.name(), entry(key, own, ResourceCase.BROKER, 0).build());
            }
        }
        return List.copyOf(entries.values());
    }

    private static ConfigEntry.Builder inherit(ConfigEntry.Builder entry, String value, boolean fromFile) {
        return entry.setValue(value)
                .setSource(fromFile ? ConfigSource.CONFIG_SOURCE_FILE : ConfigSource.CONFIG_SOURCE_CLUSTER);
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
