package io.lograft.dataplane.log.disk;

import io.lograft.base.EventLoop;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps work in the background to a rate, however small its steps are, and counts what it read and wrote. Owned by the
 * background loop; {@link #bytes} is for everybody.
 */
public final class Pace {
    private static final long NS_PER_MS = 1_000_000;
    private static final long NS_PER_SECOND = 1_000 * NS_PER_MS;

    private final EventLoop loop;
    private long bytesPerSecond;
    private final AtomicLong bytes = new AtomicLong();

    /** When all that was done so far is within the rate. */
    private long dueNs = Long.MIN_VALUE;

    public Pace(EventLoop loop, long bytesPerSecond) {
        this.loop = loop;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Another rate from the next step on. */
    public void limitTo(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /** Goes on with the next step once this one, of so many bytes, and all before it are within the rate. */
    public void after(long stepBytes, Runnable next) {
        bytes.addAndGet(stepBytes);
        long nowNs = loop.clock().monotonicNs();
        dueNs = Math.max(dueNs, nowNs) + stepBytes * NS_PER_SECOND / bytesPerSecond;
        loop.schedule((dueNs - nowNs) / NS_PER_MS, next);
    }

    /** What was read and written since the start. From any thread. */
    public long bytes() {
        return bytes.get();
    }
}
