package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.cli.local.NodeProcess;
import io.lograft.compat.service.Topics;
import io.lograft.compat.service.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** After an unclean election, readers must not skip the new records at offsets that they had read before. */
@Tag("long")
final class TruncationIT {
    private static final List<String> TOPICS = List.of("regrown", "shortened");

    @Test
    void queriesAndCommandsResumeWhereTheLogWasTruncated(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (SqlCluster cluster = new SqlCluster(directory)) {
            Workspace shell = cluster.workspace;
            shell.run("./lograft up --with sql");
            try (Admin admin = cluster.admin()) {
                for (String topic : TOPICS) {
                    admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(3, 2)))
                                    .configs(Map.of(
                                            "min.insync.replicas", "1", "unclean.leader.election.enable", "true"))))
                            .all()
                            .get();
                    produce(shell, topic, 1, 3);
                }
            }
            startCopy(cluster, "regrown");
            long follower =
                    NodeProcess.of(cluster.local.nodes().get(1)).orElseThrow().pid();
            shell.run("kill -STOP " + follower);
            awaitOnlyReplica(cluster, 3);
            for (String topic : TOPICS) {
                produce(shell, topic, 4, 9);
                assertEquals(records(1, 8), consume(shell, topic, "--from-beginning --max-messages 8"));
            }
            awaitCopied(cluster, 9);
            String query = cluster.queryOf("copied").get("id").asText();
            cluster.rows("PAUSE " + query);
            // More than a consumer fetches ahead, so that the blocked one has not seen the end.
            shell.run("mkfifo gate; head -c 60000000 /dev/urandom | base64 -w 10000 | ./lograft produce shortened");
            Workspace.Running blocked = shell.start(
                    "./lograft consume shortened --from-beginning --exit-at-end | { head -n 1; cat gate; tail -n 1; }");
            eventually().until(() -> blocked.output().contains("{"));

            SqlCluster.kill(NodeProcess.of(cluster.local.nodes().get(2)).orElseThrow());
            shell.run("kill -CONT " + follower);
            awaitOnlyReplica(cluster, 2);
            shell.run("./lograft up");
            produce(shell, "regrown", 10, 20);
            produce(shell, "shortened", 10, 11);
            cluster.rows("RESUME " + query);
            shell.run(": > gate");

            assertAll(
                    () -> assertEquals(records(10, 20), consume(shell, "regrown", "--exit-at-end")),
                    () -> assertEquals(records(10, 11), consume(shell, "shortened", "--exit-at-end")),
                    () -> assertEquals(
                            List.of("{\"n\":1}", "{\"n\":11}"),
                            Files.readAllLines(blocked.expect(0).out())),
                    () -> awaitCopied(cluster, 20));
        }
    }

    @Test
    void aResumedQueryReadsOnWhileOnePartitionCannotBeChecked(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (SqlCluster cluster = new SqlCluster(directory)) {
            Workspace shell = cluster.workspace;
            shell.run("./lograft up --with sql");
            try (Admin admin = cluster.admin()) {
                admin.createTopics(List.of(new NewTopic("split", Map.of(0, List.of(1), 1, List.of(3)))))
                        .all()
                        .get();
            }
            startCopy(cluster, "split");
            for (int partition = 0; partition < 2; partition++) {
                produce(shell, "split --partition " + partition, partition + 1, partition + 1);
                awaitCopied(cluster, partition + 1);
            }
            String query = cluster.queryOf("copied").get("id").asText();
            cluster.rows("PAUSE " + query);
            SqlCluster.kill(NodeProcess.of(cluster.local.nodes().get(2)).orElseThrow());
            produce(shell, "split --partition 0", 3, 3);

            cluster.rows("RESUME " + query);
            awaitCopied(cluster, 3);
            shell.run("./lograft up");
            produce(shell, "split --partition 1", 4, 4);
            awaitCopied(cluster, 4);
        }
    }

    private static void startCopy(SqlCluster cluster, String topic) throws Exception {
        cluster.rows("""
        SET 'auto.offset.reset' = 'earliest';
        CREATE STREAM numbers (n INT) WITH (kafka_topic='%s', value_format='JSON');
        CREATE STREAM copied WITH (partitions=1, replicas=3) AS SELECT n FROM numbers
        """.formatted(topic));
    }

    private static void awaitOnlyReplica(SqlCluster cluster, int node) {
        try (Admin admin = Admin.create(
                Map.of("bootstrap.servers", cluster.local.bootstrapServer(), "request.timeout.ms", 3_000))) {
            eventually()
                    .ignoreExceptions()
                    .until(() -> admin.describeTopics(TOPICS).allTopicNames().get().values().stream()
                            .map(topic -> topic.partitions().get(0).isr())
                            .allMatch(isr -> isr.size() == 1 && isr.get(0).id() == node));
        }
    }

    private static void awaitCopied(SqlCluster cluster, int last) {
        List<String> copied = eventually()
                .until(
                        () -> Topics.values(cluster.local.bootstrapServer(), "copied"),
                        values -> values.containsAll(records(last, last)));
        assertEquals(records(1, last), copied);
    }

    private static void produce(Workspace shell, String topic, int first, int last) throws Exception {
        Files.write(shell.file("records"), records(first, last));
        shell.run("./lograft produce " + topic + " < records");
    }

    private static List<String> consume(Workspace shell, String topic, String flags) throws Exception {
        return Files.readAllLines(shell.run("./lograft consume " + topic + " --group " + topic + " " + flags)
                .out());
    }

    private static List<String> records(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(n -> "{\"n\":" + n + "}")
                .toList();
    }
}
