package io.lograft.server.console;

import io.lograft.base.Clock;
import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.base.real.LoopThread;
import io.lograft.base.real.SystemClock;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The console's thread. Unlike on the node's other loops, a task that fails is only logged: a page must not stop a broker. */
final class ConsoleLoop implements EventLoop {
    private static final Logger LOG = LogManager.getLogger(ConsoleLoop.class);
    private static final long CLOSE_MS = 500;

    private final LoopThread thread = new LoopThread(
            "console", new SystemClock(), (what, why) -> LOG.error("The console has stopped: {}.", what, why));

    @Override
    public void execute(Runnable task) {
        thread.execute(guarded(task));
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        return thread.schedule(delayMs, guarded(task));
    }

    @Override
    public boolean inLoop() {
        return thread.inLoop();
    }

    @Override
    public Clock clock() {
        return thread.clock();
    }

    void close() {
        thread.closeWithin(CLOSE_MS);
    }

    private static Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException defect) {
                LOG.error("A task of the console failed.", defect);
            }
        };
    }
}
