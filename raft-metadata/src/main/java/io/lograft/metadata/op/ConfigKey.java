package io.lograft.metadata.op;

import io.lograft.base.text.Quantity;
import io.lograft.base.text.Values;
import java.util.OptionalLong;

/**
 * One setting.
 *
 * @param name its key
 * @param defaultValue in force where nothing is set
 * @param type which values it takes
 * @param description one sentence, with the unit
 */
public record ConfigKey(String name, String defaultValue, ConfigType type, String description) {
    /** The value in the plain form that every release reads, such as 604800000 for 7d; unchanged if not understood. */
    public String canonical(String value) {
        if (type instanceof ConfigType.Whole) {
            OptionalLong number = Quantity.ofSetting(name).tryParse(value);
            return number.isPresent() ? Long.toString(number.getAsLong()) : value;
        }
        if (type instanceof ConfigType.Choice choice) {
            String word = Values.strip(value).replace(", ", ",");
            return choice.values().stream()
                    .filter(word::equalsIgnoreCase)
                    .findFirst()
                    .orElse(value);
        }
        return Values.strip(value);
    }

    /** The type as Kafka names it. */
    public String typeName() {
        if (type instanceof ConfigType.Whole whole) {
            return whole.max() <= Integer.MAX_VALUE ? "int" : "long";
        }
        if (type instanceof ConfigType.Choice choice) {
            if (choice.values().contains("true")) {
                return "boolean";
            }
            return choice.values().stream().anyMatch(value -> value.contains(",")) ? "list" : "string";
        }
        return type instanceof ConfigType.Matching matching ? matching.type() : "double";
    }
}
