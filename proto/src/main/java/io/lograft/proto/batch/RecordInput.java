package io.lograft.proto.batch;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.NullMarked;

/** The decompressed records of a batch as a stream, which holds one block at a time. Not thread-safe. */
@NullMarked
final class RecordInput extends InputStream {
    private final BoundedBytes block = new BoundedBytes(BatchSizes.BYTES_MAX);
    private final Blocks blocks;
    private int at;
    private long position;

    RecordInput(RecordBatch batch) throws IOException {
        byte[] source = RecordDecompressor.source(batch);
        int from = RecordDecompressor.from(batch);
        int length = RecordDecompressor.length(batch);
        Compression compression = batch.compression();
        blocks = compression == Compression.NONE
                ? Blocks.of(new ByteArrayInputStream(source, from, length))
                : Codecs.make(compression, compression.defaultLevel()).blocks(source, from, length);
    }

    /** The number of bytes read so far. */
    long position() {
        return position;
    }

    @Override
    public int read() throws IOException {
        if (!fill()) {
            return -1;
        }
        position++;
        return block.array()[at++] & 0xFF;
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, block.size() - at);
        System.arraycopy(block.array(), at, target, from, count);
        at += count;
        position += count;
        return count;
    }

    /** Passes on exactly this many bytes. */
    void transfer(long length, OutputStream target) throws IOException {
        for (long left = length; left > 0; ) {
            if (!fill()) {
                throw new EOFException("the records end at byte " + position);
            }
            int count = (int) Math.min(left, block.size() - at);
            target.write(block.array(), at, count);
            at += count;
            position += count;
            left -= count;
        }
    }

    private boolean fill() throws IOException {
        while (at == block.size()) {
            block.clear();
            at = 0;
            if (!blocks.next(block)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        blocks.close();
    }
}
