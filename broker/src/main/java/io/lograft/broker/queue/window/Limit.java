package io.lograft.broker.queue.window;

/**
 * How much one acquisition may take. It always takes one record, if there is one.
 *
 * @param wholeBatches goes beyond {@code records} to the end of a batch
 * @param first the worker gets nothing else with these records
 */
public record Limit(int records, int bytes, boolean wholeBatches, boolean first) {}
