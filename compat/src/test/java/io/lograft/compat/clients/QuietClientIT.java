package io.lograft.compat.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.compat.Programs;
import io.lograft.compat.Requests;
import io.lograft.compat.WireClient;
import io.lograft.junit.LograftCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The producers of an old kafka-clients continue after the cluster has forgotten them. {@code -Dlograft.kafka.clients=JAR} tries another. */
@Tag("long")
class QuietClientIT {
    private static final TopicPartition QUIET = new TopicPartition("quiet", 0);

    private LograftCluster cluster;
    private Process driver;
    private Writer lines;
    private BufferedReader outcomes;

    @AfterEach
    void stop() {
        if (driver != null) {
            driver.destroyForcibly();
        }
        cluster.close();
    }

    @Test
    void afterEvictionAndExpiryAndInARecreatedTopic() throws IOException {
        start(Map.of("producer.state.bytes.max", "1MiB", "producer.id.expiration.ms", "2000"));
        assertEquals("committed", write("first"));

        evictProducers();
        assertEquals("committed", write("evicted"));

        awaitUntil(this::knowsNoProducer);
        assertEquals("committed", write("expired"));
        awaitUntil(() -> endOffset() == 9);

        cluster.admin().deleteTopic(QUIET.topic()).join();
        cluster.createTopic(QUIET.topic(), 1);
        assertEquals("committed", write("recreated"));
        awaitUntil(() -> endOffset() == 3);
    }

    @Test
    void afterTheTransactionalIdHasExpired() throws IOException {
        start(Map.of("transactional.id.expiration.ms", "1000"));
        write("first");

        awaitUntil(() -> cluster.admin().listTransactions().join().isEmpty());

        assertEquals("committed after an abort", write("expired"));
        awaitUntil(() -> endOffset() == 6);
    }

    private void start(Map<String, String> options) throws IOException {
        cluster = LograftCluster.start(1, options);
        cluster.createTopic(QUIET.topic(), 1);
        String other = System.getProperty("lograft.kafka.clients");
        List<String> command = new ArrayList<>(
                ClientsIT.javaDriver(other == null ? Programs.installed("kafka-clients-2.8.2.jar") : Path.of(other)));
        command.addAll(List.of("relay", cluster.bootstrapServers(), QUIET.topic()));
        driver = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        lines = driver.outputWriter(UTF_8);
        outcomes = driver.inputReader(UTF_8);
    }

    /** Takes three offsets: two records and a marker. Null if the driver has failed. */
    private String write(String line) throws IOException {
        lines.append(line).append('\n').flush();
        String outcome = outcomes.readLine();
        while (outcome != null && !outcome.startsWith("committed")) {
            outcome = outcomes.readLine();
        }
        return outcome;
    }

    /** Fills the node's budget with other producers. */
    private void evictProducers() throws IOException {
        cluster.createTopic("busy", 1);
        try (WireClient client = new WireClient(cluster.bootstrapServers())) {
            Requests.awaitPartitions(client, "busy", 1);
            for (long producerId = 1_000_000; !knowsNoProducer(); ) {
                for (int i = 0; i < 500; i++) {
                    MemoryRecords records = MemoryRecords.withIdempotentRecords(
                            Compression.NONE, producerId++, (short) 0, 0, new SimpleRecord(new byte[1]));
                    client.send(Requests.produce("busy", Uuid.ZERO_UUID, 0, records), 11);
                }
                for (int i = 0; i < 500; i++) {
                    client.receive(ProduceResponseData.class);
                }
            }
        }
    }

    private boolean knowsNoProducer() {
        return cluster.admin().describeProducers(QUIET).join().isEmpty();
    }

    private long endOffset() {
        try (Consumer consumer = cluster.client().consumer()) {
            return consumer.endOffsets(List.of(QUIET)).get(QUIET);
        }
    }

    private static void awaitUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).until(condition);
    }
}
