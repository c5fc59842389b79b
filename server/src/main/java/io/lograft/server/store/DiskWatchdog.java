package io.lograft.server.store;

import io.lograft.base.EventLoop;
import io.lograft.base.FatalHandler;
import io.lograft.dataplane.log.store.DiskLogs;
import org.jspecify.annotations.NullMarked;

/**
 * Halts the node when an append or sync hangs. A blocked write cannot be cancelled and holds up every partition of its
 * loop while heartbeats continue, so leadership only moves if the process ends. The disk is not marked as failed, since
 * nothing on it is known to be lost. Runs on a loop that does no I/O.
 */
@NullMarked
final class DiskWatchdog {
    private static final long CHECK_MS = 1_000;

    private final EventLoop loop;
    private final long timeoutMs;
    private final FatalHandler fatal;

    DiskWatchdog(EventLoop loop, long timeoutMs, FatalHandler fatal) {
        this.loop = loop;
        this.timeoutMs = timeoutMs;
        this.fatal = fatal;
    }

    void watch(DiskLogs disk) {
        loop.execute(() -> check(disk));
    }

    private void check(DiskLogs disk) {
        long stalledMs = disk.checkForStall() * CHECK_MS;
        if (stalledMs < timeoutMs) {
            loop.schedule(CHECK_MS, () -> check(disk));
            return;
        }
        fatal.fatal(
                "a write or sync in data directory " + disk.directory() + " has not returned for " + stalledMs
                        + " ms (disk.stall.timeout.ms=" + timeoutMs + "); check the device and the kernel log",
                null);
    }
}
