package io.lograft.server.console;

import io.lograft.base.Clock;
import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.base.real.LoopThread;
import io.lograft.base.real.SystemClock;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The thread of the console, or of the registry's REST API. Unlike on the node's other loops, a task that fails is only logged: a page must not stop a broker. */
final class ConsoleLoop implements EventLoop {
    private static final Logger LOG = LogManager.getLogger(ConsoleLoop.class);
    private static final long CLOSE_MS = 500;

    private final String name;
    private final LoopThread thread;

    ConsoleLoop(String name) {
        this.name = name;
        this.thread = new LoopThread(
                name, new SystemClock(), (what, why) -> LOG.error("The {} has stopped: {}.", name, what, why));
    }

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

    private Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException defect) {
                LOG.error("A task of the {} failed.", name, defect);
            }
        };
    }
}
