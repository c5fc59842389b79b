package io.lograft.cli.output;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Reports records that stay unacknowledged for long, also where no terminal shows progress. Used by one thread. */
@NullMarked
public final class BacklogNotices {
    private static final long INTERVAL_MS = 10_000;

    private final Consumer<String> out;
    private final LongSupplier nowMs;
    private long awaited;
    private long sinceMs;

    public BacklogNotices(Consumer<String> out, LongSupplier nowMs) {
        this.out = out;
        this.nowMs = nowMs;
    }

    /** Prints a line if what was sent an interval ago is still not acknowledged. */
    public void update(long acknowledged, long sent) {
        if (acknowledged >= awaited) {
            awaited = sent;
            sinceMs = nowMs.getAsLong();
        } else if (nowMs.getAsLong() - sinceMs >= INTERVAL_MS) {
            sinceMs = nowMs.getAsLong();
            out.accept("waiting for the cluster: " + acknowledged + " of " + sent + " records sent are acknowledged");
        }
    }
}
