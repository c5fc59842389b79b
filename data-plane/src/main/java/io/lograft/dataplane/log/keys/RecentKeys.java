package io.lograft.dataplane.log.keys;

import io.lograft.base.Murmur2;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.zip.CRC32C;

/** The entries of a key index that are not in a file yet, in the order of their offsets. Changed only by the partition's loop. */
public final class RecentKeys {
    /** A hash leaves room in a positive long for an entry's position here, which lets {@link #writeTo} sort primitives. */
    static final int HASH_BITS = 47;

    private static final int POSITION_BITS = Long.SIZE - 1 - HASH_BITS;

    /** A search looks at all entries. Only one large batch takes it beyond this. */
    public static final int USUAL_MAX = 16 << 10;

    public final long startOffset;
    public long endOffset;

    /** The leader epoch of the last batch. */
    public int lastEpoch;

    public long logBytes;

    private long[] hashes = new long[16];
    private long[] offsets = new long[16];
    private int size;

    public RecentKeys(long startOffset) {
        this.startOffset = startOffset;
        this.endOffset = startOffset;
    }

    /** Keys with equal hashes cost only a needless read. */
    public static long hash(byte[] key) {
        CRC32C crc = new CRC32C();
        crc.update(key);
        return ((long) Murmur2.hash(key) << Integer.SIZE ^ crc.getValue() * 0x9E3779B97F4A7C15L)
                >>> (Long.SIZE - HASH_BITS);
    }

    public int size() {
        return size;
    }

    public boolean isFull() {
        return size == 1 << POSITION_BITS;
    }

    public void add(long hash, long offset) {
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * size);
            offsets = Arrays.copyOf(offsets, 2 * size);
        }
        hashes[size] = hash;
        offsets[size++] = offset;
    }

    /** Adds the hash's offsets from {@code from} to below {@code to}, in ascending order. */
    public void find(long hash, long from, long to, Collection<Long> found) {
        int first = Arrays.binarySearch(offsets, 0, size, from);
        for (int i = first < 0 ? -first - 1 : first; i < size; i++) {
            if (hashes[i] == hash && offsets[i] < to) {
                found.add(offsets[i]);
            }
        }
    }

    /** On a worker, once nothing is added any more. */
    public void writeTo(KeyFileWriter writer) throws IOException {
        long[] order = new long[size];
        Arrays.setAll(order, i -> hashes[i] << POSITION_BITS | i);
        Arrays.sort(order);
        for (long entry : order) {
            writer.add(entry >>> POSITION_BITS, offsets[(int) (entry & ((1 << POSITION_BITS) - 1))]);
        }
    }
}
