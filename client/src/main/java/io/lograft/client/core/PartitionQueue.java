package io.lograft.client.core;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The batches of one partition that wait to be taken: the last may still be filled. Guarded by the accumulator's lock. */
final class PartitionQueue {
    private static final int FIRST_BYTES = 1 << 10;

    /** The parts of a merged batch expire with the last one, so the first may expire this much later than it would alone. */
    private static final long MERGED_SPAN_MS = 100;

    /** The first batches of the backlog, and what they take at most as one. */
    private record Run(List<ProducerBatch> batches, int bytes) {}

    private final TopicIdPartition id;
    private final TopicPartition partition;

    /** Batches that are sent as they are, once they are compressed. */
    final ArrayDeque<ProducerBatch> closed = new ArrayDeque<>();

    /** Later closed batches, which are not compressed yet because they may still be merged. */
    final ArrayDeque<ProducerBatch> backlog = new ArrayDeque<>(0);

    /** The topic's {@code max.message.bytes} when the latest batch was begun. */
    int topicBytesMax;

    ProducerBatch open;
    boolean signalled;
    private int lastBytes;
    private long batches;

    PartitionQueue(TopicIdPartition id, TopicPartition partition) {
        this.id = id;
        this.partition = partition;
    }

    TopicIdPartition id() {
        return id;
    }

    TopicPartition partition() {
        return partition;
    }

    /** Removes the batch that is being filled, which gets no more records. */
    ProducerBatch closeOpen() {
        ProducerBatch batch = open;
        lastBytes = batch.sizeInBytes();
        open = null;
        return batch;
    }

    /** What to take for a new batch at first: about what the last one came to. */
    int firstBytes(int limitBytes) {
        return Math.max(FIRST_BYTES, Math.min(limitBytes, lastBytes + lastBytes / 4));
    }

    long nextOrder() {
        return batches++;
    }

    ProducerBatch oldest() {
        if (!closed.isEmpty()) {
            return closed.peek();
        }
        return backlog.isEmpty() ? open : backlog.peek();
    }

    /** Removes the oldest batch; there must be one. */
    ProducerBatch pollOldest() {
        if (!closed.isEmpty()) {
            return closed.poll();
        }
        return backlog.isEmpty() ? closeOpen() : backlog.poll();
    }

    /** Removes the first batch of the backlog, merged with those after it that fit the limit. */
    ProducerBatch pollBacklog(int mergedBytesMax) {
        Run run = firstRun(mergedBytesMax);
        run.batches().forEach(batch -> backlog.poll());
        return run.batches().size() == 1 ? run.batches().get(0) : new ProducerBatch(run.batches(), run.bytes());
    }

    /** The most that the next batch to be sent takes; 0 if there is none. */
    int nextBytes(int mergedBytesMax) {
        if (closed.isEmpty() && !backlog.isEmpty()) {
            return firstRun(mergedBytesMax).bytes();
        }
        ProducerBatch next = oldest();
        if (next == null) {
            return 0;
        }
        return next.isReady() ? next.sizeInBytes() : next.uncompressedBytes();
    }

    private Run firstRun(int mergedBytesMax) {
        ProducerBatch first = backlog.getFirst();
        List<ProducerBatch> batches = new ArrayList<>();
        long bytes = 0;
        int records = 0;
        for (ProducerBatch batch : backlog) {
            long merged = batches.isEmpty() ? batch.sizeInBytes() : bytes + batch.bytesBehind(first, records);
            boolean fits = merged <= Math.min(mergedBytesMax, topicBytesMax)
                    && batch.createdMs() - first.createdMs() <= MERGED_SPAN_MS;
            if (!fits && !batches.isEmpty()) {
                break;
            }
            batches.add(batch);
            bytes = merged;
            records += batch.recordCount();
        }
        return new Run(batches, (int) bytes);
    }
}
