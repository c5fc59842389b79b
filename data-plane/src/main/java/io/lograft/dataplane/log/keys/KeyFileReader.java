package io.lograft.dataplane.log.keys;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.disk.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Reads the entries of a {@link KeyFile}, and holds one page. Blocks; not thread-safe. */
public final class KeyFileReader implements AutoCloseable {
    /** After so many estimates, a search bisects: one frequent key makes the hashes uneven. */
    private static final int ESTIMATES_MAX = 4;

    /** A file that is missing, damaged or unreadable. */
    public static final class UnusableException extends IOException {
        private static final long serialVersionUID = 1;

        public final transient KeyFile file;

        UnusableException(KeyFile file, IOException cause) {
            super(cause.getMessage(), cause);
            this.file = file;
        }
    }

    private final Disk disk;
    private final KeyFile source;
    private final ByteBuffer page = ByteBuffer.allocate(KeyFile.PAGE_BYTES);
    private @Nullable DiskFile file;
    private long loaded = -1;

    public KeyFileReader(Disk disk, KeyFile source) {
        this.disk = disk;
        this.source = source;
    }

    long entries() {
        return source.entries();
    }

    long hash(long entry) throws IOException {
        return page.getLong(load(entry));
    }

    long offset(long entry) throws IOException {
        return page.getLong(load(entry) + Long.BYTES);
    }

    /** Adds the hash's offsets from {@code from} to below {@code to}, in the given direction, until {@code found} has {@code max}. */
    public void find(long hash, long from, long to, boolean descending, int max, Collection<Long> found)
            throws IOException {
        int direction = descending ? -1 : 1;
        long entry = descending ? firstFrom(hash, to) - 1 : firstFrom(hash, from);
        for (; entry >= 0 && entry < entries() && found.size() < max && hash(entry) == hash; entry += direction) {
            long offset = offset(entry);
            if (offset < from || offset >= to) {
                return;
            }
            found.add(offset);
        }
    }

    /** The first entry that is not below this one. Hashes are evenly spread, so its page is estimated without an index in memory. */
    private long firstFrom(long hash, long offset) throws IOException {
        long low = 0;
        long high = entries();
        long lowHash = 0;
        long highHash = 1L << RecentKeys.HASH_BITS;
        for (int estimates = 0; low < high; estimates++) {
            double share = estimates < ESTIMATES_MAX ? (hash - lowHash) / (highHash - lowHash + 1.0) : 0.5;
            long guess = low + (long) (share * (high - low));
            long first = Math.max(low, guess - guess % KeyFile.PAGE_ENTRIES);
            long last = Math.min(high, guess - guess % KeyFile.PAGE_ENTRIES + KeyFile.PAGE_ENTRIES) - 1;
            if (isBelow(last, hash, offset)) {
                low = last + 1;
                lowHash = hash(last);
            } else if (!isBelow(first, hash, offset)) {
                high = first;
                highHash = hash(first);
            } else {
                while (isBelow(first, hash, offset)) {
                    first++;
                }
                return first;
            }
        }
        return low;
    }

    private boolean isBelow(long entry, long hash, long offset) throws IOException {
        return hash(entry) < hash || (hash(entry) == hash && offset(entry) < offset);
    }

    /** Returns the entry's position in the page. */
    private int load(long entry) throws IOException {
        long number = entry / KeyFile.PAGE_ENTRIES;
        if (number != loaded) {
            try {
                read(number);
            } catch (IOException failure) {
                // A file that cannot be opened for now, as when handles are short, is not damaged.
                throw file != null || failure instanceof NoSuchFileException
                        ? new UnusableException(source, failure)
                        : failure;
            }
            loaded = number;
        }
        return (int) (entry - number * KeyFile.PAGE_ENTRIES) * KeyFile.ENTRY_BYTES;
    }

    private void read(long number) throws IOException {
        if (file == null) {
            file = disk.openForRead(source.path());
        }
        WholeFile.readFully(file, page.clear(), KeyFile.positionOf(number), source.path());
        if (page.getInt(KeyFile.PAGE_BYTES - Integer.BYTES) != source.checksum(number, page)) {
            throw new CorruptFileException(source.path(), KeyFile.positionOf(number), "the page's checksum is wrong");
        }
    }

    /** The next read opens the file again. */
    @Override
    public void close() throws IOException {
        DiskFile open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }
}
