package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser.GraceContext;
import io.lograft.sql.syntax.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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
    private boolean resultWaits;

    Timing(boolean push) {
        this.push = push;
    }

    /** @param delaysResult whether rows appear only after the grace period, which then has no default */
    void waitFor(@Nullable GraceContext grace, boolean delaysResult) {
        if (grace != null) {
            declared.add(Words.duration(grace.duration()));
        }
        resultWaits |= delaysResult;
        timed = true;
    }

    Optional<Duration> grace() {
        if (!declared.isEmpty()) {
            return Optional.of(Collections.max(declared));
        }
        return timed ? Optional.of(resultWaits ? Duration.ZERO : DEFAULT_GRACE) : Optional.empty();
    }
}
