package io.lograft.sql.translate;

import io.lograft.sql.syntax.Sql;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A query in Flink SQL, and how it has to be run.
 *
 * @param sql without the final LIMIT
 * @param push whether it follows the topics instead of stopping at their ends
 * @param grace how long windows and joins wait for late records; empty if it has none
 * @param windowUpdates whether a window emits a row per record instead of one at its close
 * @param sessions whether it has a session window, which Flink's batch mode lacks
 * @param keys the names of the result's key columns, if it is written to a topic
 * @param trailing the number of columns at the end that hold the record's time and raw key
 */
public record Translation(
        Sql sql,
        OptionalLong limit,
        boolean push,
        Optional<Duration> grace,
        boolean windowUpdates,
        boolean sessions,
        List<String> keys,
        int trailing,
        List<String> notices) {
    /** A query that is Flink SQL already. */
    public static Translation verbatim(Sql sql, OptionalLong limit, boolean push) {
        return new Translation(sql, limit, push, Optional.empty(), false, false, List.of(), 0, List.of());
    }
}
