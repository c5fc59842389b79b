package io.lograft.dataplane.index;

import io.lograft.base.EventLoop;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/** Limits how many tasks of one loop are in progress at once. The others wait in order. Owned by that loop. */
final class Turns {
    private final EventLoop loop;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int free;

    Turns(EventLoop loop, int count) {
        this.loop = loop;
        this.free = count;
    }

    /** Runs the task now or later. Each task must lead to one {@link #release}. */
    void take(Runnable task) {
        if (free == 0) {
            waiting.add(task);
            return;
        }
        free--;
        task.run();
    }

    /** Drops the task if it is no longer wanted when its turn comes. */
    void take(BooleanSupplier wanted, Runnable task) {
        take(() -> {
            if (wanted.getAsBoolean()) {
                task.run();
            } else {
                release();
            }
        });
    }

    void release() {
        Runnable next = waiting.poll();
        if (next == null) {
            free++;
        } else {
            loop.execute(next);
        }
    }
}
