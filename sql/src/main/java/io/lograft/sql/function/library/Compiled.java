package io.lograft.sql.function.library;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Keeps what was compiled from patterns, of which a query nearly always has a few. Thread-safe. */
final class Compiled<T> {
    private static final int ENTRIES_MAX = 256;
    private static final int PATTERN_LENGTH_MAX = 1_000;

    private final Map<String, T> entries = new ConcurrentHashMap<>();
    private final Function<String, T> compiler;

    Compiled(Function<String, T> compiler) {
        this.compiler = compiler;
    }

    T of(String pattern) {
        if (entries.size() >= ENTRIES_MAX) {
            entries.clear();
        }
        return pattern.length() > PATTERN_LENGTH_MAX
                ? compiler.apply(pattern)
                : entries.computeIfAbsent(pattern, compiler);
    }
}
