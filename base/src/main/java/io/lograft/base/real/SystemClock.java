package io.lograft.base.real;

import io.lograft.base.Clock;

/** The machine's clocks. All instances in a process share the origin of the monotonic one, so times may pass between threads. */
public final class SystemClock implements Clock {
    private static final long NANOS_PER_MS = 1_000_000;

    private static final long ORIGIN_NS = System.nanoTime();

    @Override
    public long monotonicMs() {
        return monotonicNs() / NANOS_PER_MS;
    }

    @Override
    public long monotonicNs() {
        return System.nanoTime() - ORIGIN_NS;
    }

    @Override
    public long wallMs() {
        return System.currentTimeMillis();
    }
}
