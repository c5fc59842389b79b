package io.lograft.bench.link;

import io.lograft.bench.compare.LograftCluster;
import io.lograft.client.LinkAdmin;
import io.lograft.client.LograftClient;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.DeleteLinkRequest;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeProcess;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A Kafka source and a Lograft target, with clients of both. Records have 1 KiB of random bytes. */
final class LinkedClusters implements AutoCloseable {
    static final int RECORD_BYTES = 1_024;
    private static final long WAIT_NS = TimeUnit.MINUTES.toNanos(5);

    final LocalCluster kafka;
    final LograftCluster lograft;
    final Admin source;
    final Admin target;
    private final LograftClient client;
    private final byte[] value = new byte[RECORD_BYTES];

    LinkedClusters(LocalCluster kafka, LograftCluster lograft) {
        this.kafka = kafka;
        this.lograft = lograft;
        source = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()));
        target = Admin.create(Map.of("bootstrap.servers", lograft.bootstrapServers()));
        client = LograftClient.builder()
                .bootstrapServers(lograft.bootstrapServers())
                .connect(Duration.ofMinutes(1));
        new SplittableRandom(1).nextBytes(value);
    }

    LinkAdmin links() {
        return client.admin().links();
    }

    /** The link has the topic's name. */
    void link(String topic) {
        links().create(CreateLinkRequest.newBuilder()
                        .setLink(ClusterLink.newBuilder()
                                .setName(topic)
                                .setTopics(topic)
                                .setBootstrapServers(kafka.bootstrapServers()))
                        .build())
                .join();
    }

    void unlink(String topic) {
        links().delete(DeleteLinkRequest.newBuilder()
                        .setName(topic)
                        .setDeleteTopics(true)
                        .build())
                .join();
    }

    KafkaProducer<byte[], byte[]> producer(int batchBytes) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka.bootstrapServers(), "batch.size", batchBytes),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    ProducerRecord<byte[], byte[]> record(String topic, int partitions, int number) {
        return new ProducerRecord<>(
                topic,
                number % partitions,
                ByteBuffer.allocate(Integer.BYTES).putInt(number).array(),
                value);
    }

    void fill(String topic, int partitions, int records) throws Exception {
        source.createTopics(List.of(new NewTopic(topic, partitions, (short) 3)))
                .all()
                .get();
        await(() -> source.listTopics().names().get().contains(topic));
        try (var producer = producer(65_536)) {
            for (int number = 0; number < records; number++) {
                var unused = producer.send(record(topic, partitions, number));
            }
        }
        if (total(source, topic, partitions) != records) {
            throw new IllegalStateException("Kafka did not take all records of " + topic);
        }
    }

    /** The sum of the target's end offsets; 0 before the topic exists. */
    long copied(String topic, int partitions) throws InterruptedException {
        try {
            return target.listTopics().names().get().contains(topic) ? total(target, topic, partitions) : 0;
        } catch (ExecutionException notYet) {
            return 0;
        }
    }

    private static long total(Admin admin, String topic, int partitions)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> ends = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(index -> new TopicPartition(topic, index), index -> OffsetSpec.latest()));
        return admin.listOffsets(ends).all().get().values().stream()
                .mapToLong(end -> end.offset())
                .sum();
    }

    /** Of both clusters' nodes, and of another process. */
    double cpuSeconds(ProcessHandle other) {
        return Stream.of(
                        kafka.nodes().stream().map(NodeProcess::handle), lograft.processes().stream(), Stream.of(other))
                .flatMap(Function.identity())
                .mapToDouble(process ->
                        process.info().totalCpuDuration().orElseThrow().toMillis() / 1e3)
                .sum();
    }

    static void await(Callable<Boolean> condition) throws Exception {
        for (long startedNs = System.nanoTime();
                !condition.call();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50))) {
            if (System.nanoTime() - startedNs > WAIT_NS) {
                throw new IllegalStateException("no progress for five minutes");
            }
        }
    }

    @Override
    public void close() {
        source.close();
        target.close();
        client.close();
    }
}
