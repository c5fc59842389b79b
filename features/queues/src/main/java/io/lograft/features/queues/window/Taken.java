package io.lograft.features.queues.window;

import java.util.List;

/**
 * Records of one partition that were taken together, in order.
 *
 * @param bytes of the stored batches from the first to the last
 * @param suspect it is one record whose last delivery got no answer, and the fetch ends with it
 */
public record Taken(List<Delivery> records, int bytes, boolean suspect) {
    public static final Taken NONE = new Taken(List.of(), 0, false);

    /** One record, with the number of its delivery. {@code rejected} and the worker's {@code reason} tell why a dead one is dead. */
    public record Delivery(long offset, int count, boolean rejected, String reason) {
        public Delivery(long offset, int count, boolean rejected) {
            this(offset, count, rejected, "");
        }
    }

    public boolean isEmpty() {
        return records.isEmpty();
    }
}
