package io.lograft.schema.pattern;

import io.lograft.schema.model.Steps;

/** A parsed pattern, whose size is proportional to its text. Thread-safe. */
public final class EcmaPattern {
    private final PatternParser.Parsed parsed;

    /** Throws {@code LograftException} if the pattern is invalid. */
    public EcmaPattern(String source) {
        this.parsed = PatternParser.parse(source);
    }

    /** Whether the pattern matches any part of the value. */
    public boolean find(String value, Steps steps) {
        steps.takeSmall(1 + value.length() / 4);
        int[] text = new int[value.codePointCount(0, value.length())];
        for (int i = 0, at = 0; i < text.length; at += Character.charCount(text[i++])) {
            text[i] = value.codePointAt(at);
        }
        return parsed.groups().isEmpty()
                ? PositionSearch.finds(parsed.term(), text, steps)
                : Backtracking.finds(parsed, text, steps);
    }
}
