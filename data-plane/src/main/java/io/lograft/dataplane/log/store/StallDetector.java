package io.lograft.dataplane.log.store;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Notices disk calls that do not return. It counts checks instead of reading a clock, so a suspended process does not
 * look like a hung disk. Thread-safe; one thread calls {@link #check}.
 */
@NullMarked
final class StallDetector {
    private final Set<Call> running = ConcurrentHashMap.newKeySet();

    /** A call in progress. */
    static final class Call {
        private long checks;
    }

    Call begin() {
        Call call = new Call();
        running.add(call);
        return call;
    }

    void end(Call call) {
        running.remove(call);
    }

    /** Returns how many earlier checks have seen the oldest call that is still running. */
    long check() {
        long oldest = 0;
        for (Call call : running) {
            oldest = Math.max(oldest, call.checks++);
        }
        return oldest;
    }
}
