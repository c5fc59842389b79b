package io.lograft.features.queues.window;

/**
 * How much one acquisition may take. It always takes one record, if there is one.
 *
 * @param wholeBatches goes beyond {@code records} to the end of a batch
 * @param lockId if not 0, the locks are stored under this ID, and outlast the worker's session
 */
public record Limit(int records, int bytes, boolean wholeBatches, long lockId) {
    public Limit(int records, int bytes, boolean wholeBatches) {
        this(records, bytes, wholeBatches, 0);
    }
}
