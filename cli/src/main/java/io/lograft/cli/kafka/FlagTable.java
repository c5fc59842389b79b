package io.lograft.cli.kafka;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;

/** Which options a tool takes. Filled in one place, read afterwards. */
public final class FlagTable {
    private static final int NAME_WIDTH = 44;

    private final String purpose;
    private final Map<String, Flag> flags = new LinkedHashMap<>();
    private final Map<String, String> otherNames = new LinkedHashMap<>();

    /** @param purpose one sentence for {@code --help} */
    public FlagTable(String purpose) {
        this.purpose = purpose;
        flag("help", "Show this help and exit.");
        flag("version", "Print the version and exit.");
    }

    /**
     * An option.
     *
     * @param parameter what its value is; empty if it takes none
     * @param absent the value if only the name is given; null if one must be given
     */
    record Flag(String name, String parameter, String absent, String meaning) {}

    /** An option without value. */
    public FlagTable flag(String name, String meaning) {
        return add(new Flag(name, "", null, meaning));
    }

    /** An option with a value. */
    public FlagTable value(String name, String parameter, String meaning) {
        return add(new Flag(name, parameter, null, meaning));
    }

    /** An option whose value may be left out. */
    public FlagTable optional(String name, String parameter, String absent, String meaning) {
        return add(new Flag(name, parameter, absent, meaning));
    }

    /** Another name for an option: what it was called in an older or newer Kafka. */
    public FlagTable also(String otherName, String name) {
        otherNames.put(otherName, name);
        return this;
    }

    private FlagTable add(Flag flag) {
        flags.put(flag.name(), flag);
        return this;
    }

    Flag find(String word) {
        String name = word.startsWith("--") ? word.substring(2) : "";
        Flag flag = flags.get(otherNames.getOrDefault(name, name));
        if (flag == null) {
            throw new IllegalArgumentException(word + " is not a recognized option");
        }
        return flag;
    }

    /** All options with their meaning. */
    public void print(PrintStream out) {
        out.println(purpose);
        for (Flag flag : flags.values()) {
            String name = "--" + flag.name();
            otherNames.forEach((other, of) -> {
                if (of.equals(flag.name())) {
                    out.printf("%-" + NAME_WIDTH + "s the same as %s%n", "--" + other, name);
                }
            });
            String parameter = flag.absent() == null ? flag.parameter() : "[" + flag.parameter() + "]";
            out.printf("%-" + NAME_WIDTH + "s %s%n", (name + " " + parameter).strip(), flag.meaning());
        }
    }
}
