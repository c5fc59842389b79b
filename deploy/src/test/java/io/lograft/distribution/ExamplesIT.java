package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The examples in other languages, run as a newcomer runs them, through the death of the node that leads and that they
 * talk to. {@link Languages} says what they need.
 */
@Tag("long")
final class ExamplesIT {
    private static final int RECORDS = 3_000;
    private static final int QUEUED = 1_000;
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TOPIC = "numbers";

    /** The credit that the examples grant. */
    private static final int UNACKNOWLEDGED_MAX = 100;

    @TempDir
    private Path directory;

    private Shell shell;
    private Languages languages;
    private Path cluster;
    private List<Map<String, Object>> nodes;

    @BeforeEach
    void up() throws IOException, InterruptedException {
        shell = new Shell(directory);
        languages = new Languages(shell);
        cluster = directory.resolve("cluster");
        int basePort = FreePorts.base(3);
        Result up = shell.lograft(
                        "up",
                        "--output",
                        "json",
                        "--data",
                        cluster.toString(),
                        "--base-port",
                        Integer.toString(basePort))
                .expect(0);
        nodes = JsonDocument.objects(JsonDocument.object(up.out()), "nodes");
        assertEquals(3, nodes.size(), up::toString);
        shell.lograft("topic", "create", TOPIC, "--partitions", "6", "--replication-factor", "3")
                .expect(0);
    }

    @AfterEach
    void down() throws IOException, InterruptedException {
        shell.endNodes(cluster);
    }

