package io.lograft.dataplane.log.transaction;

import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.disk.FileFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Names a file of aborted transactions. The file repeats these fields, so one left over from before a truncation is recognized. A
 * file that is missing or does not match is rebuilt from the log.
 *
 * @param firstOffset where the oldest of the transactions began
 * @param leaderEpoch of the last marker
 */
public record AbortedPage(long firstOffset, long firstMarker, long lastMarker, int leaderEpoch, int count) {
    public static final int FILE_BYTES_MAX = 16 << 20;
    static final int BYTES = 3 * Long.BYTES + 2 * Integer.BYTES;

    static AbortedPage read(ByteBuffer source) {
        return new AbortedPage(source.getLong(), source.getLong(), source.getLong(), source.getInt(), source.getInt());
    }

    void write(ByteBuffer target) {
        target.putLong(firstOffset)
                .putLong(firstMarker)
                .putLong(lastMarker)
                .putInt(leaderEpoch)
                .putInt(count);
    }

    public ByteBuffer encode(List<AbortedTransaction> entries) {
        ByteBuffer target = ByteBuffer.allocate(
                FileFormat.PREAMBLE_BYTES + BYTES + entries.size() * AbortedTransaction.BYTES + Integer.BYTES);
        FileFormat.putPreamble(target, FileFormat.ABORTED_MAGIC);
        write(target);
        entries.forEach(entry -> entry.write(target));
        FileFormat.putCrc(target);
        return target.flip();
    }

    public List<AbortedTransaction> decode(ByteBuffer source, Path file) throws IOException {
        FileFormat.check(source, FileFormat.ABORTED_MAGIC, file);
        FileFormat.need(source, BYTES, file);
        AbortedPage found = read(source);
        if (!found.equals(this)) {
            throw new CorruptFileException(
                    file, FileFormat.PREAMBLE_BYTES, "it holds " + found + " instead of " + this);
        }
        List<AbortedTransaction> entries = new ArrayList<>();
        while (source.remaining() >= AbortedTransaction.BYTES) {
            entries.add(AbortedTransaction.read(source));
        }
        return entries;
    }
}
