package io.lograft.cli.output;

import org.jspecify.annotations.NullMarked;

/** Sums of which some parts may be unknown. */
@NullMarked
public final class Counts {
    private Counts() {}

    /** For a table's cell: the number if it is {@code complete}, and otherwise a text that cannot be taken for it. */
    public static Object shown(long known, boolean complete) {
        if (complete) {
            return known;
        }
        return known == 0 ? "unknown" : ">=" + known;
    }
}
