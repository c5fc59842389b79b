package io.lograft.dataplane.group.image;

import org.jspecify.annotations.NullMarked;

/** Estimates the heap use of strings on a JVM with compact strings and compressed references. Pure. */
@NullMarked
final class HeapBytes {
    private static final int STRING_OVERHEAD = 44;
    private static final char LATIN_1_MAX = 0xFF;

    private HeapBytes() {}

    /** Zero for the empty string, which is shared. */
    static long of(String text) {
        if (text.isEmpty()) {
            return 0;
        }
        boolean wide = text.chars().anyMatch(character -> character > LATIN_1_MAX);
        return STRING_OVERHEAD + (wide ? 2L : 1L) * text.length();
    }
}
