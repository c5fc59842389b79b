package io.lograft.features.tiering.backup;

import io.lograft.base.Clock;
import io.lograft.base.EventLoop;
import io.lograft.base.LoopFutures;
import io.lograft.features.tiering.partition.RemoteSettings;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Work that never overlaps itself, and that pauses between its runs. Owned by its cluster's loop. */
final class RepeatedWork {
    private static final int PAUSE_TICKS = 5;

    private final EventLoop loop;
    private final Clock clock;
    private final RemoteSettings settings;
    private boolean running;
    private boolean failedBefore;
    private long pausedUntilMs = Long.MIN_VALUE;
    private long dueMs = Long.MIN_VALUE;
    private volatile String problem = "";

    RepeatedWork(TierCluster cluster) {
        this.loop = cluster.loop();
        this.clock = loop.clock();
        this.settings = cluster.node().storage().settings();
    }

    /** Why the last run failed, if the one before it did too; otherwise empty. From any thread. */
    String problem() {
        return problem;
    }

    /** Runs it half an upload interval after the start of its last success, or earlier if it is urgent. */
    void runIfDue(BooleanSupplier urgent, Supplier<CompletableFuture<?>> work) {
        long nowMs = clock.monotonicMs();
        if (running || nowMs < pausedUntilMs || (nowMs < dueMs && !urgent.getAsBoolean())) {
            return;
        }
        running = true;
        LoopFutures.detach(
                loop,
                LoopFutures.reporting(
                                why -> {
                                    // One failure is usual while coordinators move, for example after a restart.
                                    problem = failedBefore ? why : "";
                                    failedBefore = true;
                                },
                                () -> work.get().thenRun(() -> {
                                    problem = "";
                                    failedBefore = false;
                                    dueMs = nowMs + settings.uploadIntervalMs() / 2;
                                }))
                        .thenRun(() -> {
                            running = false;
                            pausedUntilMs = clock.monotonicMs()
                                    + Math.min(PAUSE_TICKS * settings.tickMs(), settings.uploadIntervalMs() / 4);
                        }));
    }
}
