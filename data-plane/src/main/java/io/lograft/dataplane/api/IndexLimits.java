package io.lograft.dataplane.api;

import org.jspecify.annotations.NullMarked;

/**
 * The memory of a node's indexes.
 *
 * @param messageIdBytes {@code message.id.bytes.max}
 * @param unwrittenKeys the entries of 16 bytes that the key indexes of one loop keep in memory
 */
@NullMarked
public record IndexLimits(long messageIdBytes, int unwrittenKeys) {
    public static IndexLimits of(long messageIdBytes) {
        return new IndexLimits(messageIdBytes, 256 << 10);
    }
}
