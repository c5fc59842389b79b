package io.lograft.compat.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.bench.tls.ClusterKeys;
import io.lograft.compat.service.Workspace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka clients, all on one address, make progress on a default node. {@code -Dlograft.consumers=2000} runs the
 * full size, with 500 producers.
 */
class ManyClientsIT {
    private static final int CONSUMERS = Integer.getInteger("lograft.consumers", 200);
    private static final int PRODUCERS = CONSUMERS / 4;
    private static final int GROUP_SIZE = 100;
    private static final int TOPICS = CONSUMERS / GROUP_SIZE;
    private static final Duration LIMIT = Duration.ofMinutes(3 + CONSUMERS / 200);

    @TempDir
    private Path directory;

    private final Set<Integer> consumed = ConcurrentHashMap.newKeySet();
    private final Set<Integer> produced = ConcurrentHashMap.newKeySet();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean stopping;

    @Test
    void inPlaintext() throws Exception {
        try (ServerProcesses node = new ServerProcesses(directory, 18_000, 1, "", Map.of())) {
            node.awaitReady();
            run(node, Map.of("bootstrap.servers", node.bootstrapServers()));
        }
    }

    @Test
    void withTlsAndScram() throws Exception {
        ClusterKeys keys = new ClusterKeys(directory.resolve("tls"));
        keys.issueNode("node", "127.0.0.1");
        try (ServerProcesses node = new ServerProcesses(directory, 18_000, 1, "", keys.nodeOptions("node"))) {
            node.awaitReady();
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

    private static Map<String, Object> with(Map<String, String> login, ServerProcesses node) {
        Map<String, Object> properties = new HashMap<>(login);
        properties.put("bootstrap.servers", node.bootstrapServers());
        return properties;
    }

    private void run(ServerProcesses node, Map<String, Object> properties) throws Exception {
        try (Admin admin = Admin.create(properties)) {
            admin.createTopics(IntStream.range(0, TOPICS)
                            .mapToObj(i -> new NewTopic("t" + i, GROUP_SIZE, (short) 1))
                            .toList())
                    .all()
                    .get();
        }
        List<Thread> clients = new ArrayList<>();
        CountDownLatch stopped = new CountDownLatch(1);
        try {
            for (int i = 0; i < CONSUMERS; i++) {
                int id = i;
                clients.add(start(() -> consume(id, properties)));
                if (id < PRODUCERS) {
                    clients.add(start(() -> produce(id, properties, stopped)));
                }
            }
            Workspace.eventually()
                    .atMost(LIMIT)
                    .failFast(() -> {
                        node.assertAlive();
                        assertEquals(List.of(), List.copyOf(failures));
                    })
                    .untilAsserted(() ->
                            assertEquals(List.of(CONSUMERS, PRODUCERS), List.of(consumed.size(), produced.size())));
        } finally {
            stopping = true;
            stopped.countDown();
            for (Thread client : clients) {
                client.join();
            }
        }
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

    /** A consumer counts once its group is complete, so that it has one partition, and it has read from that. */
    private Void consume(int id, Map<String, Object> common) {
        Map<String, Object> properties = new HashMap<>(common);
        String topic = "t" + id / GROUP_SIZE;
        properties.put("group.id", topic);
        // Thousands of clients in one process could not send two fetch requests a second each.
        properties.put("fetch.max.wait.ms", 5_000);
        var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        try {
            consumer.subscribe(List.of(topic));
            while (!stopping) {
                if (!consumer.poll(Duration.ofSeconds(5)).isEmpty()
                        && consumer.assignment().size() == 1) {
                    consumed.add(id);
                }
            }
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        return null;
    }

    /** Writes to four partitions every few seconds. */
    private Void produce(int id, Map<String, Object> properties, CountDownLatch stopped) throws InterruptedException {
        var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
        try {
            do {
                for (int slot = 4 * id; slot < 4 * id + 4; slot++) {
                    var unused = producer.send(
                            new ProducerRecord<>("t" + slot / GROUP_SIZE, slot % GROUP_SIZE, "key", "value"),
                            (metadata, failure) -> {
                                if (failure == null) {
                                    produced.add(id);
                                } else if (!stopping) {
                                    failures.add(failure);
                                }
                            });
                }
            } while (!stopped.await(5, TimeUnit.SECONDS));
        } finally {
            producer.close(Duration.ZERO);
        }
        return null;
    }
}
