package io.lograft.features.tiering.partition;

import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.tier.v1.Extent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The batches of one extent, and which of them are aborted. */
record Block(ByteBuffer batches, BitSet aborted) {
    static Block of(Extent extent, ByteBuffer content) {
        int bytes = extent.getBatchBytes();
        return new Block(
                content.slice(content.position(), bytes),
                BitSet.valueOf(content.slice(content.position() + bytes, extent.getLength() - bytes)));
    }

    /** Each batch of these buffers, in a view of its own. */
    static List<RecordBatch> split(List<ByteBuffer> buffers) {
        List<RecordBatch> all = new ArrayList<>();
        for (ByteBuffer buffer : buffers) {
            for (int at = buffer.position();
                    at < buffer.limit();
                    at = all.get(all.size() - 1).endPosition()) {
                all.add(new RecordBatch().wrap(buffer, at));
            }
        }
        return all;
    }

    static ByteBuffer bytesOf(RecordBatch batch) {
        return batch.buffer().slice(batch.position(), batch.sizeInBytes());
    }

    static ByteBuffer copyOf(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    static ByteBuffer emptied(RecordBatch batch) {
        return EmptyBatch.of(batch.baseOffset(), batch.nextOffset(), batch.leaderEpoch());
    }

    /** What {@link ReplicaLog#read} returns, or with {@code committed} {@link ReplicaLog#readCommitted}: one buffer for each batch. */
    List<ByteBuffer> select(long offset, long boundOffset, int maxBytes, boolean committed) {
        List<ByteBuffer> selected = new ArrayList<>();
        RecordBatch batch = new RecordBatch();
        long bytes = 0;
        for (int at = 0, index = 0; at < batches.limit(); at = batch.endPosition(), index++) {
            if (batch.wrap(batches, at).nextOffset() > offset) {
                bytes += batch.sizeInBytes();
                if (batch.nextOffset() > boundOffset || (bytes > maxBytes && !selected.isEmpty())) {
                    break;
                }
                selected.add(committed && aborted.get(index) ? emptied(batch) : bytesOf(batch));
            }
        }
        return selected;
    }
}
