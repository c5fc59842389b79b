package io.lograft.torture.overload;

import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.client.RecordMetadata;
import io.lograft.testkit.tls.ClientAccess;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Producers and groups in large numbers. Each method blocks until its writes are acknowledged and verified. Thread-safe. */
public final class WriterCrowd {
    /** The largest value whose batch fits the largest {@code max.message.bytes}. */
    public static final int LARGE_RECORD_BYTES = (8 << 20) - 256;

    private static final int AT_ONCE = 200;
    private static final ProducerConfig CONFIG =
            ProducerConfig.defaults().with(ProducerConfig.MAX_REQUEST_SIZE, 8 << 20);

    private final LograftClient client;

    public WriterCrowd(LograftClient client) {
        this.client = client;
    }

    /** Creates a topic and fills each partition with this many records. */
    public Backlog fill(String topic, int partitions, int records, int recordBytes) {
        create(topic, partitions);
        byte[] value = new byte[recordBytes];
        try (Producer producer = client.producer(CONFIG)) {
            IntStream.range(0, partitions * records)
                    .mapToObj(i -> producer.send(new ProducerRecord(topic, value).withPartition(i % partitions)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return new Backlog(client.admin().describeTopic(topic).join(), records);
    }

    /** Creates a topic, and has each of many producers write one record to it and close. */
    public void produceOnceEach(String topic, int producers, int recordBytes) {
        List<TopicPartition> partitions = create(topic, 6);
        byte[] value = new byte[recordBytes];
        for (int first = 0; first < producers; first += AT_ONCE) {
            Map<Producer, CompletableFuture<RecordMetadata>> sends = new LinkedHashMap<>();
            for (int i = first; i < Math.min(producers, first + AT_ONCE); i++) {
                Producer producer = client.producer(CONFIG);
                sends.put(
                        producer, producer.send(new ProducerRecord(topic, value).withPartition(i % partitions.size())));
            }
            sends.values().forEach(CompletableFuture::join);
            sends.keySet().forEach(Producer::close);
        }
        requireStored(topic, partitions, producers);
    }

    /** As {@link #produceOnceEach}, with Kafka's Java client. */
    public void produceOnceEachWithKafka(ClientAccess access, String topic, int producers, int recordBytes) {
        List<TopicPartition> partitions = create(topic, 6);
        KafkaProducers.sendOnceEach(access, topic, producers, new byte[recordBytes]);
        requireStored(topic, partitions, producers);
    }

    private void requireStored(String topic, List<TopicPartition> partitions, int producers) {
        long stored = client.admin().endOffsets(partitions).join().values().stream()
                .mapToLong(Long::longValue)
                .sum();
        if (stored != producers) {
            throw new IllegalStateException(topic + " holds " + stored + " records of " + producers + " producers");
        }
    }

    /** Has each of many groups commit an offset, and reads all of them back. */
    public void commitOnceEach(TopicPartition partition, int groups) {
        Admin admin = client.admin().within(Duration.ofMinutes(2));
        inWaves(groups, i -> admin.alterGroupOffsets("group-" + i, Map.of(partition, new OffsetAndMetadata(i))));
        inWaves(
                groups,
                i -> admin.listGroupOffsets("group-" + i).thenAccept(offsets -> {
                    OffsetAndMetadata found = offsets.get(partition);
                    if (found == null || found.offset() != i) {
                        throw new IllegalStateException("group-" + i + " committed " + i + " and has " + found);
                    }
                }));
    }

    private static void inWaves(int count, IntFunction<CompletableFuture<Void>> call) {
        for (int first = 0; first < count; first += AT_ONCE) {
            IntStream.range(first, Math.min(count, first + AT_ONCE))
                    .mapToObj(call)
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private List<TopicPartition> create(String topic, int partitions) {
        client.admin()
                .createTopic(new NewTopic(topic, partitions, 3, Map.of("max.message.bytes", Integer.toString(8 << 20))))
                .join();
        return IntStream.range(0, partitions)
                .mapToObj(i -> new TopicPartition(topic, i))
                .toList();
    }
}
