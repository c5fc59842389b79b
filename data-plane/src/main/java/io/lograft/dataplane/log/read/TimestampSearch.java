package io.lograft.dataplane.log.read;

import io.lograft.base.DiskFile;
import io.lograft.base.LograftException;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.segment.IndexFile;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.segment.Segment;
import io.lograft.dataplane.log.segment.SegmentHeader;
import io.lograft.dataplane.log.segment.SegmentIndex;
import io.lograft.dataplane.log.segment.SegmentWalker;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordDecompressor;
import io.lograft.proto.batch.RecordScanner;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Looks for the first record with a time stamp in one segment. Runs on a cold reader. */
public final class TimestampSearch {
    private final LogFiles files;
    private final long timestampMs;
    private final long startOffset;
    private final long boundOffset;
    private final RecordScanner scanner = new RecordScanner(BatchSizes.BYTES_MAX);

    /** A record that was found. */
    public record Found(long offset, long timestampMs) {}

    public TimestampSearch(LogFiles files, long timestampMs, long startOffset, long boundOffset) {
        this.files = files;
        this.timestampMs = timestampMs;
        this.startOffset = startOffset;
        this.boundOffset = boundOffset;
    }

    /** Searches a sealed segment, by its index file or, without a usable one, from its beginning; null if none. */
    public Found inSealed(Segment segment) throws IOException {
        Path path = files.log(segment.baseOffset());
        try (DiskFile file = files.disk().openForRead(path)) {
            int position = SegmentHeader.BYTES;
            long offset = segment.baseOffset();
            try {
                SegmentIndex index = IndexFile.load(
                                files.disk(),
                                files.index(segment.baseOffset()),
                                files.readHeader(file, path).uuid(),
                                segment.baseOffset())
                        .index();
                int block = index.blockForTimestamp(timestampMs);
                if (block < 0) {
                    return null;
                }
                position = index.position(block);
                offset = index.baseOffset(block);
            } catch (CorruptFileException | NoSuchFileException unusable) {
                position = SegmentHeader.BYTES;
            }
            return walk(file, path, position, segment.sizeBytes(), offset);
        }
    }

    /** Searches from a block's beginning on; null if there is none. */
    public Found walk(DiskFile file, Path path, int position, int limit, long offset) throws IOException {
        SegmentWalker walker = new SegmentWalker(file, position, limit, offset, -1);
        while (walker.next() && walker.batch().baseOffset() < boundOffset) {
            RecordBatch batch = walker.batch();
            if (batch.maxTimestamp() >= timestampMs && batch.lastOffset() >= startOffset) {
                Found found = inBatch(batch);
                if (found != null) {
                    return found;
                }
            }
        }
        if (walker.problem() != null) {
            throw new CorruptFileException(path, walker.position(), walker.problem());
        }
        return null;
    }

    /** For a stored batch that cannot be read the answer is its first offset, which skips no record. */
    public Found inBatch(RecordBatch batch) {
        List<Found> found = new ArrayList<>(1);
        try {
            scanner.scan(batch, RecordDecompressor.MAX_LIMIT_BYTES, (offset, recordMs, hasKey) -> {
                if (offset >= startOffset && offset < boundOffset && recordMs >= timestampMs) {
                    found.add(new Found(offset, recordMs));
                }
                return found.isEmpty();
            });
        } catch (LograftException unreadable) {
            return new Found(Math.max(batch.baseOffset(), startOffset), batch.maxTimestamp());
        }
        return found.isEmpty() ? null : found.get(0);
    }
}
