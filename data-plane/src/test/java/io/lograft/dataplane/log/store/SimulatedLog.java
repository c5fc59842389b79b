package io.lograft.dataplane.log.store;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.log.ReplicaLog;
import java.nio.ByteBuffer;

/** One log on a simulated disk, for the tests of other packages. */
public final class SimulatedLog {
    private final LogFixture fixture = LogFixture.started(1);
    private final LogFixture.OpenLog open = fixture.writable();

    public ReplicaLog log() {
        return open.log;
    }

    public EventLoop loop() {
        return open.owner;
    }

    /** Runs the action on the log's loop, and then lets this much time pass. */
    public void run(Runnable action, long ms) {
        open.on(action);
        fixture.scheduler.runFor(ms);
    }

    public void commit(ByteBuffer batch) {
        open.appended(0, batch);
        open.synced().on(() -> open.log.noteHighWatermark(open.log.endOffset()));
    }

    public void truncate(long endOffset) {
        open.truncated(endOffset);
        open.writable();
    }
}
