package io.lograft.sql.translate;

import io.lograft.sql.operator.Operators;
import io.lograft.sql.schema.Trailing;
import io.lograft.sql.syntax.Sql;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.jspecify.annotations.Nullable;

/**
 * A query in Flink SQL, and how it has to be run.
 *
 * @param sql without the final LIMIT
 * @param push whether it follows the topics instead of stopping at their ends
 * @param grace how long windows and joins wait for late records; empty if it has none
 * @param windowUpdates whether a window emits a row per record instead of one at its close
 * @param sessions whether it has a session window, which Flink's batch mode lacks
 * @param operators the job options of {@link Operators}
 * @param result how its rows become records, if they are written to a topic
 */
public record Translation(
        Sql sql,
        OptionalLong limit,
        boolean push,
        Optional<Duration> grace,
        boolean windowUpdates,
        boolean sessions,
        Map<String, String> operators,
        Result result,
        List<String> notices) {
    /** Among the operators' options: whether the query has windows or joins, none of which gives a GRACE PERIOD. */
    public static final ConfigOption<Boolean> DEFAULT_GRACE =
            ConfigOptions.key("table.optimizer.default-grace").booleanType().defaultValue(false);

    /**
     * What the sink needs to know.
     *
     * @param keys the names of the key columns
     * @param trailing what the select list has beside the result's columns
     * @param windowMs see {@link Layout#windowMs}
     * @param partitioned whether PARTITION BY gives the key
     * @param retention that its window asks for
     * @param changes {@code OTHER} unless it is a table
     */
    public record Result(
            List<String> keys,
            List<Trailing> trailing,
            @Nullable Long windowMs,
            boolean partitioned,
            Optional<Duration> retention,
            TableChanges changes) {
        static final Result NONE = new Result(List.of(), List.of(), null, false, Optional.empty(), TableChanges.OTHER);
    }

    public Translation withOperators(Map<String, String> options) {
        return new Translation(sql, limit, push, grace, windowUpdates, sessions, options, result, notices);
    }

    /** A query that is Flink SQL already. */
    public static Translation verbatim(Sql sql, OptionalLong limit, boolean push) {
        return new Translation(sql, limit, push, Optional.empty(), false, false, Map.of(), Result.NONE, List.of());
    }
}
