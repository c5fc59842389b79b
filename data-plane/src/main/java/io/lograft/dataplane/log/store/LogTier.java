package io.lograft.dataplane.log.store;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.EvictedPrefix;
import io.lograft.dataplane.log.RemoteLog;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.TieredLog;
import io.lograft.dataplane.log.producer.ProducerSnapshot;
import io.lograft.dataplane.log.read.TimestampSearch;
import io.lograft.dataplane.log.segment.Segment;
import io.lograft.proto.batch.RecordBatch;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One log's side of tiered storage. Owned by the partition's loop. */
@NullMarked
final class LogTier implements TieredLog {
    private final LogState state;
    private final AbortedIndex aborted;
    private final LogStart start;
    private final PartitionLog log;
    private final ReplicaLog.Listener listener;
    private @Nullable RemoteLog remote;

    LogTier(LogState state, AbortedIndex aborted, LogStart start, PartitionLog log, ReplicaLog.Listener listener) {
        this.state = state;
        this.aborted = aborted;
        this.start = start;
        this.log = log;
        this.listener = listener;
    }

    private RemoteLog remote() {
        return Objects.requireNonNull(remote);
    }

    /** Starts the read if its offset is evicted, and returns whether it has. */
    boolean serves(long offset, long boundOffset, int maxBytes, boolean committed, ReplicaLog.ReadCallback callback) {
        boolean evicted = state.isEvicted(offset) && (committed || !callback.isLocalOnly());
        if (evicted) {
            remote().read(offset, boundOffset, maxBytes, committed, callback);
        }
        return evicted;
    }

    long uploadedEndOffset() {
        return state.hasEvicted() ? Math.max(state.localLogStartOffset, state.uploadedEnd) : state.uploadedEnd;
    }

    /** Answers if an evicted record has the timestamp or a later one; otherwise the disk is to be searched. */
    void searchEvicted(long timestampMs, long boundOffset, ReplicaLog.TimestampCallback callback, Runnable searchDisk) {
        if (!state.hasEvicted()) {
            searchDisk.run();
            return;
        }
        long localStart = state.localLogStartOffset;
        remote().offsetForTimestamp(timestampMs, Math.min(boundOffset, localStart), new ReplicaLog.TimestampCallback() {
            @Override
            public void onOffset(long offset, long foundMs, int leaderEpoch) {
                if (offset >= state.logStartOffset()) {
                    callback.onOffset(offset, foundMs, leaderEpoch);
                } else if (offset < 0 && localStart == state.localLogStartOffset) {
                    searchDisk.run();
                } else {
                    searchEvicted(timestampMs, boundOffset, callback, searchDisk);
                }
            }

            @Override
            public void onError(ErrorCode code, String message) {
                callback.onError(code, message);
            }
        });
    }

    @Override
    public void readEvictedFrom(RemoteLog evicted) {
        remote = evicted;
    }

    @Override
    public void noteUploaded(long endOffset) {
        if (endOffset != state.uploadedEnd) {
            state.uploadedEnd = endOffset;
            listener.onUploaded();
        }
    }

    @Override
    public void lowerStartOffset(long offset) {
        start.lower(offset);
    }

    @Override
    public long endOfEvictedEpoch(int epoch) {
        if (state.hasEvicted()) {
            return Math.max(state.logStartOffset(), Math.min(state.localLogStartOffset, remote().endOfEpoch(epoch)));
        }
        long loadedEnd = remote == null ? 0 : remote.endOfLoadedEpoch(epoch);
        return loadedEnd < 0 ? loadedEnd : Math.max(state.localLogStartOffset, loadedEnd);
    }

    @Override
    public long bytesFrom(long offset) {
        return state.bytesFrom(offset);
    }

    @Override
    public void findAborted(long startOffset, long endOffset, Consumer<Optional<Predicate<RecordBatch>>> then) {
        int layout = state.layout;
        aborted.find(
                startOffset,
                endOffset,
                found -> then.accept(
                        found.filter(range -> layout == state.layout && startOffset >= state.localLogStartOffset)
                                .map(range -> range::contains)));
    }

    @Override
    public long agedFromMs(long maxTimestampMs, long nowMs) {
        return Segment.agedFromMs(maxTimestampMs, nowMs, nowMs);
    }

    @Override
    public Optional<Found> findIn(RecordBatch batch, long timestampMs, long fromOffset, long boundOffset) {
        return Optional.ofNullable(new TimestampSearch(null, timestampMs, fromOffset, boundOffset).inBatch(batch))
                .map(found -> new Found(found.offset(), found.timestampMs()));
    }

    @Override
    public EvictedPrefix prefixBelow(long offset) {
        return state.logStartOffset() < offset
                ? new EvictedPrefix(
                        state.logStartOffset(), ProducerSnapshot.encode(state.producers.below(offset), offset))
                : new EvictedPrefix(offset);
    }

    @Override
    public void resetTo(long offset, EvictedPrefix prefix, Runnable done) {
        log.resetTo(offset, prefix, done);
    }
}
