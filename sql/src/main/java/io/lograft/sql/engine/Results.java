package io.lograft.sql.engine;

import java.io.IOException;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** Where a statement's output goes. Writing blocks while the client does not read, and fails when it has gone. */
public interface Results {
    /** Starts a result; {@code query} is its ID for TERMINATE, if it has one. */
    void columns(@Nullable String query, boolean push, RowType type) throws IOException;

    /** A row, as a JSON object with the columns' names. */
    void row(byte[] json, boolean deleted) throws IOException;

    void message(String text) throws IOException;

    void warning(String text) throws IOException;

    /** Sends what is buffered, or else a heartbeat. Call it at least once a second while waiting. */
    void flush() throws IOException;

    /** Disconnects a client on which a write is blocked. May be called from any thread. */
    default void abortIfStalled() {}
}
