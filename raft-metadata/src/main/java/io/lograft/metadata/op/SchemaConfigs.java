package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.ValidationLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The settings of topics and of the cluster that concern schemas. Pure. */
@NullMarked
public final class SchemaConfigs {
    public static final String BYTES_MAX = "schema.bytes.max";
    public static final Side KEY = new Side("key");
    public static final Side VALUE = new Side("value");

    private static final String STRATEGIES = "io.confluent.kafka.serializers.subject.";

    static final List<ConfigKey> TOPIC =
            Stream.of(KEY, VALUE).flatMap(Side::keys).toList();
    static final List<ConfigKey> CLUSTER = List.of(new ConfigKey(
            BYTES_MAX,
            Integer.toString(32 << 20),
            // Half of the largest snapshot that a broker accepts.
            new ConfigType.Whole(1 << 20, 128 << 20, false),
            "Maximum size of the schema registry, which every node keeps in its heap."));

    /** What names the subject of a record. */
    public enum Naming {
        TOPIC,
        RECORD,
        TOPIC_RECORD
    }

    /** The settings of keys, or of values. */
    public record Side(String name, String levelKey, String confluentKey, String namingKey) {
        Side(String name) {
            this(
                    name,
                    name + ".schema.validation",
                    "confluent." + name + ".schema.validation",
                    "confluent." + name + ".subject.name.strategy");
        }

        public ValidationLevel validation(Map<String, String> configs) {
            return name.equals("key") ? ValidationLevel.ofKeys(configs) : ValidationLevel.ofValues(configs);
        }

        public Naming naming(Map<String, String> configs) {
            return switch (configs.getOrDefault(namingKey, "")) {
                case STRATEGIES + "RecordNameStrategy" -> Naming.RECORD;
                case STRATEGIES + "TopicRecordNameStrategy" -> Naming.TOPIC_RECORD;
                default -> Naming.TOPIC;
            };
        }

        private Stream<ConfigKey> keys() {
            return Stream.of(
                    new ConfigKey(
                            levelKey,
                            "none",
                            new ConfigType.Choice(List.of("none", "id", "content")),
                            "id refuses a " + name
                                    + " whose schema is not registered under its subject; content also refuses one that does not match that schema."),
                    new ConfigKey(
                            confluentKey, "false", KafkaConfigs.SWITCH, "If true, " + levelKey + " is at least id."),
                    new ConfigKey(
                            namingKey,
                            STRATEGIES + "TopicNameStrategy",
                            new ConfigType.Choice(Stream.of("Topic", "Record", "TopicRecord")
                                    .map(strategy -> STRATEGIES + strategy + "NameStrategy")
                                    .toList()),
                            "How validation finds the subject of a " + name + "."));
        }
    }

    private SchemaConfigs() {}

    public static boolean isValidated(Map<String, String> configs) {
        return KEY.validation(configs) != ValidationLevel.NONE || VALUE.validation(configs) != ValidationLevel.NONE;
    }

    public static long bytesMax(ClusterImage image) {
        return Long.parseLong(ClusterConfigs.value(image, BYTES_MAX));
    }

    static boolean has(String name) {
        return name.equals(BYTES_MAX)
                || TOPIC.stream().anyMatch(key -> key.name().equals(name));
    }
}
