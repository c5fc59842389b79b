package io.lograft.dataplane.log;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * One replica's log: an ordered sequence of record batches on one disk. Owned by the partition's loop; callbacks run on
 * it. Nothing here blocks on a sync, a cold read or a directory operation: those run on the disk's own threads.
 *
 * <p>Buffers handed in are array-backed, belong to the log from then on and are never changed afterwards; buffers
 * handed out are array-backed views of such arrays, each with a position and limit of its own. They stay valid as long
 * as somebody holds them; nobody may write to them.
 */
public interface ReplicaLog {
    TopicIdPartition id();

    /** First offset that can be read. */
    long logStartOffset();

    /** First offset on the disk. Tiered storage has those before it. */
    default long localLogStartOffset() {
        return logStartOffset();
    }

    /** Whether some records are only in tiered storage. */
    default boolean hasEvicted() {
        return logStartOffset() < localLogStartOffset();
    }

    /** Tiered storage is known to have the log below this offset. */
    default long uploadedEndOffset() {
        return 0;
    }

    /** Empty if this kind of log cannot evict records. */
    default Optional<TieredLog> tiered() {
        return Optional.empty();
    }

    /** Empty if this kind of log has no directory. */
    default Optional<DerivedFiles> derivedFiles() {
        return Optional.empty();
    }

    /** The start offset that survives a power cut. It follows {@link #logStartOffset} with the next sync of the checkpoint. */
    long durableStartOffset();

    /** Offset that the next record gets. */
    long endOffset();

    /** Everything below is on disk and survives a power cut ({@code flush=async}: equals {@link #endOffset}). */
    long positionOffset();

    /** The last high watermark that was noted, recovered after a restart from the checkpoint (at most the real one). */
    long highWatermark();

    /** What the log's files take. */
    LogSize size();

    /** Epoch of the last batch, -1 if the log holds none. */
    int lastEpoch();

    /** Grows with every truncation; flush completions of an older generation are dropped. */
    int generation();

    /** What recovery found, and what became of it since. */
    LogHealth health();

    /**
     * The replica has caught up with an ISR member, or the controller has taken note: what recovery found no longer
     * matters, also after a restart. Until this is called, each restart reports it again.
     */
    void resolveHealth();

    /**
     * Whether appends can be taken now. False while the directory or the first segment is being made, while a truncation
     * is under way, while the disk is full, and for ever once the disk failed; {@link Listener#onWritable} follows.
     */
    boolean isWritable();

    /** As {@link #isWritable}, for markers and for a follower's appends, which may use a full disk's reserve. */
    default boolean isWritableInReserve() {
        return isWritable();
    }

    /** Whether the disk's reserve has space left. {@link Listener#onDiskFull} is repeated when that changes. */
    default boolean hasReserve() {
        return false;
    }

    /** Lets all appends use the disk's reserve: for this log the disk is full only when that is exhausted. Before the first append. */
    default void useReserve() {}

    /** Asks for {@link #isWritable} to become true (creates what is missing); harmless when repeated. */
    void prepare();

    /** The same, ahead of logs that leaders create: a follower that waits too long for its log is removed from the ISR. */
    default void prepareAsFollower() {
        prepare();
    }

    /**
     * Appends one batch that the caller has validated (see {@code BatchValidator}): checks the producer's sequence,
     * stamps base offset and leader epoch in place, writes it, requests its flush. Only while {@link #isWritable}.
     */
    AppendResult appendAsLeader(ByteBuffer batch, int leaderEpoch);

    /**
     * Appends batches exactly as the leader stamped them. The first must begin at {@link #endOffset}; CRC, continuity
     * and epochs are checked first, and nothing is written if they fail. Only while {@link #isWritable}.
     */
    AppendResult appendAsFollower(ByteBuffer batches);

    /**
     * Whether a leader of this epoch can go on where the log ends. No epoch has begun after it, so a log that holds a later
     * one is damaged: no checksum covers a batch's epoch. It fails then, and {@link Listener#onFailed} is called first.
     */
    boolean beginLeading(int leaderEpoch);

    /** Notes a leader epoch's start before its first batch (the epoch log is what truncation by epoch reads). */
    void beginEpoch(int leaderEpoch, long startOffset);

    /** Remembers the high watermark; it reaches the checkpoint in the background. */
    void noteHighWatermark(long offset);

    /**
     * KIP-279: the largest epoch at or below {@code epoch} that this log has, and where it ends. Epoch -1 if it has none.
     */
    EpochEnd endOffsetFor(int epoch);

    /** For a consumer, the end of an epoch for which {@link #endOffsetFor} knows none; -1 if it is not known yet. */
    default long endOfOlderEpoch(int epoch) {
        return tiered().map(tiered -> tiered.endOfEvictedEpoch(epoch)).orElseGet(this::localLogStartOffset);
    }

    /** The newest epoch starts, at most {@code max}, in ascending order. */
    List<EpochStart> epochTail(int max);

