package io.lograft.connect.migrate;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.jspecify.annotations.Nullable;

/** Decides which settings a copy needs. The two clusters have different defaults, so effective values are compared. Pure. */
final class TopicSettings {
    static final String BATCH_BYTES = "max.message.bytes";

    private static final String POLICY = "cleanup.policy";
    private static final String BEFORE = "message.timestamp.before.max.ms";
    private static final String AFTER = "message.timestamp.after.max.ms";
    private static final String UNLIMITED = Long.toString(Long.MAX_VALUE);
    private static final String TIERED = "remote.storage.enable";
    private static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";

    /** A tiered topic cannot become compacted. These settings also tell a later run to enable tiering together with compaction. */
    static final Map<String, String> TIERING_DEFERRED = Map.of(TIERED, "false", DELETE_ON_DISABLE, "true");

    /** These describe Kafka's brokers and storage rather than the data. */
    private static final Pattern NOT_COPIED =
            Pattern.compile(".*\\.throttled\\.replicas|remote\\..*|local\\.retention\\..*");

    private TopicSettings() {}

    /** What to set so that the copy behaves like the original. {@code given} are the user's values. */
    static Map<String, String> atSwitch(Config original, Config copy, Map<String, String> given) {
        Map<String, String> settings = new TreeMap<>();
        for (ConfigEntry current : copy.entries()) {
            String key = current.name();
            ConfigEntry wanted = original.get(key);
            if (wanted == null
                    || wanted.value() == null
                    || current.isReadOnly()
                    || NOT_COPIED.matcher(key).matches()) {
                continue;
            }
            // A broker's minimum ISR depends on the size of its cluster.
            if (wanted.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG
                    || (!key.equals("min.insync.replicas") && !wanted.value().equals(current.value()))) {
                settings.put(key, wanted.value());
            }
        }
        // Always set: Kafka's producers get a bound of one hour from a topic that has none of its own.
        settings.put(AFTER, timestampBound(original, AFTER));
        settings.put(BEFORE, timestampBound(original, BEFORE));
        if (becomesCompacted(original, copy, given) && has(copy, TIERING_DEFERRED)) {
            settings.putAll(Map.of(TIERED, "true", DELETE_ON_DISABLE, "false"));
        }
        settings.putAll(given);
        return settings;
    }

    /** Whether the copy must leave tiered storage before it can get its final settings. */
    static boolean isTieredTooEarly(Config original, Config copy, Map<String, String> given) {
        return becomesCompacted(original, copy, given) && Boolean.parseBoolean(value(copy, TIERED));
    }

    private static boolean becomesCompacted(Config original, Config copy, Map<String, String> given) {
        return policy(original, given).contains("compact")
                && !policy(copy, Map.of()).contains("compact");
    }

    private static String policy(Config config, Map<String, String> given) {
        return given.getOrDefault(POLICY, Objects.requireNonNullElse(value(config, POLICY), "delete"));
    }

    private static boolean has(Config config, Map<String, String> settings) {
        return settings.entrySet().stream()
                .allMatch(setting -> setting.getValue().equals(value(config, setting.getKey())));
    }

    /** Before Kafka 3.6 one setting bounded both directions, and until 4.0 it applied if the newer one was not set. */
    private static String timestampBound(Config original, String key) {
        String own = value(original, key);
        String both = value(original, "message.timestamp.difference.max.ms");
        return own != null && !own.equals(UNLIMITED) ? own : Objects.requireNonNullElse(both, UNLIMITED);
    }

    private static @Nullable String value(Config config, String key) {
        ConfigEntry entry = config.get(key);
        return entry == null ? null : entry.value();
    }

    /** The settings under which every record is copied unchanged. The original may hold records that its present ones would refuse. */
    static Map<String, String> whileCopying(
            Config original, Config copy, Map<String, String> given, int batchBytesMax) {
        Map<String, String> settings = atSwitch(original, copy, given);
        settings.putAll(relaxations(original, given));
        settings.put(BATCH_BYTES, Integer.toString(batchBytesMax));
        if (isTieredTooEarly(original, copy, given)) {
            // Unlike a compacted copy, it may have records only in the store.
            settings.remove(TIERED);
        } else if (policy(original, given).contains("compact")
                && (Boolean.parseBoolean(settings.get(TIERED)) || Boolean.parseBoolean(value(copy, TIERED)))) {
            settings.putAll(TIERING_DEFERRED);
        }
        return settings;
    }

    /** Whether the copy still has the settings of {@link #whileCopying}, and its final ones differ. */
    static boolean isRelaxed(Config original, Config copy, Map<String, String> given, int batchBytesMax) {
        Map<String, String> last = atSwitch(original, copy, given);
        return has(copy, relaxations(original, given))
                && whileCopying(original, copy, given, batchBytesMax).entrySet().stream()
                        .anyMatch(relaxed -> relaxed.getValue().equals(value(copy, relaxed.getKey()))
                                && !relaxed.getValue().equals(last.getOrDefault(relaxed.getKey(), relaxed.getValue())));
    }

    private static Map<String, String> relaxations(Config original, Map<String, String> given) {
        Map<String, String> settings =
                new TreeMap<>(Map.of("message.timestamp.type", "CreateTime", BEFORE, UNLIMITED, AFTER, UNLIMITED));
        // Old records may name schemas that have been deleted, or that have not been imported yet.
        Stream.of("confluent.key.schema.validation", "confluent.value.schema.validation")
                .filter(key -> "true".equals(value(original, key)))
                .forEach(key -> settings.put(key, "false"));
        String policy = policy(original, given);
        // Compaction refuses records without a key. Without it the copy outgrows the original, and a size limit would
        // delete live keys.
        if (policy.contains("compact")) {
            settings.putAll(Map.of(POLICY, "delete", "retention.bytes", "-1"));
            if (!policy.contains("delete")) {
                settings.put("retention.ms", "-1");
            }
        }
        return settings;
    }
}
