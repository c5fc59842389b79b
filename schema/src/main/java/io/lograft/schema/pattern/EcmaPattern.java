package io.lograft.schema.pattern;

import io.lograft.schema.model.Steps;

/** A parsed pattern, whose size is proportional to its text. Thread-safe. */
public final class EcmaPattern {
    private static final int SMALL_STEPS_PER_CHAR = 4;
    private static final int COUNTED_CHARS_MAX = 20_000;

    private final PatternParser.Parsed parsed;

    /** In small steps, for each position in a value. */
    private final long allowance;

    /** Throws {@code LograftException} if the pattern is invalid. */
    public EcmaPattern(String source) {
        this.parsed = PatternParser.parse(source);
        this.allowance = (long) SMALL_STEPS_PER_CHAR * Math.min(source.length(), COUNTED_CHARS_MAX);
    }

    /** Whether the pattern matches any part of the value. */
    public boolean find(String value, Steps steps) {
        steps.takeSmall(1 + value.length() / 4);
        int[] text = new int[value.codePointCount(0, value.length())];
        for (int i = 0, at = 0; i < text.length; at += Character.charCount(text[i++])) {
            text[i] = value.codePointAt(at);
        }
        return steps.withAllowance(
                allowance * (text.length + 1),
                () -> parsed.groups().isEmpty()
                        ? PositionSearch.finds(parsed.term(), text, steps)
                        : Backtracking.finds(parsed, text, steps));
    }
}
