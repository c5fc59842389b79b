package io.lograft.broker.request;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import org.jspecify.annotations.Nullable;

/** The pause of one connection or stream that is over its quota. Owned by its loop. */
public final class QuotaPause implements Throttler {
    private final EventLoop loop;
    private final Runnable onEnd;
    private @Nullable Timer timer;
    private long endMs;

    /** {@code onEnd} runs when a pause is over. The owner checks {@link #isActive} before it takes the next request. */
    public QuotaPause(EventLoop loop, Runnable onEnd) {
        this.loop = loop;
        this.onEnd = onEnd;
    }

    @Override
    public void pause(long delayMs) {
        if (delayMs <= remainingMs()) {
            return;
        }

        cancel();
        endMs = loop.clock().monotonicMs() + delayMs;
        timer = loop.schedule(delayMs, () -> {
            timer = null;
            onEnd.run();
        });
    }

    public boolean isActive() {
        return timer != null;
    }

    public int remainingMs() {
        return isActive() ? (int) Math.max(0, endMs - loop.clock().monotonicMs()) : 0;
    }

    public void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
