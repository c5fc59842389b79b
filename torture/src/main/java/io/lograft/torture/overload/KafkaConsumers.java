package io.lograft.torture.overload;

import io.lograft.testkit.Await;
import io.lograft.testkit.tls.ClientAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Consumers of Kafka's Java client, each on its own thread, with the default fetch sizes. */
public final class KafkaConsumers implements Consumers {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private record Reader(KafkaConsumer<byte[], byte[]> consumer, AtomicLongArray positions, long endOffset) {
        void poll(Duration limit) {
            for (var record : consumer.poll(limit)) {
                long expected = positions.getAndIncrement(record.partition());
                if (record.offset() != expected) {
                    throw new IllegalStateException("partition " + record.partition() + " delivered offset "
                            + record.offset() + " instead of " + expected);
                }
            }
        }

        void readToEnd() {
            try (consumer) {
                while (IntStream.range(0, positions.length()).anyMatch(i -> positions.get(i) < endOffset)) {
                    poll(PATIENCE);
                }
            }
        }
    }

    private final ClientAccess access;
    private final List<Reader> readers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    public KafkaConsumers(ClientAccess access) {
        this.access = access;
    }

    @Override
    public void connect(int count, Backlog backlog, Await await) {
        List<TopicPartition> partitions = backlog.topic().partitions().stream()
                .map(partition -> new TopicPartition(backlog.topic().name(), partition.partition()))
                .toList();
        for (int i = 0; i < count; i++) {
            var consumer = new KafkaConsumer<>(
                    access.kafka(Map.of("metric.reporters", "", "enable.metrics.push", false)),
                    new ByteArrayDeserializer(),
                    new ByteArrayDeserializer());
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            partitions.forEach(partition -> consumer.position(partition, PATIENCE));
            readers.add(new Reader(consumer, new AtomicLongArray(partitions.size()), backlog.endOffset()));
        }
    }

    @Override
    public void subscribe() {
        readers.forEach(reader -> reader.poll(Duration.ZERO));
    }

    @Override
    public CompletableFuture<?> read() {
        return CompletableFuture.allOf(readers.stream()
                .map(reader -> CompletableFuture.runAsync(reader::readToEnd, threads))
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
