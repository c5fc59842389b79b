package io.lograft.sql.translate;

/** The changes that a persistent query writes to its table. */
public enum TableChanges {
    /** Each of a stream's records replaces a row, at its own time. Only such a table can be joined as of a time. */
    UPSERTS,
    /** An aggregation of streams updates rows at the time of their latest record, and deletes none. */
    TOTALS,
    /** A selection from one table passes on each update and deletion with its time. */
    SELECTION,
    /** Any other result. Its rows may be deleted, and its records may have the time of writing. */
    OTHER;

    public boolean keepsEveryRow() {
        return this == UPSERTS || this == TOTALS;
    }
}
