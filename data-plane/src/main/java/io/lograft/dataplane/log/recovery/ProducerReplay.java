package io.lograft.dataplane.log.recovery;

import io.lograft.base.DiskFile;
import io.lograft.base.NoSpaceException;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.producer.EvictedFiles;
import io.lograft.dataplane.log.producer.ProducerSnapshot;
import io.lograft.dataplane.log.producer.ProducerTable;
import io.lograft.dataplane.log.segment.IndexFile;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.segment.SegmentHeader;
import io.lograft.dataplane.log.segment.SegmentIndex;
import io.lograft.dataplane.log.segment.SegmentWalker;
import io.lograft.dataplane.log.transaction.TransactionIndex;
import java.io.IOException;
import java.util.List;

/** Rebuilds the state of a log's producers: the newest good snapshot at or below the end, then the batches after it. */
public final class ProducerReplay {
    private final LogFiles files;
    private final long nowMs;
    private boolean noSpace;

    public ProducerReplay(LogFiles files, long nowMs) {
        this.files = files;
        this.nowMs = nowMs;
    }

    /**
     * @param segments base offsets of the segments, ascending
     * @param last index of the last of them
     * @param endOffset where the log ends
     */
    public ProducerTable rebuild(List<Long> segments, SegmentIndex last, long endOffset) throws IOException {
        return rebuild(files.names(), segments, last, endOffset);
    }

    /** As above, with these names of files. */
    ProducerTable rebuild(List<String> names, List<Long> segments, SegmentIndex last, long endOffset)
            throws IOException {
        List<Long> snapshots = LogFiles.snapshots(names);
        for (int i = snapshots.size() - 1; i >= 0; i--) {
            long offset = snapshots.get(i);
            if (offset <= endOffset && offset >= segments.get(0)) {
                try {
                    return replay(attach(files.readSnapshot(offset), names, offset), offset, segments, last, endOffset);
                } catch (CorruptFileException damaged) {
                    files.disk().delete(files.producers(offset));
                }
            }
        }
        ProducerTable empty = attach(new ProducerTable(), names, segments.get(0));
        empty.readEvictedIds();
        if (segments.get(0) > 0) {
            empty.markForgetful();
        }
        return replay(empty, segments.get(0), segments, last, endOffset);
    }

    private ProducerTable attach(ProducerTable producers, List<String> names, long offset) throws IOException {
        return producers.attach(EvictedFiles.recover(files.disk(), files.directory(), names, offset), offset);
    }

    private ProducerTable replay(
            ProducerTable producers, long from, List<Long> segments, SegmentIndex last, long endOffset)
            throws IOException {
        for (int i = 0; i < segments.size(); i++) {
            boolean isLast = i == segments.size() - 1;
            if (segments.get(i) > from) {
                // The snapshot of this roll is missing, and deleting the earlier segments would lose their producers.
                files.writeSnapshot(
                        segments.get(i), ProducerSnapshot.encode(producers, segments.get(i)), producers.files(), true);
                files.sync();
            }
            if (from < endOffset && (isLast || segments.get(i + 1) > from)) {
                long end = isLast ? endOffset : Math.min(endOffset, segments.get(i + 1));
                replaySegment(producers, segments.get(i), from, isLast ? last : null, end);
            }
        }
        return producers;
    }

    private void replaySegment(ProducerTable producers, long base, long from, SegmentIndex known, long endOffset)
            throws IOException {
        try (DiskFile file = files.disk().openForRead(files.log(base))) {
            SegmentIndex index = known == null ? loadIndex(file, base) : known;
            int block = index.blockOf(from);
            long position = block < 0 ? SegmentHeader.BYTES : index.position(block);
            long offset = block < 0 ? base : index.baseOffset(block);
            long limit = known == null ? file.size() : known.endPosition();
            SegmentWalker walker = new SegmentWalker(file, position, limit, offset, -1);
            while (walker.endOffset() < endOffset && walker.next()) {
                // Compaction may have merged the offsets around the snapshot into one empty batch.
                if (walker.batch().nextOffset() > from) {
                    producers.update(walker.batch(), nowMs);
                    evictIfFull(producers);
                    TransactionIndex.Sealed sealed = producers.transactions().seal(TransactionIndex.PAGE_ENTRIES);
                    if (sealed != null) {
                        files.writeAborted(sealed);
                    }
                }
            }
            if (walker.problem() != null) {
                throw new CorruptFileException(files.log(base), walker.position(), walker.problem());
            }
        }
    }

    /** A full disk must not prevent recovery. The node's budget evicts later. */
    private void evictIfFull(ProducerTable producers) throws IOException {
        try {
            if (!noSpace) {
                producers.evictIfFull();
            }
        } catch (NoSpaceException full) {
            noSpace = true;
        }
    }

    private SegmentIndex loadIndex(DiskFile file, long base) throws IOException {
        try {
            return IndexFile.load(
                            files.disk(),
                            files.index(base),
                            files.readHeader(file, files.log(base)).uuid(),
                            base)
                    .index();
        } catch (CorruptFileException | java.nio.file.NoSuchFileException unusable) {
            return new SegmentIndex(base);
        }
    }
}
