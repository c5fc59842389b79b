package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser.GraceContext;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;

/** Collects what a query's windows and joins require of its job, which has one watermark delay for all of them. */
final class Timing {
    /** ksqlDB's default. It delays no result, but only the removal of state. */
    private static final Duration DEFAULT_GRACE = Duration.ofHours(24);

    final boolean push;

    boolean windows;
    boolean sessions;

    private final List<Duration> declared = new ArrayList<>();
    private boolean timed;
    private final boolean needsGrace;
    /** A window or join whose rows appear only after the grace period. */
    private @Nullable ParserRuleContext waiting;

    /** @param needsGrace whether a result that waits for the grace period must name one, instead of dropping every record that is out of order */
    Timing(boolean push, boolean needsGrace) {
        this.push = push;
        this.needsGrace = needsGrace;
    }

    /** @param delaysResult whether rows appear only after the grace period, which then has no default */
    void waitFor(ParserRuleContext node, @Nullable GraceContext grace, boolean delaysResult) {
        if (grace != null) {
            declared.add(Words.duration(grace.duration()));
        }
        waiting = delaysResult ? node : waiting;
        timed = true;
    }

    boolean hasDefaultGrace() {
        return timed && declared.isEmpty();
    }

    Optional<Duration> grace() {
        if (!declared.isEmpty()) {
            return Optional.of(Collections.max(declared));
        }
        if (waiting != null && push && needsGrace) {
            throw new SqlError(
                    waiting,
                    "this result waits for records that are out of order, and ignores later ones, so it needs a grace period; add one such as GRACE PERIOD 1 MINUTE");
        }
        return timed ? Optional.of(waiting != null ? Duration.ZERO : DEFAULT_GRACE) : Optional.empty();
    }
}
