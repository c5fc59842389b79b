package io.lograft.proto.batch;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.LongSummaryStatistics;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads and rewrites a batch that is too large to decompress at once. {@link RecordScanner} must have accepted it. Not thread-safe. */
@NullMarked
public final class StreamedRecords implements KeyedRecords, AutoCloseable {
    private static final OutputStream NOWHERE = OutputStream.nullOutputStream();
    private static final int UNREAD = -2;

    /** A length, the attributes, and three more varints. */
    private static final int PREFIX_BYTES_MAX = 32;

    private final RecordBatch batch;
    private final RecordInput input;
    private final byte[] prefix = new byte[PREFIX_BYTES_MAX];
    private int remaining;
    private long recordEnd;
    private long keyEnd;
    private byte attributes;
    private long timestampDelta;
    private int offsetDelta;
    private int keyLength;
    private int valueLength;

    /** The batch must stay unchanged until this is closed. */
    public StreamedRecords(RecordBatch batch) {
        this.batch = batch;
        this.remaining = batch.recordCount();
        try {
            this.input = new RecordInput(batch);
        } catch (IOException damaged) {
            throw unreadable(batch, damaged);
        }
    }

    /** As {@link BatchRewriter#rewrite}, but null if the result would take more than {@code bytesMax}. */
    public static @Nullable ByteBuffer rewrite(RecordBatch batch, BitSet kept, long deleteHorizonMs, int bytesMax) {
        long baseTimestamp = deleteHorizonMs == BatchRewriter.SAME_HORIZON ? batch.baseTimestamp() : deleteHorizonMs;
        LongSummaryStatistics timestamps = new LongSummaryStatistics();
        ByteBuffer rewritten =
                RecordOutput.batch(batch, kept.isEmpty() ? Compression.NONE : batch.compression(), bytesMax, target -> {
                    try (StreamedRecords records = new StreamedRecords(batch)) {
                        for (int i = 0; i < kept.length() && records.next(); i++) {
                            if (kept.get(i)) {
                                timestamps.accept(records.copyTo(target, baseTimestamp));
                            }
                        }
                    }
                });
        return rewritten == null
                ? null
                : BatchRewriter.seal(
                        rewritten, batch, (int) timestamps.getCount(), timestamps.getMax(), deleteHorizonMs);
    }

    @Override
    public boolean next() {
        if (remaining == 0) {
            return false;
        }
        remaining--;
        transfer(recordEnd, NOWHERE);
        long length = readVarlong();
        recordEnd = input.position() + length;
        attributes = (byte) readByte();
        timestampDelta = readVarlong();
        offsetDelta = (int) readVarlong();
        keyLength = (int) readVarlong();
        keyEnd = input.position() + Math.max(0, keyLength);
        valueLength = UNREAD;
        return true;
    }

    @Override
    public long offset() {
        return batch.baseOffset() + offsetDelta;
    }

    @Override
    public int keyLength() {
        return keyLength;
    }

    @Override
    public void digestKey(MessageDigest digest) {
        if (input.position() != keyEnd - keyLength) {
            throw new IllegalStateException("the key of offset " + offset() + " has been passed");
        }
        transfer(keyEnd, new DigestOutputStream(NOWHERE, digest));
    }

    @Override
    public int valueLength() {
        if (valueLength == UNREAD) {
            transfer(keyEnd, NOWHERE);
            valueLength = (int) readVarlong();
        }
        return valueLength;
    }

    /** Writes the record that {@link #next} has just begun, and returns its timestamp. */
    private long copyTo(OutputStream target, long baseTimestamp) throws IOException {
        long timestamp = batch.baseTimestamp() + timestampDelta;
        long delta = batch.isLogAppendTime() ? timestampDelta : timestamp - baseTimestamp;
        int rest = (int) (recordEnd - input.position());
        int end = Varints.write(
                prefix, 0, 1 + Varints.sizeOf(delta) + Varints.sizeOf(offsetDelta) + Varints.sizeOf(keyLength) + rest);
        prefix[end] = attributes;
        end = Varints.write(prefix, end + 1, delta);
        end = Varints.write(prefix, end, offsetDelta);
        target.write(prefix, 0, Varints.write(prefix, end, keyLength));
        input.transfer(rest, target);
        return timestamp;
    }

    private long readVarlong() {
        long raw = 0;
        int next = 0x80;
        for (int shift = 0; next >= 0x80; shift += 7) {
            next = readByte();
            raw |= (next & 0x7FL) << shift;
        }
        return (raw >>> 1) ^ -(raw & 1);
    }

    private int readByte() {
        try {
            int next = input.read();
            if (next < 0) {
                throw new EOFException();
            }
            return next;
        } catch (IOException damaged) {
            throw unreadable(batch, damaged);
        }
    }

    private void transfer(long end, OutputStream target) {
        try {
            input.transfer(end - input.position(), target);
        } catch (IOException damaged) {
            throw unreadable(batch, damaged);
        }
    }

    static LograftException unreadable(RecordBatch batch, IOException damaged) {
        return new LograftException(
                ErrorCode.CORRUPT_BATCH,
                "the batch at offset " + batch.baseOffset() + " cannot be read: " + RecordDecompressor.reason(damaged),
                damaged);
    }

    @Override
    public void close() {
        try {
            input.close();
        } catch (IOException damaged) {
            throw unreadable(batch, damaged);
        }
    }
}
