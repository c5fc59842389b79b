package io.lograft.torture.sim;

import io.lograft.base.LoopFutures;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.server.assembly.BrokerLifecycle;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The steps of a real node's stop: the broker leaves the cluster, the logs are closed, and the process ends. */
@NullMarked
final class GracefulShutdown {
    /** As long as a real node waits for a step of closing its logs that makes no progress. */
    private static final long CLOSE_MS = 2_000;

    private static final long TICK_MS = 100;

    private final SimulatedCluster cluster;
    private final SimNode node;
    private final SimLoop loop;
    private final DiskLogs logs;
    private final Runnable exit;
    private boolean left;

    GracefulShutdown(SimulatedCluster cluster, SimNode node, DiskLogs logs, Runnable exit) {
        this.cluster = cluster;
        this.node = node;
        this.loop = node.newLoop("shutdown");
        this.logs = logs;
        this.exit = exit;
    }

    void start(BrokerLifecycle lifecycle, Runnable onLeft) {
        cluster.scheduler().note(node + " shuts down");
        loop.execute(() -> {
            watch(0);
            var unused = lifecycle
                    .leave()
                    .thenRun(() -> loop.execute(() -> {
                        left = true;
                        onLeft.run();
                        step(
                                done -> LoopFutures.detach(
                                        loop, logs.allLogsClosed().thenRun(done)),
                                () -> step(logs::close, this::exit));
                    }));
        });
    }

    /** Counts ticks instead of reading the clock, so that a pause of the process does not count. */
    private void watch(long waitedMs) {
        if (left) {
            return;
        }
        if (waitedMs > BrokerLifecycle.LEAVE_MS_MAX + TICK_MS) {
            throw cluster.violated("ShutdownEnds", node + " has not left the cluster after " + waitedMs + " ms");
        }
        loop.schedule(TICK_MS, () -> watch(waitedMs + TICK_MS));
    }

    /** Continues when the work is done, or its time is up. */
    private void step(Consumer<Runnable> work, Runnable next) {
        AtomicBoolean over = new AtomicBoolean();
        Runnable once = () -> {
            if (!over.getAndSet(true)) {
                next.run();
            }
        };
        loop.schedule(CLOSE_MS, once);
        work.accept(() -> loop.execute(once));
    }

    /** A process cannot be ended from within one of its tasks. */
    private void exit() {
        int life = node.life();
        cluster.scheduler().schedule(0, "exit", () -> {
            if (node.lives(life)) {
                exit.run();
            }
        });
    }
}
