package io.lograft.dataplane.log.producer;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Reads {@link EvictedFiles} from the newest record to the oldest, in steps. For one thread at a time. */
@NullMarked
final class EvictedScan {
    static final long ANY_PRODUCER = -1;

    private static final int STEP_BYTES = 4 << 20;

    private final Disk disk;
    private final List<Path> oldestFirst;
    private final long producerId;
    private int filesLeft;
    private long end = Long.MAX_VALUE;

    EvictedScan(Disk disk, List<Path> oldestFirst, long producerId) {
        this.disk = disk;
        this.oldestFirst = oldestFirst;
        this.producerId = producerId;
        this.filesLeft = oldestFirst.size();
    }

    /** Passes the producer's next records to the visitor. Returns false once that does, or no record is left. Blocks. */
    boolean step(Predicate<ProducerEntry> visitor) throws IOException {
        if (filesLeft == 0) {
            return false;
        }
        Path path = oldestFirst.get(filesLeft - 1);
        try (DiskFile file = disk.openForRead(path)) {
            end = Math.min(end, EvictedRecords.wholeBytes(file));
            long stop = Math.max(0, end - STEP_BYTES);
            while (end > stop) {
                ByteBuffer records = EvictedRecords.readBefore(file, end);
                if (!visit(records, path, visitor)) {
                    return false;
                }
                end -= records.limit();
            }
        } catch (NoSuchFileException expired) {
            end = 0;
        }
        if (end == 0) {
            filesLeft--;
            end = Long.MAX_VALUE;
        }
        return filesLeft > 0;
    }

    private boolean visit(ByteBuffer records, Path path, Predicate<ProducerEntry> visitor) throws IOException {
        for (int at = records.limit() - EvictedRecords.BYTES; at >= 0; at -= EvictedRecords.BYTES) {
            if (producerId == ANY_PRODUCER || EvictedRecords.producerId(records, at) == producerId) {
                ProducerEntry entry = EvictedRecords.decode(records, at, path);
                if (entry != null && !visitor.test(entry)) {
                    return false;
                }
            }
        }
        return true;
    }
}
