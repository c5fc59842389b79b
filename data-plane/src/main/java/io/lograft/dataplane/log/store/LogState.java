package io.lograft.dataplane.log.store;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.LogHealth;
import io.lograft.dataplane.log.checkpoint.CheckpointRecord;
import io.lograft.dataplane.log.checkpoint.EpochLog;
import io.lograft.dataplane.log.producer.ProducerTable;
import io.lograft.dataplane.log.read.Tail;
import io.lograft.dataplane.log.recovery.RecoveredLog;
import io.lograft.dataplane.log.segment.ActiveSegment;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.segment.Segment;
import io.lograft.dataplane.log.segment.SegmentHeader;
import io.lograft.dataplane.log.segment.SegmentIndex;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Where one log stands. Owned by the partition's loop. */
final class LogState {
    final TopicIdPartition id;
    final LogFiles files;
    final Tail tail;

    /** In order; all but the newest segment. */
    List<Segment> sealed = new ArrayList<>(0);

    /** The newest segment while its file is open, else null. */
    ActiveSegment active;

    /** Sealed segments whose files are still in use, or not yet named. */
    final List<ActiveSegment> retiring = new ArrayList<>(0);

    /** Of the newest segment while its file is not open. */
    long idleBase;

    SegmentIndex idleIndex;
    int idlePersistedBlocks;

    EpochLog epochs = new EpochLog();
    ProducerTable producers;

    /** Written on the loop, read from anywhere. */
    volatile LogHealth health = LogHealth.GOOD;

    /** The first offset on the disk. */
    long localLogStartOffset;

    /** The first offset if tiered storage has earlier ones, else -1. */
    long remoteStart = -1;

    /** See {@link TieredLog#noteUploaded}. */
    long uploadedEnd;

    /** Follows {@link #logStartOffset}. */
    long durableStartOffset;

    long endOffset;
    long durableOffset;
    long highWatermark;
    int lastEpoch = -1;
    int generation;

    /** Grows whenever files were cut, or hold the same records at other places. */
    int layout;

    /** Compaction has seen every key below. */
    long cleanedTo;

    /** Wall-clock time of the newest segment's first append; of its creation, after a restart. */
    long firstAppendMs;

    /** Wall-clock time of the newest segment's last append; an estimate after a restart. */
    long newestWrittenMs;

    LogState(TopicIdPartition id, LogFiles files, Tail tail) {
        this.id = id;
        this.files = files;
        this.tail = tail;
        this.producers = files.noProducers(0);
    }

    void load(RecoveredLog recovered) {
        sealed = new ArrayList<>(recovered.sealed());
        idleBase = recovered.activeBase();
        idleIndex = recovered.activeIndex();
        idlePersistedBlocks = recovered.persistedBlocks();
        epochs = recovered.epochs();
        producers = recovered.producers();
        health = recovered.health();
        localLogStartOffset = recovered.localLogStartOffset();
        remoteStart = recovered.remoteStart();
        durableStartOffset = logStartOffset();
        endOffset = recovered.endOffset();
        durableOffset = recovered.endOffset();
        highWatermark = recovered.highWatermark();
        lastEpoch = epochs.epochBefore(endOffset);
        cleanedTo = recovered.cleanedTo();
        firstAppendMs = recovered.activeCreatedMs();
        newestWrittenMs = recovered.activeWrittenMs();
    }

    /** What a cut has left. */
    void takeUp(LogJobs.Remainder remainder) {
        layout++;
        sealed = new ArrayList<>(remainder.sealed());
        producers = remainder.producers();
        endOffset = remainder.endOffset();
        localLogStartOffset = Math.min(localLogStartOffset, endOffset);
        highWatermark = Math.min(highWatermark, endOffset);
        if (remainder.reset()) {
            localLogStartOffset = endOffset;
            remoteStart = remainder.remoteStart();
            uploadedEnd = 0;
            highWatermark = endOffset;
            epochs.clear();
            tail.clear();
        }
        durableStartOffset = remainder.reset() ? logStartOffset() : Math.min(durableStartOffset, logStartOffset());
        epochs.truncateTo(endOffset);
        lastEpoch = epochs.epochBefore(endOffset);
        durableOffset = endOffset;
        cleanedTo = remainder.reset() ? endOffset : Math.min(cleanedTo, endOffset);
        tail.truncateTo(endOffset);
    }

