package io.lograft.torture.sim;

import io.lograft.base.Clock;
import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.base.sim.SimLoop;
import io.lograft.dataplane.log.DurableBatches;
import org.jspecify.annotations.NullMarked;

/**
 * The journal's loop, which does not overtake the I/O task that starts the journal. That task syncs the journal's start and
 * then sets a volatile field. A simulated task runs at once, so other loops see the field before the sync has taken its time.
 */
@NullMarked
final class JournalLoop implements EventLoop {
    private final SimLoop loop;
    private final SimLoop io;
    private final DurableBatches durable;
    private boolean used;

    JournalLoop(SimLoop loop, SimLoop io, DurableBatches durable) {
        this.loop = loop;
        this.io = io;
        this.durable = durable;
    }

    @Override
    public void execute(Runnable task) {
        // This cannot tell the order of saving and publishing within the task; JournalTest checks that.
        if (!used && !durable.hasJournal()) {
            loop.awaitRunningTask(io);
        }
        used = true;
        loop.execute(task);
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        return loop.schedule(delayMs, task);
    }

    @Override
    public boolean inLoop() {
        return loop.inLoop();
    }

    @Override
    public Clock clock() {
        return loop.clock();
    }
}
