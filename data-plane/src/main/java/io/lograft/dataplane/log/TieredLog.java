package io.lograft.dataplane.log;

import io.lograft.dataplane.log.transaction.AbortedRange;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A log whose oldest records may be only in tiered storage. Owned by the partition's loop. */
@NullMarked
public interface TieredLog {
    /** Must be called before any read. */
    void readEvictedFrom(RemoteLog remote);

    /** The store has every record from the log start offset to below this one, so they may be evicted; 0 if that is not known. */
    void noteUploaded(long endOffset);

    /** The store has the records from this offset up to the local start offset, and they belong to the log again. */
    void lowerStartOffset(long offset);

    /** About the size of the local batches from this offset on. */
    long bytesFrom(long offset);

    /** The aborted transactions among these local offsets; empty if they could not be loaded. */
    void findAborted(long startOffset, long endOffset, Consumer<Optional<AbortedRange>> then);

    /** For a replica that begins to copy at this offset. */
    EvictedPrefix prefixBelow(long offset);

    /** As {@link ReplicaLog#resetTo}, with the records below the offset in tiered storage. */
    void resetTo(long offset, EvictedPrefix prefix, Runnable done);
}
