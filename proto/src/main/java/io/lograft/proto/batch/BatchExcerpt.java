package io.lograft.proto.batch;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Copies some records of a batch into an uncompressed one, with their offsets and timestamps. Used once. */
@NullMarked
public final class BatchExcerpt {
    private byte[] bytes;
    private int size = BatchLayout.RECORDS;
    private int records;

    /** {@code expectedBytes} is a guess at the size of the records. */
    public BatchExcerpt(RecordBatch source, int expectedBytes) {
        this.bytes = new byte[BatchLayout.RECORDS + expectedBytes];
        source.buffer().get(source.position(), bytes, 0, BatchLayout.RECORDS);
    }

    /** Adds the current record of a cursor over the source. */
    public void add(RecordCursor cursor) {
        int end = size + cursor.recordBytes();
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(end, bytes.length + bytes.length / 2));
        }
        cursor.copyRecord(bytes, size);
        size = end;
        records++;
    }

    public ByteBuffer build() {
        ByteBuffer batch = ByteBuffer.wrap(bytes, 0, size);
        int attributes = batch.getShort(BatchLayout.ATTRIBUTES) & ~BatchLayout.COMPRESSION_MASK;
        batch.putInt(BatchLayout.LENGTH, size - BatchLayout.LENGTH_OVERHEAD)
                .putShort(BatchLayout.ATTRIBUTES, (short) attributes)
                .putInt(BatchLayout.RECORD_COUNT, records);
        return batch.putInt(BatchLayout.CRC, RecordBatch.of(batch).computeCrc());
    }
}
