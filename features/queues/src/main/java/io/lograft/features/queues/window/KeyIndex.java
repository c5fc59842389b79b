package io.lograft.features.queues.window;

import java.util.function.LongSupplier;

/** For each key hash among the parked records, their number and the first one's offset. It makes no object for a key, since there can be millions. Not thread-safe. */
final class KeyIndex {
    private static final int CELL_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final int CELLS_MIN = 4;

    /** Open addressing with linear probing; 0 marks a free cell. */
    private long[] keys = new long[CELLS_MIN];

    private long[] firstOffsets = new long[CELLS_MIN];
    private int[] counts = new int[CELLS_MIN];
    private int size;

    long bytes() {
        return (long) CELL_BYTES * (keys.length - CELLS_MIN);
    }

    /** {@link Long#MAX_VALUE} if the key has no record. */
    long firstOffset(long key) {
        int cell = find(key);
        return keys[cell] == 0 ? Long.MAX_VALUE : firstOffsets[cell];
    }

    void add(long key, long offset) {
        int cell = find(key);
        if (keys[cell] != 0) {
            firstOffsets[cell] = Math.min(firstOffsets[cell], offset);
            counts[cell]++;
            return;
        }
        set(cell, key, offset, 1);
        if (++size > keys.length * 4L / 5) {
            resize();
        }
    }

    /** {@code next} gives the first offset among the key's other records, and is asked only if that changes. */
    void remove(long key, long offset, LongSupplier next) {
        int cell = find(key);
        if (--counts[cell] == 0) {
            free(cell);
        } else if (firstOffsets[cell] == offset) {
            firstOffsets[cell] = next.getAsLong();
        }
    }

    private void free(int cell) {
        keys[cell] = 0;
        for (int at = after(cell); keys[at] != 0; at = after(at)) {
            long key = keys[at];
            keys[at] = 0;
            set(find(key), key, firstOffsets[at], counts[at]);
        }
        if (--size < keys.length / 4 && keys.length > CELLS_MIN) {
            resize();
        }
    }

    private void resize() {
        long[] oldKeys = keys;
        long[] oldOffsets = firstOffsets;
        int[] oldCounts = counts;
        int cells = CELLS_MIN + size + size / 2 + size / 4;
        keys = new long[cells];
        firstOffsets = new long[cells];
        counts = new int[cells];
        for (int at = 0; at < oldKeys.length; at++) {
            if (oldKeys[at] != 0) {
                set(find(oldKeys[at]), oldKeys[at], oldOffsets[at], oldCounts[at]);
            }
        }
    }

    private void set(int cell, long key, long firstOffset, int count) {
        keys[cell] = key;
        firstOffsets[cell] = firstOffset;
        counts[cell] = count;
    }

    /** The key's cell, or the free one where it belongs. */
    private int find(long key) {
        int cell = (int) ((((key * 0x9E3779B97F4A7C15L) >>> Integer.SIZE) * keys.length) >>> Integer.SIZE);
        while (keys[cell] != 0 && keys[cell] != key) {
            cell = after(cell);
        }
        return cell;
    }

    private int after(int cell) {
        return cell + 1 == keys.length ? 0 : cell + 1;
    }
}
