package io.lograft.kafka.config;

import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Translates settings between Kafka's view and Lograft's. */
public final class ConfigValues {
    static final byte DYNAMIC_TOPIC = 1;
    static final byte DYNAMIC_BROKER = 2;
    static final byte DYNAMIC_CLUSTER = 3;
    static final byte STATIC_BROKER = 4;
    static final byte DEFAULT = 5;
    static final byte DYNAMIC_LOGGER = 6;
    static final byte DYNAMIC_GROUP = 8;

    /** In the order of Kafka's type codes. */
    private static final List<String> TYPES =
            List.of("", "boolean", "string", "int", "short", "long", "double", "list");

    private ConfigValues() {}

    public static @Nullable String value(ConfigEntry entry) {
        if (entry.getAbsent()) {
            return null;
        }
        return entry.getSource() == ConfigSource.CONFIG_SOURCE_DEFAULT ? defaultValue(entry) : entry.getValue();
    }

    /** Kafka producers have Kafka's default timestamp bound. */
    static String defaultValue(ConfigEntry entry) {
        return entry.getName().endsWith("message.timestamp.after.max.ms") ? "3600000" : entry.getDefaultValue();
    }

    /** MirrorMaker copies every writable setting, and Kafka would refuse {@code flush}. */
    public static boolean isReadOnly(ConfigEntry entry) {
        return entry.getReadOnly() || entry.getName().equals("flush");
    }

    public static byte source(ConfigEntry entry) {
        return switch (entry.getSource()) {
            case CONFIG_SOURCE_TOPIC -> DYNAMIC_TOPIC;
            case CONFIG_SOURCE_BROKER -> DYNAMIC_BROKER;
            case CONFIG_SOURCE_CLUSTER -> DYNAMIC_CLUSTER;
            case CONFIG_SOURCE_GROUP -> DYNAMIC_GROUP;
            case CONFIG_SOURCE_RUN_TIME -> DYNAMIC_LOGGER;
            case CONFIG_SOURCE_COMMAND_LINE, CONFIG_SOURCE_ENVIRONMENT, CONFIG_SOURCE_FILE -> STATIC_BROKER;
            default -> DEFAULT;
        };
    }

    static byte type(ConfigEntry entry) {
        return (byte) Math.max(0, TYPES.indexOf(entry.getType()));
    }
}
