package io.lograft.sql.schema;

/** What a persistent query's rows may have after their columns. Stored plans refer to the names. */
public enum Trailing {
    TIME("LOGRAFT_TRAILING_0", Pseudocolumn.ROWTIME),
    RAW_KEY("LOGRAFT_TRAILING_1", Pseudocolumn.LOGRAFT_KEY_BYTES),
    TOMBSTONE("LOGRAFT_TRAILING_2", Pseudocolumn.LOGRAFT_TOMBSTONE);

    public final String column;
    public final Pseudocolumn source;

    Trailing(String column, Pseudocolumn source) {
        this.column = column;
        this.source = source;
    }
}
