package io.lograft.torture.release;

import java.util.Locale;

/** A group of steps that has one table on the reliability page. Sections run in this order. */
enum Section {
    CANARIES,
    SIMULATION,
    MATRIX,
    MATRIX_KAFKA,
    SECURE,
    RACKS,
    OVERLOAD,
    TRANSACTIONS,
    DRILLS,
    UPGRADES,
    OTHER,
    LONG_TESTS;

    /** The name on the command line and in the page's markers. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
