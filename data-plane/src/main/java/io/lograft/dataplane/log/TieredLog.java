package io.lograft.dataplane.log;

import io.lograft.proto.batch.RecordBatch;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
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

    /** For a consumer, the end of an epoch that is older than all local batches; -1 if it is not known yet. */
    long endOfEvictedEpoch(int epoch);

    /** About the size of the local batches from this offset on. */
    long bytesFrom(long offset);

    /** Which batches among these local offsets are aborted; empty if that could not be loaded. */
    void findAborted(long startOffset, long endOffset, Consumer<Optional<Predicate<RecordBatch>>> then);

    /** From when retention counts the age of records with this largest timestamp, which are uploaded now. */
    long agedFromMs(long maxTimestampMs, long nowMs);

    /** A record's offset and timestamp. */
    record Found(long offset, long timestampMs) {}

    /** The batch's first record within these offsets that has the timestamp or a later one. On any thread. */
    Optional<Found> findIn(RecordBatch batch, long timestampMs, long fromOffset, long boundOffset);

    /** For a replica that begins to copy at this offset. */
    EvictedPrefix prefixBelow(long offset);

    /** As {@link ReplicaLog#resetTo}, with the records below the offset in tiered storage. */
    void resetTo(long offset, EvictedPrefix prefix, Runnable done);
}
