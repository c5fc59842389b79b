package io.lograft.proto.batch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds a batch from a stream of records, and holds only their compressed form. Not thread-safe. */
@NullMarked
final class RecordOutput extends OutputStream {
    private final BoundedBytes bytes;
    private boolean full;

    /** Writes the uncompressed records of the new batch. */
    interface Records {
        void writeTo(OutputStream target) throws IOException;
    }

    private RecordOutput(int bytesMax) {
        this.bytes = new BoundedBytes(bytesMax);
    }

    /** These records under a copy of the original's header, without a valid CRC; null if that takes more than {@code bytesMax}. */
    static @Nullable ByteBuffer batch(RecordBatch original, Compression compression, int bytesMax, Records records) {
        RecordOutput output = new RecordOutput(Math.max(0, bytesMax - BatchLayout.RECORDS));
        try (OutputStream target = compression == Compression.NONE
                ? output
                : Codecs.make(compression, compression.defaultLevel()).compressing(output)) {
            records.writeTo(target);
        } catch (IOException damaged) {
            throw StreamedRecords.unreadable(original, damaged);
        }
        if (output.full) {
            return null;
        }
        ByteBuffer batch = ByteBuffer.allocate(BatchLayout.RECORDS + output.bytes.size())
                .put(original.buffer().slice(original.position(), BatchLayout.RECORDS))
                .put(output.bytes.array(), 0, output.bytes.size())
                .flip();
        return batch.putInt(BatchLayout.LENGTH, batch.limit() - BatchLayout.LENGTH_OVERHEAD)
                .putShort(BatchLayout.ATTRIBUTES, (short)
                        ((original.attributes() & ~BatchLayout.COMPRESSION_MASK) | compression.number()));
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int from, int length) {
        // An exception would keep a compressor from closing, and from freeing its native memory.
        full |= length > bytes.limit() - bytes.size();
        if (!full) {
            bytes.put(source, from, length);
        }
    }
}
