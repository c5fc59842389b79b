package io.lograft.proto.batch;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the structure of a batch's records and reports their offsets and timestamps. Unlike {@link RecordCursor} it skips
 * keys, values and headers, so it holds only one decompressed block at a time. Not thread-safe.
 */
@NullMarked
public final class RecordScanner {
    /** Only an unframed Snappy batch, which is a single block, comes near this. LZ4 blocks have at most 4 MiB. */
    public static final int BLOCK_BYTES_MAX = 16 << 20;

    private static final byte[] NO_BYTES = {};
    private static final Blocks NO_BLOCKS = into -> false;

    private final Map<Compression, Codec> codecs = new EnumMap<>(Compression.class);
    private final BoundedBytes block;
    private Blocks blocks = NO_BLOCKS;
    private byte[] bytes = NO_BYTES;
    private int at;
    private int end;

    /** Position of {@code bytes[0]} within the decompressed records. */
    private long origin;

    private long decompressedBytesMax;
    private final RecordPart.Bytes headerName = new RecordPart.Bytes(RecordPart.HEADER_BYTES_MAX);
    private @Nullable RecordPart key;
    private @Nullable RecordPart value;

    /** Receives the records of a batch in order. */
    public interface Visitor {
        /** Returns whether the scan should continue. */
        boolean visit(long offset, long timestampMs, boolean hasKey);
    }

    public RecordScanner() {
        this(BLOCK_BYTES_MAX);
    }

    /** With another limit than {@link #BLOCK_BYTES_MAX}. */
    public RecordScanner(int blockBytesMax) {
        this.block = new BoundedBytes(blockBytesMax);
    }

    /** The decompressed size of the records that the last scan visited. */
    public long scannedBytes() {
        return position();
    }

    /**
     * Visits the records of a batch.
     *
     * @throws LograftException {@link ErrorCode#INVALID_BATCH} if they are malformed, {@link ErrorCode#BATCH_TOO_LARGE} if
     *     they decompress to more than the limit, {@link ErrorCode#UNSUPPORTED_COMPRESSION} if the codec is unavailable
     */
    public void scan(RecordBatch batch, long decompressedBytesMax, Visitor visitor) {
        this.decompressedBytesMax = decompressedBytesMax;
        try (Blocks opened = open(batch)) {
            blocks = opened;
            scanRecords(batch, visitor);
        } catch (IOException malformed) {
            throw new LograftException(
                    ErrorCode.INVALID_BATCH,
                    "the records of the batch are malformed: " + RecordDecompressor.reason(malformed)
                            + "; correct the producer's encoding of record format v2",
                    malformed);
        } catch (BoundedBytes.FullException full) {
            throw tooLarge("one block of the batch", block.limit());
        } finally {
            blocks = NO_BLOCKS;
            bytes = NO_BYTES;
            block.clear();
        }
    }

    /** As above, and fills the parts before each visit. */
    public void scan(
            RecordBatch batch,
            long decompressedBytesMax,
            @Nullable RecordPart key,
            @Nullable RecordPart value,
            Visitor visitor) {
        this.key = key;
        this.value = value;
        try {
            scan(batch, decompressedBytesMax, visitor);
        } finally {
            this.key = null;
            this.value = null;
        }
    }

    private Blocks open(RecordBatch batch) throws IOException {
        Compression compression = batch.compression();
        if (compression == null) {
            throw new IOException("compression codec " + batch.codecNumber() + " is unknown");
        }
        bytes = RecordDecompressor.source(batch);
        at = RecordDecompressor.from(batch);
        origin = -at;
        int length = RecordDecompressor.length(batch);
        if (compression == Compression.NONE) {
            end = at + length;
            return NO_BLOCKS;
        }
        end = at;
        return codecs.computeIfAbsent(compression, kind -> Codecs.make(kind, kind.defaultLevel()))
                .blocks(bytes, at, length);
    }

