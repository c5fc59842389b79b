package io.lograft.kafka;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Two partitions whose batches have one record each and are committed at once. A read returns one batch. */
public final class ScriptedLogs {
    private final List<List<ByteBuffer>> partitions = List.of(new ArrayList<>(), new ArrayList<>());
    private final List<Subscription> parked = new ArrayList<>();

    public static ByteBuffer batch(int valueBytes) {
        BatchBuilder builder = new BatchBuilder(valueBytes + 100, valueBytes + 200);
        builder.tryAppend(1, null, new byte[valueBytes], List.of());
        return builder.build(-1, (short) -1, -1);
    }

    /** On the node's loop. */
    public void append(int partition, int valueBytes) {
        List<ByteBuffer> log = partitions.get(partition);
        log.add(batch(valueBytes).putLong(BatchLayout.BASE_OFFSET, log.size()));
        List<Subscription> woken = List.copyOf(parked);
        parked.clear();
        woken.forEach(Subscription::serve);
    }

    public int parkedReads() {
        return parked.size();
    }

    FetchSubscription subscribe(TopicIdPartition id, long offset) {
        return new Subscription(partitions.get(id.partition()), (int) offset);
    }

    private final class Subscription implements FetchSubscription {
        private final List<ByteBuffer> log;
        private final int offset;
        private Reader reader;

        Subscription(List<ByteBuffer> log, int offset) {
            this.log = log;
            this.offset = offset;
        }

        @Override
        public void read(int maxBytes, Reader next) {
            reader = next;
            serve();
        }

        void serve() {
            reader.onBounds(log.size(), log.size(), 0);
            if (offset == log.size()) {
                parked.add(this);
                reader.onParked();
            } else if (reader.reserve(log.get(offset).remaining())) {
                reader.onBatches(List.of(log.get(offset).duplicate()), offset + 1L, log.size(), 0);
            } else {
                reader.onNoMemory();
            }
        }

        @Override
        public void close() {
            parked.remove(this);
        }
    }
}
