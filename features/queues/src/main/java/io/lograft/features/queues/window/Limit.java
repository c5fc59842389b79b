package io.lograft.features.queues.window;

/**
 * How much one acquisition may take. It always takes one record, if there is one.
 *
 * @param wholeBatches goes beyond {@code records} to the end of a batch
 */
public record Limit(int records, int bytes, boolean wholeBatches) {}
