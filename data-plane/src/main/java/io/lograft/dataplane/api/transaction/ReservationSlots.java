package io.lograft.dataplane.api.transaction;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * Where the reservations of {@code Publish} producers are stored. A fixed number of slots bounds them without expiry: IDs are issued
 * in ascending blocks, so a producer usually replaces one that was opened long before it.
 */
@NullMarked
public final class ReservationSlots {
    private static final int COUNT = 1 << 16;

    /** No UTF-8 text has this byte, so the key is no transactional ID. */
    private static final byte KEY_PREFIX = (byte) 0xFF;

    private ReservationSlots() {}

    public static int of(long producerId) {
        return Math.floorMod(producerId, COUNT);
    }

    /** The slot's key in the internal topic. */
    public static byte[] key(int slot) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(KEY_PREFIX)
                .putInt(slot)
                .array();
    }

    public static boolean isKey(byte[] key) {
        return key.length > 0 && key[0] == KEY_PREFIX;
    }

    public static int ofKey(byte[] key) {
        return ByteBuffer.wrap(key).getInt(1);
    }
}
