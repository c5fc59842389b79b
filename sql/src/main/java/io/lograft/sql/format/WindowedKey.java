package io.lograft.sql.format;

import io.lograft.sql.schema.Relation;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** A key of Kafka Streams: the key itself, then a session's end, then the window's start, both as big-endian milliseconds. */
record WindowedKey(long sizeMs, int startIndex, int endIndex) {
    static @Nullable WindowedKey of(Relation relation) {
        Long sizeMs = relation.key().layout().windowMs();
        return sizeMs == null
                ? null
                : new WindowedKey(
                        sizeMs,
                        relation.indexOf(Relation.WINDOW_BOUNDS.get(0)),
                        relation.indexOf(Relation.WINDOW_BOUNDS.get(1)));
    }

    private int length() {
        return sizeMs == 0 ? 2 * Long.BYTES : Long.BYTES;
    }

    /** Sets the row's bounds, and returns the record without them. */
    ConsumerRecord<byte[], byte[]> read(ConsumerRecord<byte[], byte[]> record, GenericRowData row) {
        byte[] key = record.key();
        if (key.length < length()) {
            throw new BadRecord(
                    "the key has " + key.length + " bytes, which cannot include a window; check window_type");
        }
        long start = ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
        row.setField(startIndex, start);
        row.setField(endIndex, sizeMs == 0 ? ByteBuffer.wrap(key).getLong(key.length - length()) : start + sizeMs);
        return new ConsumerRecord<>(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.timestampType(),
                -1,
                -1,
                Arrays.copyOf(key, key.length - length()),
                record.value(),
                record.headers(),
                record.leaderEpoch());
    }

    byte @Nullable [] write(byte @Nullable [] key, RowData row) {
        if (key == null || row.isNullAt(startIndex) || (sizeMs == 0 && row.isNullAt(endIndex))) {
            return null;
        }
        ByteBuffer windowed = ByteBuffer.allocate(key.length + length()).put(key);
        if (sizeMs == 0) {
            windowed.putLong(row.getLong(endIndex));
        }
        return windowed.putLong(row.getLong(startIndex)).array();
    }
}
