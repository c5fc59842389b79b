package io.lograft.broker.access;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.metadata.image.ImageDelta;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Tells open streams when users or ACLs have changed, so that they check their rights again. Thread-safe. */
public final class AccessChanges implements MetadataWatcher {
    /** Many changes in a row cost each stream one check. */
    private static final long DELAY_MS = 100;

    private final EventLoop intake;

    /** Guarded by itself. */
    private final Set<Watch> watches = new LinkedHashSet<>();

    /** Owned by the intake loop. */
    private boolean scheduled;

    public AccessChanges(EventLoop intake) {
        this.intake = intake;
    }

    /** Runs the task on the loop after each change, until the result is cancelled there. */
    public Timer watch(EventLoop loop, Runnable task) {
        Watch watch = new Watch(loop, task);
        synchronized (watches) {
            watches.add(watch);
        }
        return watch;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (!scheduled && delta.accessChanged()) {
            scheduled = true;
            intake.schedule(DELAY_MS, this::report);
        }
    }

    private void report() {
        scheduled = false;
        List<Watch> all;
        synchronized (watches) {
            all = List.copyOf(watches);
        }
        all.forEach(watch -> watch.loop.execute(watch::run));
    }

    private final class Watch implements Timer {
        private final EventLoop loop;
        private final Runnable task;
        private volatile boolean cancelled;

        Watch(EventLoop loop, Runnable task) {
            this.loop = loop;
            this.task = task;
        }

        void run() {
            if (!cancelled) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            synchronized (watches) {
                watches.remove(this);
            }
        }
    }
}