    @Test
    void pythonLosesAndDoublesNothingWhenALeaderDies() throws IOException, InterruptedException {
        languages.requirePython();
        shell.lograft("topic", "create", "copy", "--partitions", "3").expect(0);
        Running copier =
                shell.startBash("exec examples/python/copy_once.py --nodes " + addresses(leaderOfTheFirstPartition())
                        + " --topic " + TOPIC + " --to copy --group copiers --transactional-id copier");
        try {
            Awaitility.await()
                    .atMost(LIMIT)
                    .until(() -> shell.lograft("group", "list", "--names").out().contains("copiers"));
            throughALeadersDeath("examples/python/publish.py", "examples/python/subscribe.py");
            Awaitility.await()
                    .atMost(LIMIT)
                    .until(() ->
                            values(copier).stream().mapToInt(Integer::parseInt).sum() >= RECORDS);
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertEquals(
                            IntStream.range(0, RECORDS).boxed().toList(),
                            shell.lograft(
                                            "consume",
                                            "copy",
                                            "--from-beginning",
                                            "--exit-at-end",
                                            "--isolation-level",
                                            "read_committed")
                                    .expect(0)
                                    .out()
                                    .lines()
                                    .map(Integer::valueOf)
                                    .sorted()
                                    .toList()));
        } finally {
            shell.bash("kill -9 " + copier.pid());
        }
    }

    @Test
    void pythonProcessesShareATopicAndMissNothingWhenOneDies() throws IOException, InterruptedException {
        languages.requirePython();
        throughAMembersDeath("examples/python/publish.py", "examples/python/share.py");
    }

    @Test
    void aPythonStubAndKafkasShareConsumerWorkInOneQueue() throws IOException, InterruptedException {
        languages.requirePython();
        String cluster = " --nodes " + addresses(1) + " --topic " + TOPIC;
        Running python;
        List<String> ofKafka = new ArrayList<>();
        Map<String, Object> options =
                Map.of("bootstrap.servers", addresses(2), "group.id", "workers", "max.poll.records", 10);
        try (var consumer = new KafkaShareConsumer<>(options, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            Running publisher =
                    shell.startBash("examples/python/publish.py" + cluster + " --pause-ms 10 --count " + QUEUED);
            pollUntil(consumer, ofKafka, () -> !ofKafka.isEmpty());
            // Kafka's consumer pauses until the other has begun, so that neither gets all records.
            python = shell.startBash("exec examples/python/work.py" + cluster + " --queue workers");
            try {
                Awaitility.await().atMost(LIMIT).until(() -> !values(python).isEmpty());
                pollUntil(
                        consumer, ofKafka, () -> ofKafka.size() + values(python).size() >= QUEUED);
                publisher.await(LIMIT).expect(0);
            } finally {
                shell.bash("kill -9 " + python.pid());
            }
        }
        assertTrue(!ofKafka.isEmpty() && ofKafka.size() < QUEUED, ofKafka.size() + " records went to Kafka's consumer");
        assertEquals(
                IntStream.range(0, QUEUED).boxed().toList(),
                Stream.concat(ofKafka.stream(), values(python).stream())
                        .map(Integer::valueOf)
                        .sorted()
                        .toList());

        // Dead letters return once, also if they hold no copy.
        shell.lograft(
                        "queue",
                        "config",
                        "strict",
                        "--dead-letter-topic",
                        "dead",
                        "errors.deadletterqueue.copy.record.enable=false")
                .expect(0);
        shell.lograft("topic", "create", "jobs", "--partitions", "1").expect(0);
        shell.bash("printf 'caf\\351\\n' | $LOGRAFT produce jobs --bootstrap-server " + addresses(1))
                .expect(0);
        Running strict = shell.startBash(
                "exec examples/python/work.py --nodes " + addresses(1) + " --topic jobs --queue strict");
        try {
            shell.lograft("consume", "dead", "--from-beginning", "--max-messages", "1")
                    .expect(0);
        } finally {
            shell.bash("kill -9 " + strict.pid());
        }
        shell.lograft("queue", "redrive", "strict").expect(0);
        shell.lograft("queue", "redrive", "strict").expect(0);
        assertEquals(
                "1\n",
                shell.lograft("consume", "jobs", "--queue", "strict", "--exit-at-end", "--format", "%o\\n")
                        .expect(0)
                        .out());

        shell.lograft("topic", "config", "set", "jobs", "cleanup.policy=compact")
                .expect(0);
        String refusal = shell.lograft("queue", "redrive", "strict").expect(1).err();
        assertTrue(refusal.contains("topic jobs is compacted"), refusal);
        shell.lograft("queue", "redrive", "strict", "--allow-compacted").expect(0);
    }

    @Test
    void nodeProcessesShareATopicAndMissNothingWhenOneDies() throws IOException, InterruptedException {
        languages.installNodesPackages();
        throughAMembersDeath("examples/node/publish.js", "examples/node/share.js");
    }

    @Test
    void nodeLosesAndDoublesNothingWhenALeaderDies() throws IOException, InterruptedException {
        languages.installNodesPackages();
        throughALeadersDeath("examples/node/publish.js", "examples/node/subscribe.js");
    }

    @Test
    void aCallerThatHasNoProtoFileCallsByReflection() throws IOException, InterruptedException {
        languages.installNodesPackages();
        String call = "examples/node/call.js " + addresses(1).split(",")[0] + " ";
        assertTrue(shell.bash(call).expect(0).out().lines().toList().contains("lograft.v1.MessagingService"));
        Result published = shell.bash(call + "lograft.v1.MessagingService/Publish"
                        + " '{\"topic\": \"numbers\", \"records\": [{\"key\": \"aw==\", \"value\": \"aGVsbG8=\"}]}'")
                .expect(0);
        Map<String, Object> status = JsonDocument.objects(JsonDocument.object(published.out()), "statuses")
                .get(0);
        assertNull(status.get("error"), published::toString);
        assertEquals("0", status.get("offset"), "what has its default is shown too: " + published);
        Result read = shell.bash(call + "lograft.v1.MessagingService/Subscribe '{\"start\": {\"topic\": \"numbers\","
                        + " \"start\": {\"earliest\": true}, \"stop\": {\"latest\": true}}}'")
                .expect(0);
        assertTrue(read.out().contains("\"aGVsbG8=\""), read::toString);
    }

    @Test
    void bufsCurlCallsByReflection() throws IOException, InterruptedException {
        languages.requireNode();
        shell.bash("npm ci --prefix proto --ignore-scripts --no-audit --no-fund", LIMIT)
                .expect(0);
        String curl = "proto/node_modules/.bin/buf curl --protocol grpc --http2-prior-knowledge ";
        String node = "http://" + addresses(1).split(",")[0];
        assertTrue(shell.bash(curl + "--list-services " + node)
                .expect(0)
                .out()
                .lines()
                .toList()
                .contains("lograft.v1.MessagingService"));
        Result published = shell.bash(curl + "-d '{\"topic\": \"numbers\", \"records\": [{\"value\": \"aGVsbG8=\"}]}' "
                        + node + "/lograft.v1.MessagingService/Publish")
                .expect(0);
        Map<String, Object> status = JsonDocument.objects(JsonDocument.object(published.out()), "statuses")
                .get(0);
        assertNull(status.get("error"), published::toString);
    }

    private void throughALeadersDeath(String publish, String subscribe) throws IOException, InterruptedException {
        int leader = leaderOfTheFirstPartition();
        String cluster = " --nodes " + addresses(leader) + " --topic " + TOPIC;
        Running publisher = shell.startBash(publish + cluster + " --pause-ms 5 --count " + RECORDS);
        Awaitility.await().atMost(LIMIT).until(() -> publisher.outSoFar().contains("published 500\n"));
        shell.bash("kill -9 " + node(leader).get("pid")).expect(0);
        Result published = publisher.await(LIMIT).expect(0);
        assertTrue(published.out().endsWith("published " + RECORDS + "\n"), published::toString);
        assertTrue(published.err().contains("going to the next node"), "the kill was not noticed: " + published);
        Result read =
                shell.bash(subscribe + cluster + " --check " + RECORDS, LIMIT).expect(0);
        assertEquals(RECORDS + " records: 0 lost, 0 twice, 0 keys out of order\n", read.out());
    }

    private void throughAMembersDeath(String publish, String share) throws IOException, InterruptedException {
        String cluster = " --nodes " + addresses(1) + " --topic " + TOPIC;
        Running first = shell.startBash("exec " + share + cluster + " --group readers");
        Running second = shell.startBash("exec " + share + cluster + " --group readers");
        try {
            Running publisher = shell.startBash(publish + cluster + " --pause-ms 5 --count " + RECORDS);
            Awaitility.await()
                    .atMost(LIMIT)
                    .until(() -> values(first).size() > RECORDS / 20
                            && values(second).size() > RECORDS / 20);
            shell.bash("kill -9 " + first.pid()).expect(0);
            publisher.await(LIMIT).expect(0);
            Awaitility.await().atMost(LIMIT).until(() -> shared(first, second).size() == RECORDS);
            int twice = values(first).size() + values(second).size() - RECORDS;
            assertTrue(twice <= UNACKNOWLEDGED_MAX, twice + " records came twice");
        } finally {
            shell.bash("kill -9 " + second.pid());
        }
    }

    private static Set<String> shared(Running first, Running second) {
        return Stream.of(first, second)
                .flatMap(process -> values(process).stream())
                .collect(Collectors.toSet());
    }

    /** The last word of each line, of whole lines only. */
    private static List<String> values(Running process) {
        String out = process.outSoFar();
        return out.substring(0, out.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .toList();
    }

    private int leaderOfTheFirstPartition() throws IOException, InterruptedException {
        Map<String, Object> topic = JsonDocument.object(shell.lograft("topic", "describe", TOPIC, "--output", "json")
                .expect(0)
                .out());
        return (int) (long) JsonDocument.objects(topic, "partitions").get(0).get("leader");
    }

    /** All nodes, this one first. */
    private String addresses(int first) {
        return Stream.concat(Stream.of(node(first)), nodes.stream().filter(node -> (long) node.get("id") != first))
                .map(node -> (String) node.get("clientAddress"))
                .collect(Collectors.joining(","));
    }

    private Map<String, Object> node(int id) {
        Map<String, Object> found = nodes.stream()
                .filter(node -> (long) node.get("id") == id)
                .findAny()
                .orElse(null);
        assertNotNull(found, () -> "node " + id + " is not among " + nodes);
        return found;
    }

    /** Also accepts the records of the last poll. */
    private static void pollUntil(
            KafkaShareConsumer<String, String> consumer, List<String> into, Callable<Boolean> done) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(LIMIT)
                .until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> into.add(record.value()));
                    return done.call();
                });
        consumer.commitSync().values().forEach(error -> assertEquals(Optional.empty(), error));
    }
}