    /**
     * Cuts the log to this end, durably, in the order that FORMAT.md gives, then calls {@code done} on the loop. Batches
     * are kept or dropped whole: {@link #endOffset} may end up below what was asked. The generation grows at once,
     * {@link #isWritable} is false until done. Not while an earlier truncation is under way. If the disk fails
     * meanwhile, {@link Listener#onFailed} is called instead of {@code done}.
     */
    void truncateTo(long endOffset, Runnable done);

    /** Drops everything and starts again, empty, at this offset; as {@link #truncateTo} otherwise. */
    void resetTo(long offset, Runnable done);

    /**
     * Reads whole batches from the one that contains {@code offset} on, up to the batch that ends at or before {@code
     * boundOffset}, at most {@code maxBytes} but at least one batch. From the tail cache the callback is called before
     * this returns; else later, on the loop, after a cold read.
     */
    void read(long offset, long boundOffset, int maxBytes, ReadCallback callback);

    /** As {@link #read}, with empty batches in place of aborted ones. The bound is at most the last stable offset. */
    void readCommitted(long offset, long boundOffset, int maxBytes, ReadCallback callback);

    /** The first offset of the oldest transaction whose marker is not below this high watermark; else the high watermark. */
    long lastStableOffset(long highWatermark);

    /** Whether {@link #read} from this offset would be served from memory. */
    boolean inTailCache(long offset);

    /** The first record below {@code boundOffset} with this time stamp or a later one; -1/-1/-1 if there is none. */
    void offsetForTimestamp(long timestampMs, long boundOffset, TimestampCallback callback);

    /** Raises the start of the log (retention, delete-records, a leader's log start); whole segments below are deleted. */
    void advanceStartOffset(long offset);

    /** Applies changed settings of the topic from the next append on. */
    void updateConfig(LogConfig config);

    /** The sequence state of idempotent producers; read-only. */
    ProducerStates producers();

    /** Reads the state of an evicted producer back from disk. Nothing may be appended for it while the result is wanted. */
    default void restoreProducer(long producerId, RestoreCallback callback) {
        callback.onRestored();
    }

    /** Final flush and checkpoint; {@code done} on the loop. The log is unusable afterwards. */
    void close(Runnable done);

    /** What the log tells its partition; called on the partition's loop. */
    interface Listener {
        /** {@link #positionOffset} grew. */
        void onPosition(long positionOffset);

        /** {@link #logStartOffset} grew: by retention, or because it was asked to. */
        void onStartOffset();

        /** {@link #durableStartOffset} grew. */
        default void onDurableStart() {}

        /** {@link #uploadedEndOffset} changed. */
        default void onUploaded() {}

        /** {@link #isWritable} or {@link #isWritableInReserve} became true. */
        void onWritable();

        /** The disk failed under the log (never retried); the replica must stop leading and leave the ISR. */
        void onFailed(String reason);

        /** The disk is below its reserve, or no longer ({@link #isWritable} tells). */
        void onDiskFull(boolean full, String detail);
    }

    /** Takes what was read. */
    interface ReadCallback {
        /**
         * Asks for memory before a buffer is allocated. May be called from any thread, and again when the read needs more.
         *
         * @param bytes the total that the read will hold
         * @return false to end the read with {@link #onNoMemory}
         */
        default boolean reserve(int bytes) {
            return true;
        }

        /** The read goes to the disk, and holds at most this many bytes. Called on the loop, and again if the read is repeated. */
        default void onDiskRead(int bytesMax) {}

        /** Whether a read from the disk may be delayed while it slows down syncs. Producers may be waiting for a follower's read. */
        default boolean yieldsToProducers() {
            return false;
        }

        /** The buffer for a read from the disk, after {@link #reserve}. An earlier one is not used any more. From any thread. */
        default ByteBuffer allocate(int bytes) {
            return ByteBuffer.allocate(bytes);
        }

        /** {@link #reserve} was refused, and nothing was read. */
        default void onNoMemory() {}

        /** Whether an evicted offset is out of range, so that the read never waits for tiered storage. */
        default boolean isLocalOnly() {
            return false;
        }

        /** The read waits for tiered storage, and needs no memory until {@link #reserve} is called again. */
        default void onWaiting() {}

        /** Whether the batch that ends at this offset will soon be read again, so that a cache should keep it. */
        default boolean readsAgain(long nextOffset) {
            return false;
        }

        /** Batches in order; empty if nothing lies between the offset and the bound. */
        void onBatches(List<ByteBuffer> batches, long nextOffset);

        /** The offset is outside the log, or the disk failed. */
        void onError(ErrorCode code, String message);
    }

    /** Takes the answer of {@link #offsetForTimestamp}. */
    interface TimestampCallback {
        void onOffset(long offset, long timestampMs, int leaderEpoch);

        void onError(ErrorCode code, String message);
    }

    /** Called on the log's loop. */
    interface RestoreCallback {
        /** False abandons the lookup. */
        boolean isWanted();

        /** The log has whatever state was stored. */
        void onRestored();

        void onFailed(String why);
    }
}
