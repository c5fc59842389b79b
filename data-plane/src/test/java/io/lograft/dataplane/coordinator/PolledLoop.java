package io.lograft.dataplane.coordinator;

import io.lograft.base.Clock;
import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A loop whose timers wait for the next poll of the sockets, as Netty's do. The test controls polls and time. */
public final class PolledLoop implements EventLoop, Clock {
    private final EventLoop loop;
    private final LongSupplier nowMs;
    private final List<Runnable> timers = new ArrayList<>();

    public PolledLoop(EventLoop loop, LongSupplier nowMs) {
        this.nowMs = nowMs;
        this.loop = loop;
    }

    public void poll() {
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        timers.add(task);
        return () -> timers.remove(task);
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    @Override
    public boolean inLoop() {
        return loop.inLoop();
    }

    @Override
    public Clock clock() {
        return this;
    }

    @Override
    public long monotonicMs() {
        return nowMs.getAsLong();
    }

    @Override
    public long monotonicNs() {
        return TimeUnit.MILLISECONDS.toNanos(nowMs.getAsLong());
    }

    @Override
    public long wallMs() {
        return nowMs.getAsLong();
    }
}
