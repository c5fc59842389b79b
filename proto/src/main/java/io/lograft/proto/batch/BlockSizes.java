package io.lograft.proto.batch;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.NullMarked;

/** Reads from a batch's framing how much memory its decompression holds at once. The bytes may be malformed. */
@NullMarked
public final class BlockSizes {
    private static final int XERIAL_HEADER_BYTES = 16;
    private static final int XERIAL_MAGIC = 0x82534E41;
    private static final int ZSTD_DESCRIPTOR = 4;
    private static final int ZSTD_SINGLE_SEGMENT = 0x20;
    private static final int ZSTD_HEADER_BYTES_MAX = 17;

    private BlockSizes() {}

    /** The largest Snappy block, or the window of the first Zstandard frame, up to {@link BatchSizes#BYTES_MAX}. 0 for codecs with small blocks. */
    public static int largest(RecordBatch batch) {
        Compression compression = batch.compression();
        if (compression != Compression.SNAPPY && compression != Compression.ZSTD) {
            return 0;
        }
        ByteBuffer records =
                batch.buffer().slice(batch.position() + BatchLayout.RECORDS, RecordDecompressor.length(batch));
        long bytes = compression == Compression.SNAPPY ? snappy(records) : zstd(records.order(ByteOrder.LITTLE_ENDIAN));
        return (int) Math.min(BatchSizes.BYTES_MAX, bytes);
    }

    private static long snappy(ByteBuffer records) {
        if (records.limit() < XERIAL_HEADER_BYTES || records.getInt(0) != XERIAL_MAGIC) {
            return snappyBlock(records, 0);
        }
        long largest = 0;
        for (long at = 0; at + Integer.BYTES < records.limit(); ) {
            int length = records.getInt((int) at);
            if (length == XERIAL_MAGIC) {
                at += XERIAL_HEADER_BYTES;
            } else {
                largest = Math.max(largest, snappyBlock(records, (int) at + Integer.BYTES));
                at += Integer.BYTES + Integer.toUnsignedLong(length);
            }
        }
        return largest;
    }

    /** A block starts with its decompressed length as a varint. */
    private static long snappyBlock(ByteBuffer records, int from) {
        long length = 0;
        int next = -1;
        for (int i = 0; next < 0 && i <= Integer.BYTES && from + i < records.limit(); i++) {
            next = records.get(from + i);
            length |= (next & 0x7FL) << (7 * i);
        }
        return length;
    }

    /** RFC 8878, section 3.1.1.1. */
    private static long zstd(ByteBuffer records) {
        if (records.limit() < ZSTD_HEADER_BYTES_MAX) {
            return 0;
        }
        int descriptor = records.get(ZSTD_DESCRIPTOR) & 0xFF;
        if ((descriptor & ZSTD_SINGLE_SEGMENT) == 0) {
            int window = records.get(ZSTD_DESCRIPTOR + 1) & 0xFF;
            return (8L + (window & 7)) << (7 + (window >> 3));
        }
        // The window is the content, whose size follows the dictionary ID. Below four bytes it is small.
        int dictionaryBytes = (1 << (descriptor & 3)) >> 1;
        return descriptor >> 6 < 2 ? 0 : Integer.toUnsignedLong(records.getInt(ZSTD_DESCRIPTOR + 1 + dictionaryBytes));
    }
}
