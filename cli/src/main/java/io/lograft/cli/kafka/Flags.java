package io.lograft.cli.kafka;

import io.lograft.base.text.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The options that one of Kafka's tools was given: {@code --name}, {@code --name value} or {@code --name=value}. */
public final class Flags {
    private static final String PREFIX = "--";

    private final Map<String, List<String>> given = new LinkedHashMap<>();

    private Flags() {}

    /** @throws IllegalArgumentException for an option that the tool does not have, or a value that is missing */
    public static Flags parse(FlagTable table, List<String> arguments) {
        Flags flags = new Flags();
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            int equals = word.indexOf('=');
            FlagTable.Flag flag = table.find(equals < 0 ? word : word.substring(0, equals));
            List<String> values = flags.given.computeIfAbsent(flag.name(), name -> new ArrayList<>());
            if (flag.parameter().isEmpty()) {
                refuse(equals >= 0, word + ": " + PREFIX + flag.name() + " takes no value");
            } else if (equals >= 0) {
                values.add(word.substring(equals + 1));
            } else if (i + 1 < arguments.size() && !arguments.get(i + 1).startsWith(PREFIX)) {
                values.add(arguments.get(++i));
            } else {
                refuse(flag.absent() == null, word + " needs a value: " + word + " " + flag.parameter());
                values.add(flag.absent());
            }
        }
        return flags;
    }

    private static void refuse(boolean wrong, String message) {
        if (wrong) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Whether the option was given. */
    public boolean has(String name) {
        return given.containsKey(name);
    }

    /** Whether both options were given, and this one first. */
    boolean isBefore(String name, String other) {
        List<String> order = List.copyOf(given.keySet());
        return has(name) && order.indexOf(name) < order.indexOf(other);
    }

    /** The last value, or null without the option. */
    public String get(String name) {
        List<String> values = all(name);
        return values.isEmpty() ? null : values.get(values.size() - 1);
    }

    /** Every value, in order; none without the option. */
    public List<String> all(String name) {
        return given.getOrDefault(name, List.of());
    }

    /** The value of an option that the tool cannot do without. */
    public String need(String name) {
        refuse(!has(name), "Missing required argument \"[" + name + "]\"");
        return get(name);
    }

    /** A whole number of at least this; null without the option. */
    public Long number(String name, long min) {
        String text = get(name);
        if (text == null) {
            return null;
        }
        Quantity quantity = name.endsWith("-ms") ? Quantity.MILLIS : Quantity.COUNT;
        long number = quantity.tryParse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        PREFIX + name + " must be a whole number" + quantity.examples() + ", got '" + text + "'"));
        refuse(number < min, PREFIX + name + " must be " + min + " or more, got " + text);
        return number;
    }

    /** As {@link #number}, for an int; what stands for "not given" comes from the caller. */
    public int count(String name, int min, int absent) {
        Long number = number(name, min);
        refuse(number != null && number > Integer.MAX_VALUE, PREFIX + name + " is too large: " + number);
        return number == null ? absent : number.intValue();
    }

    /** The one of these that was given. */
    public String action(String... names) {
        List<String> found = new ArrayList<>();
        for (String name : names) {
            if (has(name)) {
                found.add(name);
            }
        }
        refuse(
                found.size() != 1,
                "Command must include exactly one action: " + PREFIX + String.join(", " + PREFIX, names)
                        + (found.isEmpty() ? "" : "; got " + PREFIX + String.join(" and " + PREFIX, found)));
        return found.get(0);
    }
}