    /** Raises the log's start; returns the segments that hold nothing any more, which are no longer part of the log. */
    List<Segment> beginAt(long offset) {
        localLogStartOffset = offset;
        epochs.trimTo(offset);
        tail.dropBelow(offset);
        List<Segment> dropped = new ArrayList<>();
        while (hasSegmentBelowStart()) {
            dropped.add(sealed.remove(0));
        }
        return dropped;
    }

    boolean hasSegmentBelowStart() {
        return !sealed.isEmpty() && sealed.get(0).endOffset() <= localLogStartOffset;
    }

    RecoveredLog unload(String directory, boolean flushAsync) {
        return new RecoveredLog(
                id,
                directory,
                sealed,
                idleBase,
                idleIndex,
                idlePersistedBlocks,
                localLogStartOffset,
                endOffset,
                highWatermark,
                epochs,
                producers,
                flushAsync,
                health,
                cleanedTo,
                firstAppendMs,
                newestWrittenMs,
                remoteStart);
    }

    CheckpointRecord positions() {
        return new CheckpointRecord.Positions(id, durableOffset, highWatermark, localLogStartOffset);
    }

    /** The first offset that can be read. */
    long logStartOffset() {
        return remoteStart < 0 ? localLogStartOffset : Math.min(remoteStart, localLogStartOffset);
    }

    boolean hasEvicted() {
        return logStartOffset() < localLogStartOffset;
    }

    boolean isEvicted(long offset) {
        return offset < localLogStartOffset && offset >= logStartOffset();
    }

    long lastStableOffset(long bound) {
        return producers.transactions().lastStableOffset(bound);
    }

    long newestBase() {
        return active == null ? idleBase : active.baseOffset();
    }

    SegmentIndex newestIndex() {
        return active == null ? idleIndex : active.index();
    }

    /** Base offsets of all segments, in order. */
    List<Long> bases() {
        List<Long> bases = new ArrayList<>(sealed.size() + 1);
        sealed.forEach(segment -> bases.add(segment.baseOffset()));
        bases.add(newestBase());
        return bases;
    }

    /** Bytes of all segments. */
    long totalBytes() {
        long total = newestIndex() == null ? 0 : newestIndex().endPosition();
        for (Segment segment : sealed) {
            total += segment.sizeBytes();
        }
        return total;
    }

    /** About the bytes of the batches from this offset on. */
    long bytesFrom(long offset) {
        SegmentIndex newest = newestIndex();
        if (newest == null || offset >= endOffset) {
            return 0;
        }
        int block = newest.blockOf(offset);
        long bytes = newest.endPosition() - (block < 0 ? SegmentHeader.BYTES : newest.position(block));
        for (int i = sealed.size() - 1; i >= 0 && sealed.get(i).endOffset() > offset; i--) {
            Segment segment = sealed.get(i);
            double share = (double) (segment.endOffset() - offset) / (segment.endOffset() - segment.baseOffset());
            bytes += (long) (Math.min(1, share) * segment.sizeBytes());
        }
        return bytes;
    }

    /** The sealed segment that holds the offset, null if the newest one does. */
    Segment sealedWith(long offset) {
        if (sealed.isEmpty() || offset >= newestBase()) {
            return null;
        }
        int low = 0;
        int high = sealed.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (sealed.get(middle).baseOffset() <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return sealed.get(low);
    }

    /** The open file of a sealed segment that is still in use; null if it is to be opened by name. */
    ActiveSegment retiring(long baseOffset) {
        for (ActiveSegment segment : retiring) {
            if (segment.baseOffset() == baseOffset) {
                return segment;
            }
        }
        return null;
    }

    /** Adds the batches that were just appended to the tail cache. */
    void cache(ByteBuffer batches, long baseOffset) {
        // Batches that wait for a direct write hold their memory anyway, and count against the cache's budget.
        tail.dropUnread(active.hasDeferred() ? Math.min(highWatermark, durableOffset) : highWatermark);
        tail.add(batches, baseOffset, endOffset);
    }
}
