package io.lograft.dataplane.log.producer;

import io.lograft.base.DiskFile;
import io.lograft.dataplane.log.disk.FileFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The records of {@link EvictedFiles}. They have a fixed size, so that a file can be read backwards and past a torn one. */
@NullMarked
final class EvictedRecords {
    static final int BYTES = 128;
    static final int READ_BYTES = 64 << 10;

    private static final byte VERSION = 1;
    private static final int LOG_END_AT = 1;
    private static final int ENTRY_AT = LOG_END_AT + Long.BYTES;
    private static final int CRC_AT = BYTES - Integer.BYTES;

    private EvictedRecords() {}

    static ByteBuffer encode(List<ProducerEntry> entries, long logEndOffset) {
        ByteBuffer records = ByteBuffer.allocate(entries.size() * BYTES);
        for (ProducerEntry entry : entries) {
            int at = records.position();
            ProducerSnapshot.put(records.put(VERSION).putLong(logEndOffset), entry);
            records.position(at + CRC_AT).putInt(FileFormat.crc(records, at, at + CRC_AT));
        }
        return records.flip();
    }

    /** Unverified. */
    static long producerId(ByteBuffer records, int at) {
        return records.getLong(at + ENTRY_AT);
    }

    /** Null if the record is torn or damaged. */
    static @Nullable ProducerEntry decode(ByteBuffer records, int at, Path file) throws IOException {
        return isIntact(records, at)
                ? ProducerSnapshot.get(records.slice(at + ENTRY_AT, CRC_AT - ENTRY_AT), file)
                : null;
    }

    private static boolean isIntact(ByteBuffer records, int at) {
        return records.get(at) == VERSION && records.getInt(at + CRC_AT) == FileFormat.crc(records, at, at + CRC_AT);
    }

    /** The file's size without a partial record. */
    static long wholeBytes(DiskFile file) throws IOException {
        return file.size() / BYTES * BYTES;
    }

    /** The records that end at this position. Zeros stand for what has been truncated meanwhile. */
    static ByteBuffer readBefore(DiskFile file, long end) throws IOException {
        ByteBuffer records = ByteBuffer.allocate((int) Math.min(end, READ_BYTES));
        file.read(records, end - records.capacity());
        return records.clear();
    }

    /** The end of the last intact record that was written while the log ended at or below this offset. */
    static long bytesUpTo(DiskFile file, long logEndOffset) throws IOException {
        long end = wholeBytes(file);
        while (end > 0) {
            ByteBuffer records = readBefore(file, end);
            for (int at = records.limit() - BYTES; at >= 0; at -= BYTES) {
                if (isIntact(records, at) && records.getLong(at + LOG_END_AT) <= logEndOffset) {
                    return end;
                }
                end -= BYTES;
            }
        }
        return 0;
    }
}
