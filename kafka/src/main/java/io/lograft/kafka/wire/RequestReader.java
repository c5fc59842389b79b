package io.lograft.kafka.wire;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/**
 * Reads an untrusted request. A field can be one byte on the wire and dozens in memory, so fields are counted and arrays are
 * bounded. The parsed message shares no memory with the frame.
 */
public final class RequestReader extends ByteBufferAccessor {
    private static final int ARRAY_LENGTH_MAX = 20_000;
    private static final int FIELDS_MAX = 300_000;
    private static final int FIELD_BYTES = 32;

    private final int frameBytes;
    private int fields;
    private int recordBytes;

    public RequestReader(ByteBuffer frame) {
        super(frame);
        this.frameBytes = frame.remaining();
    }

    /** An estimate of the memory that the parsed message takes. */
    public long parsedBytes() {
        return frameBytes + (long) FIELD_BYTES * fields;
    }

    /** The part of {@link #parsedBytes} that is record batches. */
    public int recordBytes() {
        return recordBytes;
    }

    /** The message classes compare an array's length with this before they allocate it. */
    @Override
    public int remaining() {
        return Math.min(super.remaining(), ARRAY_LENGTH_MAX);
    }

    /** Copies, because a slice in the tail cache would keep its whole frame alive. */
    @Override
    public ByteBuffer readByteBuffer(int length) {
        recordBytes += length;
        return ByteBuffer.wrap(readArray(length));
    }

    @Override
    public byte readByte() {
        count();
        return super.readByte();
    }

    @Override
    public short readShort() {
        count();
        return super.readShort();
    }

    @Override
    public int readInt() {
        count();
        return super.readInt();
    }

    @Override
    public long readLong() {
        count();
        return super.readLong();
    }

    @Override
    public int readUnsignedVarint() {
        count();
        return super.readUnsignedVarint();
    }

    private void count() {
        if (++fields > FIELDS_MAX) {
            throw new IllegalArgumentException("the request has more than " + FIELDS_MAX + " fields; split it");
        }
    }
}
