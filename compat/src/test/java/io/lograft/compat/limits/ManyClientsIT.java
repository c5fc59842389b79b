package io.lograft.compat.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.compat.service.Workspace;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.tls.ClusterKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka clients, all on one address, make progress on a default node. {@code -Dlograft.consumers=2000} runs the
 * full size, with 500 producers.
 */
@Tag("long")
class ManyClientsIT {
    private static final int CONSUMERS = Integer.getInteger("lograft.consumers", 200);
    private static final int PARTITIONS_PER_PRODUCER = 4;
    private static final int GROUP_SIZE = 100;
    private static final int TOPICS = CONSUMERS / GROUP_SIZE;
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir
    private Path directory;

    private final Map<Integer, String> lastRead = new ConcurrentHashMap<>();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean stopping;

    @Test
    void inPlaintext() throws Exception {
        try (LocalCluster node = ServerProcesses.prepare(directory, 1, "", Map.of())) {
            node.bringUp();
            run(node, Map.of("bootstrap.servers", node.bootstrapServers()));
        }
    }

    @Test
    void withTlsAndScram() throws Exception {
        ClusterKeys keys = new ClusterKeys(directory.resolve("tls"));

        try (LocalCluster node = ServerProcesses.prepare(directory, 1, "", Map.of())) {
            node.secure(keys);
            node.bringUp();
            try (Admin admin = Admin.create(with(keys.certificateLogin(ClusterKeys.ADMIN), node))) {
                var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096);
                admin.alterUserScramCredentials(
                                List.of(new UserScramCredentialUpsertion(ClusterKeys.ADMIN, scram, "a-long-secret")))
                        .all()
                        .get();
                admin.describeCluster().nodes().get();
            }
            run(node, with(keys.passwordLogin(ClusterKeys.ADMIN, "a-long-secret"), node));
        }
    }

    private static Map<String, Object> with(Map<String, String> login, LocalCluster node) {
        Map<String, Object> properties = new HashMap<>(login);
        properties.put("bootstrap.servers", node.bootstrapServers());
        return properties;
    }

    private void run(LocalCluster node, Map<String, Object> properties) throws Exception {
        try (Admin admin = Admin.create(properties)) {
            admin.createTopics(IntStream.range(0, TOPICS)
                            .mapToObj(i -> new NewTopic("t" + i, GROUP_SIZE, (short) 1))
                            .toList())
                    .all()
                    .get();
        }
        List<Thread> clients = new ArrayList<>();
        List<KafkaProducer<String, String>> producers = new ArrayList<>();
        try {
            // Group by group: the handshakes of all clients at once would exhaust the processors of their one process.
            for (int group = 0; group < TOPICS; group++) {
                for (int id = group * GROUP_SIZE; id < (group + 1) * GROUP_SIZE; id++) {
                    int consumer = id;
                    clients.add(start(() -> consume(consumer, properties)));
                    if (id % PARTITIONS_PER_PRODUCER == 0) {
                        producers.add(new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer()));
                        produce(producers, producers.size() - 1, "first");
                    }
                }
                awaitProgress(node, "first", clients.size());
            }
            IntStream.range(0, producers.size()).forEach(id -> produce(producers, id, "all connected"));
            awaitProgress(node, "all connected", CONSUMERS);
        } finally {
            stopping = true;
            producers.forEach(producer -> producer.close(Duration.ZERO));
            for (Thread client : clients) {
                client.join();
            }
        }
    }

    /** Each record has its own consumer, so this also waits for every producer. */
    private void awaitProgress(LocalCluster node, String value, int consumers) {
        Workspace.eventually()
                .atMost(LIMIT)
                .failFast(() -> {
                    ServerProcesses.assertAlive(node);
                    assertEquals(List.of(), List.copyOf(failures));
                })
                .untilAsserted(() -> assertEquals(consumers, Collections.frequency(lastRead.values(), value)));
    }

    private Thread start(Callable<?> client) {
        Thread thread = new Thread(() -> {
            try {
                client.call();
            } catch (Exception failure) {
                failures.add(failure);
            }
        });
        thread.start();
        return thread;
    }

    /** A consumer counts once its group is complete, so that it has one partition. It then reads that from the start. */
    private Void consume(int id, Map<String, Object> common) {
        Map<String, Object> properties = new HashMap<>(common);
        String topic = "t" + id / GROUP_SIZE;
        properties.put("group.id", topic);
        properties.put("auto.offset.reset", "earliest");
        // Thousands of clients in one process could not send two fetch requests a second each.
        properties.put("fetch.max.wait.ms", 5_000);
        var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        try {
            consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                    lastRead.remove(id);
                }

                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                    consumer.seekToBeginning(partitions);
                }
            });
            while (!stopping) {
                for (var record : consumer.poll(Duration.ofSeconds(5))) {
                    if (consumer.assignment().size() == 1) {
                        lastRead.put(id, record.value());
                    }
                }
            }
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        return null;
    }

    private void produce(List<KafkaProducer<String, String>> producers, int id, String value) {
        for (int slot = id * PARTITIONS_PER_PRODUCER; slot < (id + 1) * PARTITIONS_PER_PRODUCER; slot++) {
            var record = new ProducerRecord<>("t" + slot / GROUP_SIZE, slot % GROUP_SIZE, "key", value);
            var unused = producers.get(id).send(record, (metadata, failure) -> {
                if (failure != null && !stopping) {
                    failures.add(failure);
                }
            });
        }
    }
}
