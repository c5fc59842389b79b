package io.lograft.dataplane.log;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * What a log that starts over must know of the records that are only in tiered storage.
 *
 * @param startOffset the log start offset
 * @param producers a snapshot of their producers at the local start offset; empty if they are unknown
 */
@NullMarked
public record EvictedPrefix(long startOffset, ByteBuffer producers) {
    public EvictedPrefix(long startOffset) {
        this(startOffset, ByteBuffer.allocate(0));
    }
}
