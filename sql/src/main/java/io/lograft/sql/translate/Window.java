package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.DurationContext;
import io.lograft.sql.grammar.DialectParser.WindowContext;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** A WINDOW clause as one of Flink's group windows. Unlike its window table functions, they can emit a row per record. */
final class Window {
    static final String START = "WINDOWSTART";
    static final String END = "WINDOWEND";

    private static final int OVERLAP_MAX = 10_000;

    private final String function;
    private final String arguments;
    private final Duration size;
    private final Optional<Duration> retention;

    Window(WindowContext node, Scope scope) {
        Scope.Source source = scope.first(node, "WINDOW");
        if (!source.isStream()) {
            throw new SqlError(node, "WINDOW needs a stream, but " + source.alias() + " is a table");
        }
        if (source.isWindowed()) {
            throw new SqlError(node, source.alias() + " has windows already; group by its WINDOWSTART instead");
        }
        size = positive(node.size);
        retention = node.retention.stream().map(Words::duration).findFirst();
        Duration open = node.grace().isEmpty()
                ? size
                : size.plus(Words.duration(node.grace(0).duration()));
        if (retention.filter(kept -> kept.compareTo(open) < 0).isPresent()) {
            throw new SqlError(
                    node.retention.get(0), "RETENTION must be at least the window's size plus its grace period");
        }
        String advance = "";
        if (node.advance != null) {
            Duration step = positive(node.advance);
            if (step.compareTo(size) > 0 || size.dividedBy(step) > OVERLAP_MAX) {
                throw new SqlError(
                        node.advance, "ADVANCE BY must be at most SIZE, and at least 1/" + OVERLAP_MAX + " of it");
            }
            advance = interval(step) + ", ";
        }
        function = switch (node.kind.getType()) {
            case DialectParser.TUMBLING -> "TUMBLE";
            case DialectParser.HOPPING -> "HOP";
            default -> "SESSION";
        };
        arguments = "(" + source.field(Pseudocolumn.ROWTIMESTAMP) + ", " + advance + interval(size) + ")";
    }

    private static Duration positive(DurationContext node) {
        Duration duration = Words.duration(node);
        if (duration.isZero()) {
            throw new SqlError(node, "a window's duration must be greater than 0");
        }
        return duration;
    }

    static String interval(Duration duration) {
        return String.format(
                Locale.ROOT,
                "INTERVAL '%d %02d:%02d:%02d.%03d' DAY(3) TO SECOND(3)",
                duration.toDays(),
                duration.toHoursPart(),
                duration.toMinutesPart(),
                duration.toSecondsPart(),
                duration.toMillisPart());
    }

    Optional<Duration> retention() {
        return retention;
    }

    /** See {@link Layout#windowMs}. */
    long keySizeMs() {
        return isSession() ? 0 : size.toMillis();
    }

    boolean isSession() {
        return function.equals("SESSION");
    }

    String grouping() {
        return function + arguments;
    }

    /** {@link #START} or {@link #END} in epoch milliseconds. A session ends with its last record, not after the gap as in Flink. */
    String bound(String name) {
        if (name.equalsIgnoreCase(START)) {
            return "KSQL_MILLIS(" + function + "_START" + arguments + ")";
        }
        return "(KSQL_MILLIS(" + function + "_END" + arguments + ")" + (isSession() ? " - " + size.toMillis() : "")
                + ")";
    }

    /** A tumbling window's late records are dropped by the source. */
    boolean needsWatermark() {
        return !function.equals("TUMBLE");
    }
}
