package io.lograft.server;

import io.lograft.base.EventLoop;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells a data loop that is blocked, for example by a hung write, from one that is only busy. Heartbeats do not pass through the
 * data loops, so without this a node that serves nothing would keep its leaderships. Checked by one thread.
 */
@NullMarked
final class BlockedLoops {
    static final long CHECK_INTERVAL_MS = 200;

    /** A loop is blocked if a task has waited for this many checks while the loop used no CPU time. */
    private static final int IDLE_CHECKS = 2;

    /** It is also blocked if a task has waited for this many checks, whatever the loop does. */
    private static final int BUSY_CHECKS = 150;

    private final List<Probe> probes;
    private final ToLongFunction<Thread> cpuTime;

    /** {@code cpuTime} returns -1 where it is not known. */
    BlockedLoops(List<? extends EventLoop> loops, ToLongFunction<Thread> cpuTime) {
        this.probes = loops.stream().map(Probe::new).toList();
        this.cpuTime = cpuTime;
    }

    static BlockedLoops of(List<? extends EventLoop> loops) {
        return new BlockedLoops(loops, BlockedLoops::cpuTimeNs);
    }

    @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId().
    private static long cpuTimeNs(Thread thread) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return threads.isThreadCpuTimeSupported() ? threads.getThreadCpuTime(thread.getId()) : -1;
    }

    /** Whether any loop is blocked. Time is counted in calls, so that a pause of the whole process does not count. */
    boolean check() {
        boolean blocked = false;
        for (Probe probe : probes) {
            blocked |= probe.check();
        }
        return blocked;
    }

    private final class Probe {
        private final EventLoop loop;
        private volatile @Nullable Thread thread;
        private volatile boolean pending;
        private long lastCpuTime;
        private long waited;
        private long idle;

        Probe(EventLoop loop) {
            this.loop = loop;
        }

        boolean check() {
            if (!pending) {
                pending = true;
                waited = 0;
                loop.execute(() -> {
                    thread = Thread.currentThread();
                    pending = false;
                });
                return false;
            }
            Thread known = thread;
            long now = known == null ? -1 : cpuTime.applyAsLong(known);
            idle = waited > 0 && now >= 0 && now == lastCpuTime ? idle + 1 : 0;
            lastCpuTime = now;
            return ++waited >= BUSY_CHECKS || idle >= IDLE_CHECKS;
        }
    }
}
