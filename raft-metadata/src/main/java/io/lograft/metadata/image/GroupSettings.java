package io.lograft.metadata.image;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The settings of single consumer groups. They are stored among the cluster's settings, under a prefix. Pure. */
@NullMarked
public final class GroupSettings {
    public static final String SESSION_TIMEOUT = "consumer.session.timeout.ms";
    public static final String HEARTBEAT_INTERVAL = "consumer.heartbeat.interval.ms";

    public static final String PREFIX = "group/";

    private static final List<String> KEYS = Stream.concat(
                    Stream.of(SESSION_TIMEOUT, HEARTBEAT_INTERVAL), QueueSettings.DEFAULTS.keySet().stream())
            .toList();

    private GroupSettings() {}

    public static OptionalInt sessionTimeoutMs(ClusterImage image, String group) {
        return number(image, group, SESSION_TIMEOUT);
    }

    public static OptionalInt heartbeatIntervalMs(ClusterImage image, String group) {
        return number(image, group, HEARTBEAT_INTERVAL);
    }

    private static OptionalInt number(ClusterImage image, String group, String key) {
        String value = image.clusterConfigs().get(prefix(group) + key);
        return value == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(value));
    }

    /** What precedes the keys of this group. */
    public static String prefix(String group) {
        return PREFIX + group + "/";
    }

    /** What is set for the group. */
    public static Map<String, String> of(ClusterImage image, String group) {
        Map<String, String> set = new TreeMap<>();
        String prefix = prefix(group);
        for (String key : KEYS) {
            String value = image.clusterConfigs().get(prefix + key);
            if (value != null) {
                set.put(key, value);
            }
        }
        return set;
    }

    /** The groups that have settings. */
    public static List<String> groups(ClusterImage image) {
        return image.clusterConfigs().keySet().stream()
                .filter(key -> key.startsWith(PREFIX))
                .map(key -> key.substring(PREFIX.length(), key.lastIndexOf('/')))
                .distinct()
                .toList();
    }
}
