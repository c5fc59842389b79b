package io.lograft.sql.function.library;

import org.jspecify.annotations.Nullable;

/** The MASK functions. The replacements are for upper case, lower case, digits and the rest; NULL keeps that class of characters. */
public final class Masks {
    private static final String[] DEFAULTS = {"X", "x", "n", "-"};

    private Masks() {}

    @TakesNull
    public static @Nullable String mask(@Nullable String text, @Nullable String... replacements) {
        return maskKeepLeft(text, 0L, replacements);
    }

    @TakesNull
    public static @Nullable String maskLeft(
            @Nullable String text, @Nullable Long count, @Nullable String... replacements) {
        return masked(text, count, true, true, replacements);
    }

    @TakesNull
    public static @Nullable String maskRight(
            @Nullable String text, @Nullable Long count, @Nullable String... replacements) {
        return masked(text, count, false, true, replacements);
    }

    @TakesNull
    public static @Nullable String maskKeepLeft(
            @Nullable String text, @Nullable Long count, @Nullable String... replacements) {
        return masked(text, count, true, false, replacements);
    }

    @TakesNull
    public static @Nullable String maskKeepRight(
            @Nullable String text, @Nullable Long count, @Nullable String... replacements) {
        return masked(text, count, false, false, replacements);
    }

    private static @Nullable String masked(
            @Nullable String text,
            @Nullable Long count,
            boolean fromLeft,
            boolean masksCounted,
            @Nullable String[] given) {
        if (text == null || count == null || count < 0) {
            return null;
        }
        int[] characters = text.codePoints().toArray();
        for (int i = 0; i < characters.length; i++) {
            int kind = Character.isUpperCase(characters[i])
                    ? 0
                    : Character.isLowerCase(characters[i]) ? 1 : Character.isDigit(characters[i]) ? 2 : 3;
            String replacement = kind < given.length ? given[kind] : DEFAULTS[kind];
            boolean counted = (fromLeft ? i : characters.length - 1 - i) < count;
            if (counted == masksCounted && replacement != null) {
                characters[i] = replacement.codePointAt(0);
            }
        }
        return new String(characters, 0, characters.length);
    }
}
