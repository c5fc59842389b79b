package io.lograft.dataplane.log.keys;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.disk.FileFormat;
import io.lograft.dataplane.log.disk.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * One immutable file of a key index: the hash and offset of each keyed record in a range of offsets, sorted. FORMAT.md has the layout.
 *
 * @param generation which build of the index it belongs to
 * @param lastEpoch the leader epoch of the range's last offset, by which a truncation is recognized
 * @param committed whether the range was below the high watermark when the file was written
 */
public record KeyFile(
        Path path, int generation, long startOffset, long endOffset, int lastEpoch, boolean committed, long entries) {
    public static final String SUFFIX = ".keys";
    static final int ENTRY_BYTES = 2 * Long.BYTES;
    static final int PAGE_ENTRIES = 255;
    static final int PAGE_BYTES = 4_096;
    static final int HEADER_BYTES = FileFormat.PREAMBLE_BYTES + 3 * Long.BYTES + 3 * Integer.BYTES + 1;

    KeyFile withEntries(long count) {
        return new KeyFile(path, generation, startOffset, endOffset, lastEpoch, committed, count);
    }

    ByteBuffer header() {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        FileFormat.putPreamble(header, FileFormat.KEYS_MAGIC);
        header.putInt(generation).putLong(startOffset).putLong(endOffset).putInt(lastEpoch);
        header.put((byte) (committed ? 1 : 0)).putLong(entries);
        FileFormat.putCrc(header);
        return header.flip();
    }

    /** The header is page 0. */
    static long positionOf(long page) {
        return (page + 1) * PAGE_BYTES;
    }

    /** It covers the file's name and the page's number, so that no other page can be taken for this one. */
    int checksum(long page, ByteBuffer content) {
        CRC32C crc = new CRC32C();
        crc.update(content.slice(0, PAGE_BYTES - Integer.BYTES));
        return (int) crc.getValue() ^ String.valueOf(path.getFileName()).hashCode() ^ Long.hashCode(page);
    }

    /** The complete files of a replica's directory. Deletes the others. Blocks. */
    public static List<KeyFile> list(Disk disk, Path directory) throws IOException {
        List<KeyFile> files = new ArrayList<>();
        for (String name : disk.isDirectory(directory) ? disk.list(directory) : List.<String>of()) {
            try {
                if (name.endsWith(SUFFIX)) {
                    files.add(read(disk, directory.resolve(name)));
                }
            } catch (CorruptFileException | NoSuchFileException incomplete) {
                disk.delete(directory.resolve(name));
            }
        }
        return files;
    }

    private static KeyFile read(Disk disk, Path path) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        try (DiskFile file = disk.openForRead(path)) {
            try {
                WholeFile.readFully(file, header, 0, path);
            } catch (IOException unreadable) {
                throw new CorruptFileException(path, 0, "the header cannot be read: " + unreadable.getMessage());
            }
        }
        FileFormat.check(header.flip(), FileFormat.KEYS_MAGIC, path);
        return new KeyFile(
                path,
                header.getInt(),
                header.getLong(),
                header.getLong(),
                header.getInt(),
                header.get() != 0,
                header.getLong());
    }
}
