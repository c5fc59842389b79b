package io.lograft.torture.sim;

import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * What a writer puts into a record.
 *
 * @param writer who sent it
 * @param number counts the writer's records, from 0
 */
record SentRecord(int writer, long number) {
    private static final int BYTES = 40;
    private static final int KEYS = 150;
    private static final int TOMBSTONE_EVERY = 7;
    private static final int FUTURE_EVERY = 97;
    private static final long FUTURE_MS = 1_000_000_000_000_000L;

    int key() {
        return (int) (number % KEYS);
    }

    byte[] keyBytes() {
        return new byte[] {(byte) key()};
    }

    boolean isTombstone() {
        return number % TOMBSTONE_EVERY == 0;
    }

    byte[] value() {
        return isTombstone() ? null : toBytes();
    }

    /** A tombstone carries its identity in a header. */
    List<RecordHeader> headers() {
        return isTombstone() ? List.of(new RecordHeader("id", toBytes())) : List.of();
    }

    /** Some records are stamped far in the future. */
    long timestampMs(long nowMs) {
        return number % FUTURE_EVERY == 0 ? nowMs + FUTURE_MS : nowMs;
    }

    /** The inverse of {@link #timestampMs}. */
    static long sentMs(long timestampMs) {
        return timestampMs % FUTURE_MS;
    }

    private byte[] toBytes() {
        return ByteBuffer.allocate(BYTES).putInt(writer).putLong(number).array();
    }

    static SentRecord of(RecordCursor cursor) {
        byte[] value = cursor.valueLength() < 0 ? cursor.headers().get(0).value() : cursor.value();
        ByteBuffer bytes = ByteBuffer.wrap(value);
        return new SentRecord(bytes.getInt(), bytes.getLong());
    }
}