    private void scanRecords(RecordBatch batch, Visitor visitor) throws IOException {
        boolean appendTime = batch.isLogAppendTime();
        long baseTimestampMs = appendTime ? batch.maxTimestamp() : batch.baseTimestamp();
        long baseOffset = batch.baseOffset();
        int lastDelta = batch.lastOffsetDelta();
        int count = batch.recordCount();
        long previousDelta = -1;
        for (int i = 0; i < count; i++) {
            int length = readNumber("record length", 1, Integer.MAX_VALUE);
            long recordEnd = position() + length;
            skip(1); // attributes
            long timestampDelta = readVarlong();
            previousDelta = readNumber("offset delta", previousDelta + 1, lastDelta);
            boolean hasKey = readField("key length", -1, recordEnd, dataOf(key));
            readField("value length", -1, recordEnd, dataOf(value));
            skipHeaders(recordEnd);
            if (!visitor.visit(
                    baseOffset + previousDelta, baseTimestampMs + (appendTime ? 0 : timestampDelta), hasKey)) {
                return;
            }
        }
        if (hasMore()) {
            throw new IOException("bytes follow the last of its " + count + " records");
        }
    }

    private void skipHeaders(long recordEnd) throws IOException {
        for (int left = readNumber("header count", 0, recordEnd - position()); left > 0; left--) {
            readField("header key length", 0, recordEnd, key == null && value == null ? null : headerName);
            readField("header value length", -1, recordEnd, headerOf(isNamed(key) ? key : value));
        }
        if (position() != recordEnd) {
            throw new IOException("a record's fields end at byte " + position() + ", its length says " + recordEnd);
        }
    }

    private static RecordPart.@Nullable Bytes dataOf(@Nullable RecordPart part) {
        if (part == null) {
            return null;
        }
        part.header.length = -1;
        return part.data;
    }

    private boolean isNamed(@Nullable RecordPart part) {
        return part != null && part.headerName.equals(headerName.view);
    }

    private RecordPart.@Nullable Bytes headerOf(@Nullable RecordPart part) {
        return part != null && isNamed(part) ? part.header : null;
    }

    /** Skips what {@code into} does not keep. Returns false if the field is null. */
    private boolean readField(String name, int lengthMin, long recordEnd, RecordPart.@Nullable Bytes into)
            throws IOException {
        int length = readNumber(name, lengthMin, recordEnd - position());
        int kept = into == null ? 0 : into.reset(length);
        for (int copied = 0; into != null && copied < kept; ) {
            requireMore();
            int now = Math.min(kept - copied, end - at);
            into.view.put(copied, bytes, at, now);
            at += now;
            copied += now;
        }
        skip(Math.max(0, length) - kept);
        return length >= 0;
    }

    private int readNumber(String name, long min, long max) throws IOException {
        long value = readVarlong();
        if (value < min || value > max) {
            throw new IOException(name + " " + value + " is not between " + min + " and " + max);
        }
        return (int) value;
    }

    private long readVarlong() throws IOException {
        long raw = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (at == end) {
                requireMore();
            }
            byte next = bytes[at++];
            raw |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return (raw >>> 1) ^ -(raw & 1);
            }
        }
        throw new IOException("a varint has more than 10 bytes");
    }

    private void skip(int length) throws IOException {
        int left = length;
        while (left > end - at) {
            left -= end - at;
            at = end;
            requireMore();
        }
        at += left;
    }

    private long position() {
        return origin + at;
    }

    private void requireMore() throws IOException {
        if (!hasMore()) {
            throw new IOException("they end at byte " + position() + ", before the last record does");
        }
    }

    private boolean hasMore() throws IOException {
        while (at == end) {
            block.clear();
            if (!blocks.next(block)) {
                return false;
            }
            origin += end;
            bytes = block.array();
            at = 0;
            end = block.size();
            if (origin + end > decompressedBytesMax) {
                throw tooLarge("the batch", decompressedBytesMax);
            }
        }
        return true;
    }

    private static LograftException tooLarge(String what, long limit) {
        return new LograftException(
                ErrorCode.BATCH_TOO_LARGE,
                what + " decompresses to more than " + limit + " bytes; send fewer records in one batch");
    }
}
