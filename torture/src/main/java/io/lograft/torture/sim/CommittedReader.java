package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.ConsumerCore;
import io.lograft.client.core.Fetched;
import io.lograft.client.core.OffsetSpec;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Reads partitions of the main topic with read_committed, and checks every batch. */
@NullMarked
final class CommittedReader {
    private final TransactionHistory history;
    private final ConsumerCore consumer;
    private final TopicId topic;
    private final Map<Integer, Long> positions = new TreeMap<>();
    private final long[] generations = new long[TransactionWorkload.PARTITIONS];

    CommittedReader(SimulatedClient client, TransactionHistory history, TopicId topic) {
        this.history = history;
        this.consumer = client.consumer(true);
        this.topic = topic;
    }

    /** By partition. */
    Map<Integer, Long> positions() {
        return new TreeMap<>(positions);
    }

    /** Reads exactly these partitions, from these offsets. */
    void assign(Map<Integer, Long> offsets) {
        positions.clear();
        positions.putAll(offsets);
        consumer.assign(positions.keySet().stream()
                .map(index -> new TopicPartition(Workload.TOPIC, index))
                .toList());
        positions.forEach((index, offset) ->
                consumer.seek(new TopicPartition(Workload.TOPIC, index), ++generations[index], offset));
    }

    /** The values that have arrived. */
    List<Long> poll() {
        List<Long> values = new ArrayList<>();
        for (Fetched next = consumer.queue().poll();
                next != null;
                next = consumer.queue().poll()) {
            int index = next.partition().partition();
            Long position = positions.get(index);
            if (position != null && next.generation() == generations[index]) {
                positions.put(index, take(next, position, values));
            }
            next.release().run();
        }
        return values;
    }

    private long take(Fetched next, long from, List<Long> values) {
        int index = next.partition().partition();
        if (next.failure() != null) {
            if (next.failure().code() != ErrorCode.OFFSET_OUT_OF_RANGE) {
                throw next.failure();
            }
            consumer.seek(next.partition(), ++generations[index], OffsetSpec.EARLIEST);
            return from;
        }
        if (next.batches() == null) {
            return next.position();
        }
        long position = from;
        RecordBatch batch = new RecordBatch();
        RecordCursor records = new RecordCursor();
        for (int at = next.batches().position(); at < next.batches().limit(); at = batch.endPosition()) {
            history.onRead(
                    new TopicIdPartition(topic, index), position, batch.wrap(next.batches(), at), "ReadCommitted");
            position = batch.nextOffset();
            records.reset(batch);
            while (!batch.isControl() && records.next()) {
                values.add(TransactionHistory.valueOf(records));
            }
        }
        return position;
    }
}
