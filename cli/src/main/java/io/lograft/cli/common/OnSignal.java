package io.lograft.cli.common;

import java.util.concurrent.TimeUnit;

/**
 * Does something first when the process is told to end (SIGINT, SIGTERM) before the command is done; the exit code is
 * then the signal's, 130 or 143. The action runs on a thread of its own, and the process ends without it when it takes
 * too long: whoever reads the output may be stuck.
 */
public final class OnSignal {
    private static final long LIMIT_MS = TimeUnit.SECONDS.toMillis(10);

    private final Thread hook;

    private OnSignal(Thread hook) {
        this.hook = hook;
    }

    public static OnSignal first(Runnable action) {
        Thread worker = new Thread(action, "before-exit");
        worker.setDaemon(true);
        Thread hook = new Thread(
                () -> {
                    worker.start();
                    join(worker, LIMIT_MS);
                },
                "before-exit-limit");
        Runtime.getRuntime().addShutdownHook(hook);
        return new OnSignal(hook);
    }

    /** The command is done. If a signal came before, waits until its action is over. */
    public void disarm() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException alreadyEnding) {
            join(hook, 0);
        }
    }

    /** @param limitMs 0 for none */
    private static void join(Thread thread, long limitMs) {
        try {
            thread.join(limitMs);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
