package io.lograft.dataplane.replica;

import io.lograft.proto.batch.BatchSizes;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;

/**
 * Limits how many batches above 8 MiB a node has read for followers and not had acknowledged. The replication windows count a batch only
 * after it is read, and there is one for each loop and follower. Thread-safe.
 */
@NullMarked
public final class LargePushes {
    private static final int AT_ONCE = 2;

    private final Semaphore free = new Semaphore(AT_ONCE);

    public Permit newPermit() {
        return new Permit();
    }

    /** One follower's claim for one partition. */
    public final class Permit {
        private boolean held;
        private boolean closed;

        private Permit() {}

        /** Whether a read of this size may start. */
        public boolean admits(int bytes) {
            return bytes <= BatchSizes.BYTES_PORTABLE || acquire();
        }

        private synchronized boolean acquire() {
            held = held || (!closed && free.tryAcquire());
            return held;
        }

        /** Returns the claim unless these unacknowledged bytes can include a large batch. */
        public synchronized void settle(long unacknowledgedBytes) {
            if (held && unacknowledgedBytes <= BatchSizes.BYTES_PORTABLE) {
                held = false;
                free.release();
            }
        }

        /** A read that is still running gets no claim. */
        public synchronized void close() {
            closed = true;
            settle(0);
        }
    }
}
