package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.proto.v1.AlterConfigRequest;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reduces appending, subtracting and replacing to values that are set or removed. Pure. */
@NullMarked
final class ConfigEdits {
    /** Kafka lacks these or cannot change them at run time, so tools written for it must not undo them. */
    private static final Set<String> KEPT_BY_REPLACE = Stream.concat(
                    Stream.of(TopicConfigs.FLUSH, ClusterConfigs.CORDONED, ClusterConfigs.MAINTENANCE),
                    ClusterConfigs.CLUSTER.keys().stream()
                            .filter(key -> !KafkaConfigs.BROKER.contains(key)
                                    && !DefaultConfigs.isTopicDefault(key.name())
                                    && !key.name().equals(ClusterConfigs.THROTTLED_RATE))
                            .map(ConfigKey::name))
            .collect(Collectors.toUnmodifiableSet());

    private ConfigEdits() {}

    static Outcome check(AlterConfigRequest request, ConfigTable table) {
        for (String name : listNames(request)) {
            ConfigKey key = table.key(name);
            if (key == null) {
                return table.check(Map.of(), List.of(name));
            }
            if (!key.typeName().equals("list")) {
                return Outcome.of(ErrorCode.INVALID_CONFIG, name + " is not a list; set its value instead");
            }
        }
        return Outcome.DONE;
    }

    /** The equivalent of a checked request, with canonical values. */
    static AlterConfigRequest resolve(AlterConfigRequest request, ConfigResources resource) {
        Map<String, String> set = new TreeMap<>(request.getSetMap());
        for (String name : listNames(request)) {
            String current = (resource.topic() == null
                            ? resource.configs()
                            : resource.topic().configs())
                    .getOrDefault(name, resource.table().key(name).defaultValue());
            Set<String> items = items(set.getOrDefault(name, current) + "," + request.getAppendOrDefault(name, ""));
            items.removeAll(items(request.getSubtractOrDefault(name, "")));
            set.put(name, String.join(",", items));
        }
        AlterConfigRequest.Builder resolved =
                request.toBuilder().putAllSet(resource.table().canonical(set));
        if (request.getReplace()) {
            resource.table().keys().stream()
                    .map(ConfigKey::name)
                    .filter(name -> !set.containsKey(name) && !KEPT_BY_REPLACE.contains(name))
                    .filter(name -> !PublishOptions.guardsRecords(resource.configs(), name))
                    .forEach(resolved::addRemove);
        }
        return resolved.build();
    }

    private static Set<String> listNames(AlterConfigRequest request) {
        Set<String> names = new TreeSet<>(request.getAppendMap().keySet());
        names.addAll(request.getSubtractMap().keySet());
        return names;
    }

    private static Set<String> items(String list) {
        return Arrays.stream(list.split(",", Short.MAX_VALUE))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
