package io.lograft.gateway;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.proto.v1.SubscribeGroup;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The wait for a subscriber to finish its records of revoked partitions, which lasts while it makes progress. Owned by its loop. */
@NullMarked
final class Handover {
    static final int TIMEOUT_MIN_MS = 1_000;
    static final int TIMEOUT_DEFAULT_MS = 60_000;

    /** The longest rebalance timeout that a coordinator allows. It removes a member that takes longer. */
    static final int TOTAL_MAX_MS = 3_600_000;

    private final EventLoop loop;
    private final int timeoutMs;
    private final Runnable onTimeout;
    private @Nullable Timer timer;

    Handover(EventLoop loop, SubscribeGroup group, Runnable onTimeout) {
        this.loop = loop;
        this.timeoutMs = group.getHandoverTimeoutMs() == 0 ? TIMEOUT_DEFAULT_MS : group.getHandoverTimeoutMs();
        this.onTimeout = onTimeout;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    /** True until {@link #end}, also after the timeout. */
    boolean isRunning() {
        return timer != null;
    }

    /** Starts the wait, or starts it again. */
    void await() {
        end();
        timer = loop.schedule(timeoutMs, onTimeout);
    }

    void end() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
