package io.lograft.torture.group;

import io.lograft.base.real.LoopThread;
import io.lograft.torture.group.MemberEvent.Kind;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** As {@link MemberReader}, with Kafka's Java client. One thread. */
@NullMarked
final class KafkaMember implements ConsumerRebalanceListener {
    private static final Duration POLL = Duration.ofMillis(200);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final @Nullable ResultStore store;
    private final MemberJournal journal;
    private final LoopThread thread;
    private final Map<TopicPartition, Integer> epochs = new HashMap<>();
    private volatile boolean reading = true;

    /** Without a store, offsets are committed to the group. */
    KafkaMember(
            String topic,
            Map<String, Object> config,
            @Nullable ResultStore store,
            MemberJournal journal,
            LoopThread thread) {
        this.consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.store = store;
        this.journal = journal;
        this.thread = thread;
        thread.execute(() -> {
            consumer.subscribe(List.of(topic), this);
            pollOnce();
        });
    }

    private void pollOnce() {
        if (!reading) {
            return;
        }
        try {
            var records = consumer.poll(POLL);
            for (TopicPartition partition : records.partitions()) {
                long first = records.records(partition).get(0).offset();
                long next = first + records.records(partition).size();
                journal.add(Kind.POLLED, partition.partition(), first, next);
                if (store != null) {
                    var outcome = store.add(partition.partition(), epochs.getOrDefault(partition, -1), first, next);
                    journal.add(Kind.valueOf(outcome.name()), partition.partition(), first, next);
                }
            }
            if (store == null && !records.isEmpty()) {
                commit(records.nextOffsets());
            }
        } catch (RuntimeException reached) {
            journal.failure(reached);
        }
        thread.schedule(20, this::pollOnce);
    }

    private void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        note(Kind.COMMITTING, offsets);
        try {
            consumer.commitSync(offsets);
            note(Kind.COMMITTED, offsets);
        } catch (CommitFailedException | RebalanceInProgressException undecided) {
            // The client retries by itself, so an earlier attempt may have been committed: the outcome stays open.
        }
    }

    private void note(Kind kind, Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach((partition, offset) -> journal.add(kind, partition.partition(), -1, offset.offset()));
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            int epoch = consumer.groupMetadata().generationId();
            epochs.put(partition, epoch);
            if (store != null) {
                consumer.seek(partition, store.take(partition.partition(), epoch));
            }
            long begin = consumer.position(partition);
            journal.add(Kind.ASSIGNED, partition.partition(), begin, begin);
        }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> journal.add(Kind.REVOKED, partition.partition(), -1, -1));
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> journal.add(Kind.LOST, partition.partition(), -1, -1));
    }

    void close() {
        reading = false;
        thread.execute(() -> {
            consumer.close();
            journal.add(Kind.CLOSED, -1, -1, -1);
        });
        thread.close();
    }
}
