package io.lograft.cli.kafka;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/** Names as Kafka's tools take them: regular expressions (RE2) for whole names, separated by commas. */
public final class NamePattern {
    private final Pattern pattern;

    /** @throws IllegalArgumentException for what is no expression */
    public NamePattern(String list) {
        try {
            this.pattern = Pattern.compile(list.strip().replaceAll("\\s*,\\s*", "|"));
        } catch (PatternSyntaxException malformed) {
            throw new IllegalArgumentException(
                    "'" + list + "' is not a list of names or regular expressions: " + malformed.getMessage(),
                    malformed);
        }
    }

    /** Whether the whole name is meant. */
    public boolean matches(String name) {
        return pattern.matches(name);
    }
}
