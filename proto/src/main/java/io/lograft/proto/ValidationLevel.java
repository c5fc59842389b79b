package io.lograft.proto;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** What a broker checks in a topic's keys or values against the schema registry. */
@NullMarked
public enum ValidationLevel {
    NONE,
    ID,
    CONTENT;

    /** {@code configs} are the topic's settings, with the inherited ones. */
    public static ValidationLevel ofKeys(Map<String, String> configs) {
        return of(configs, "key.schema.validation", "confluent.key.schema.validation");
    }

    /** As {@link #ofKeys}. */
    public static ValidationLevel ofValues(Map<String, String> configs) {
        return of(configs, "value.schema.validation", "confluent.value.schema.validation");
    }

    private static ValidationLevel of(Map<String, String> configs, String levelKey, String confluentKey) {
        return switch (configs.getOrDefault(levelKey, "none")) {
            case "content" -> CONTENT;
            case "id" -> ID;
            default -> Boolean.parseBoolean(configs.get(confluentKey)) ? ID : NONE;
        };
    }
}
