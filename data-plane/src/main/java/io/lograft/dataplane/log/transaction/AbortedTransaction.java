package io.lograft.dataplane.log.transaction;

import java.nio.ByteBuffer;

/** The producer's batches from {@code firstOffset} up to the marker are aborted. */
public record AbortedTransaction(long producerId, long firstOffset, long markerOffset) {
    static final int BYTES = 3 * Long.BYTES;

    static AbortedTransaction read(ByteBuffer source) {
        return new AbortedTransaction(source.getLong(), source.getLong(), source.getLong());
    }

    void write(ByteBuffer target) {
        target.putLong(producerId).putLong(firstOffset).putLong(markerOffset);
    }
}
