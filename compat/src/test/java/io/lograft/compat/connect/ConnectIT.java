package io.lograft.compat.connect;

import static io.lograft.compat.service.Workspace.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.lograft.base.Address;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalService;
import io.lograft.cli.local.NodePage;
import io.lograft.cli.local.NodeProcess;
import io.lograft.cli.local.Service;
import io.lograft.compat.Programs;
import io.lograft.compat.service.Postgres;
import io.lograft.compat.service.Topics;
import io.lograft.compat.service.Workspace;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.connect.ConnectorStatus;
import io.lograft.service.sql.SqlClient;
import io.lograft.testkit.kafka.KafkaCluster;
import io.lograft.testkit.kafka.KafkaJava;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The pages of docs/connect, with faults. To save time, all tests share three nodes and two workers; those that kill come last. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ConnectIT {
    private static final String CDC = "connect/change-data-capture.md";
    private static final String CHECKSUM =
            "SELECT count(*), md5(string_agg((id, item, quantity)::text, chr(10) ORDER BY id)) FROM orders";

    private Workspace workspace;
    private LocalCluster cluster;
    private LocalService first;
    private Workspace.Running second;
    private Address secondAddress;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        workspace = new Workspace(directory);
        cluster = workspace.planCluster();
        first = new LocalService(cluster, Service.CONNECT);
        Path config = Files.createDirectories(first.logFile().getParent()).resolve("connect.properties");
        Files.writeString(config, """
        plugin.discovery=service_load
        session.timeout.ms=6000
        heartbeat.interval.ms=500
        scheduled.rebalance.max.delay.ms=0
        consumer.session.timeout.ms=6000
        consumer.heartbeat.interval.ms=500
        offset.flush.interval.ms=1000
        """);
        workspace.run(Workspace.blocks(CDC).get(0));
        secondAddress = new Address("127.0.0.1", cluster.basePort() + 14);
        second =
                workspace.start("exec ./lograft connect worker --port " + secondAddress.port() + " --config " + config);
        eventually()
                .ignoreExceptions()
                .until(() -> NodePage.get(secondAddress, "/health", 0, 15_000).isOk());
    }

    @AfterAll
    void stop() {
        workspace.close();
        Workspace.kill(cluster);
    }

    @Test
    @Order(1)
    void aFileIsCopiedThroughATopic() throws Exception {
        workspace.run(Workspace.blocks("connect/README.md").get(0));
        assertEquals(
                -1, Files.mismatch(workspace.file("testdata/flights.jsonl"), workspace.file("flights-copy.jsonl")));
        eventually()
                .until(() -> workspace
                        .json("connect status file-sink")
                        .get("lag")
                        .toString()
                        .equals("0"));
        assertContains(
                "\"position\":" + Files.size(workspace.file("flights-copy.jsonl")),
                workspace.json("connect offsets file-source"));
        assertEquals(
                "PAUSED", workspace.json("connect pause file-sink").get("state").getAsString());
        assertEquals(
                "RUNNING",
                workspace.json("connect resume file-sink").get("state").getAsString());
        assertEquals(
                "[]",
                workspace
                        .json("connect offsets file-source --reset")
                        .get("offsets")
                        .toString());
        workspace.run("./lograft connect delete file-source; ./lograft connect delete file-sink");
    }

    @Test
    @Order(2)
    void invalidSettingsAreListedAndNothingIsCreated() throws Exception {
        Files.writeString(workspace.file("invalid.properties"), "connector.class=FileStreamSource\ntasks.max=many\n");
        JsonObject report = workspace
                .start("./lograft connect create invalid.properties -o json")
                .expect(1)
                .json();
        assertEquals(
                Set.of("file", "tasks.max", "topic"),
                report.getAsJsonObject("errors").keySet());
        workspace.start("./lograft connect status invalid").expect(5);
    }

    @Test
    @Order(2)
    void aTaskThatFailsAtOnceFailsTheCommand() throws Exception {
        Files.writeString(
                workspace.file("doomed.properties"),
                "connector.class=FileStreamSink\ntopics=doomed\nfile=absent/out\n");

        assertContains(
                "NoSuchFileException",
                workspace
                        .start("./lograft connect create doomed.properties")
                        .expect(1)
                        .output());

        workspace.run("./lograft connect delete doomed");
    }

    @Test
    @Order(2)
    void aNameWithASlashIsListedAndCanBeDeleted() throws Exception {
        ConnectClient worker = new ConnectClient(first.url());
        worker.create("a/b", Map.of("connector.class", "FileStreamSource", "file", "none", "topic", "t"), "STOPPED");

        assertContains("a/b", workspace.run("./lograft connect list").output());

        workspace.run("./lograft connect delete a/b");
        assertFalse(worker.names().contains("a/b"));
    }

    @Test
    @Order(2)
    void aWebPageCannotCallAWorker() throws Exception {
        for (String header : List.of("Host: page.example", "Host: localhost\r\nOrigin: https://page.example")) {
            try (Socket socket = new Socket(secondAddress.host(), secondAddress.port())) {
                socket.getOutputStream().write(("GET /connectors HTTP/1.0\r\n" + header + "\r\n\r\n").getBytes(UTF_8));
                assertContains(" 403 ", new String(socket.getInputStream().readAllBytes(), UTF_8));
            }
        }
    }

    @Test
    @Order(2)
    void sqlCreatesAndDropsConnectors() throws Exception {
        Path lines = Files.writeString(workspace.file("sqldoc.txt"), "one\n");
        String create =
                "./lograft sql -e \"CREATE %s CONNECTOR sqldoc WITH ('connector.class'='FileStreamSource', file='"
                        + lines
                        + "', topic='sqldoc', 'value.converter'='org.apache.kafka.connect.storage.StringConverter')\"";
        workspace.run("./lograft topic create sqldoc");
        try {
            assertContains(
                    "is a source connector",
                    workspace.start(create.formatted("SINK")).expect(1).output());
            workspace.run(create.formatted("SOURCE"));
            eventually()
                    .untilAsserted(
                            () -> assertEquals(List.of("one"), Topics.values(cluster.bootstrapServer(), "sqldoc")));
            assertContains(
                    "sqldoc source RUNNING",
                    workspace.run("./lograft sql -e 'SHOW CONNECTORS'").output().replaceAll(" +", " "));
            workspace.run("./lograft sql -e 'DESCRIBE CONNECTOR sqldoc; DROP CONNECTOR SQLDOC'");
            assertFalse(new ConnectClient(first.url()).names().contains("sqldoc"));
        } finally {
            new LocalService(cluster, Service.SQL).stop();
        }
    }

    @Test
    @Order(3)
    void aBadRecordFailsItsTaskOrGoesToTheDeadLetterTopic() throws Exception {
        workspace.run("""
        ./lograft topic create numbers
        ./lograft connect create - <<EOF
        name=numbers
        connector.class=FileStreamSink
        topics=numbers
        file=numbers.txt
        value.converter=org.apache.kafka.connect.json.JsonConverter
        value.converter.schemas.enable=false
        EOF
        printf 'oops\\n1\\n2\\n' | ./lograft produce numbers
        """);
        eventually().untilAsserted(() -> {
            String status = workspace.run("./lograft connect status numbers").output();
            assertContains("JsonParseException: Unrecognized token 'oops'", status);
            assertContains("lag: 3", status);
        });
        Address worker = Address.parse(taskOf("numbers", first.address()).worker());
        assertContains(
                "kafka_connect_connector_task_status{connector=\"numbers\",status=\"failed\",task=\"0\"} 1",
                NodePage.get(worker, "/metrics", 1 << 20, 60_000).text());

        workspace.run(
                "./lograft connect config numbers --set errors.tolerance=all --set errors.deadletterqueue.topic.name=rejected");
        eventually()
                .untilAsserted(() ->
                        assertEquals(Set.of("1", "2"), Set.copyOf(Files.readAllLines(workspace.file("numbers.txt")))));
        eventually()
                .untilAsserted(() ->
                        assertEquals(Set.of("oops"), Set.copyOf(Topics.values(cluster.bootstrapServer(), "rejected"))));
        workspace.run("./lograft connect restart numbers; ./lograft connect delete numbers");
    }

    @Test
    @Order(4)
    @Tag("long")
    void aKafkaClusterUnderLoadIsMigrated(@TempDir Path data) throws Exception {
        KafkaJava java = new KafkaJava(
                Programs.kafkaLibraries(), List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        Map<String, String> options = Map.of(
                "log.retention.hours",
                "-1",
                "message.max.bytes",
                "10485760",
                "group.initial.rebalance.delay.ms",
                "0",
                "offsets.topic.num.partitions",
                "1",
                "transaction.state.log.num.partitions",
                "1",
                "transaction.state.log.replication.factor",
                "1",
                "transaction.state.log.min.isr",
                "1");
        try (var kafka = KafkaCluster.start(data, 1, java, options)) {
            try (var scenario = new MigrationScenario(workspace, kafka.bootstrapServers(), cluster.bootstrapServer())) {
                scenario.run();
            }
        }
    }

    @Test
    @Order(5)
    @Tag("long")
    void changesInAvroAreSummedInSqlAlsoAfterAColumnIsAdded(@TempDir Path data) throws Exception {
        List<String> steps = Workspace.blocks("connect/avro.md");
        try (Postgres postgres = new Postgres(workspace, data, cluster.basePort() + 24)) {
            workspace.run(String.join("", steps.subList(1, steps.size() - 1)));
            postgres.query(
                    "store",
                    "UPDATE sales SET amount = amount * 2, region = $$r9$$ WHERE id % 7 = 0; DELETE FROM sales WHERE id % 11 = 0");
            assertTotals(
                    postgres,
                    "SELECT region, total FROM totals",
                    "SELECT region, sum(amount) FROM sales GROUP BY region");
            assertTotals(
                    postgres,
                    "CREATE TABLE IF NOT EXISTS discounted WITH (kafka_topic='store.public.sales', format='DEBEZIUM_AVRO'); SELECT region, SUM(discount) AS total FROM discounted WHERE discount IS NOT NULL GROUP BY region",
                    "SELECT region, sum(discount) FROM sales WHERE discount IS NOT NULL GROUP BY region");
            assertEquals(
                    2,
                    workspace
                            .json("schema get store.public.sales-value")
                            .get("version")
                            .getAsInt());
            workspace.run(steps.get(steps.size() - 1));
        } finally {
            new LocalService(cluster, Service.SQL).stop();
        }
    }

    private void assertTotals(Postgres postgres, String query, String expected) throws Exception {
        SqlClient sql = new SqlClient(new LocalService(cluster, Service.SQL).ownersUrl());
        List<String> totals = postgres.query("store", expected)
                .lines()
                .map(line -> line.replaceFirst("\\.?0*$", ""))
                .sorted()
                .toList();
        eventually()
                .untilAsserted(() -> assertEquals(
                        totals,
                        sql.rows(query).stream()
                                .map(row -> row.get("region").asText() + "|"
                                        + row.get("total")
                                                .decimalValue()
                                                .stripTrailingZeros()
                                                .toPlainString())
                                .sorted()
                                .toList()));
    }

    @Test
    @Order(6)
    @Tag("long")
    void changeDataCaptureAndAnExactlyOnceSourceSurviveKills(@TempDir Path data) throws Exception {
        List<String> steps = Workspace.blocks(CDC);
        try (Postgres postgres = new Postgres(workspace, data, cluster.basePort() + 24)) {
            workspace.run(String.join("", steps.subList(1, steps.size() - 1)));
            assertFalse(workspace.json("connect config shop-source").toString().contains(Postgres.PASSWORD));
            String lines = fileSourceBeside("shop-source");
            Workspace.Running load = startLoad();
            eventually()
                    .until(() -> Integer.parseInt(postgres.query("replica", "SELECT max(id) FROM orders")) > 1100
                            && !Topics.read(cluster.bootstrapServer(), lines).isEmpty());

            Address survivor = killWorkerOf("shop-source");
            NodeProcess.of(cluster.node(1)).orElseThrow().kill();
            for (String connector : List.of("shop-source", "replica-sink", lines)) {
                eventually()
                        .ignoreExceptions()
                        .untilAsserted(() -> assertEquals(
                                new ConnectorStatus.Task(0, "RUNNING", survivor.toString(), null),
                                taskOf(connector, survivor)));
            }
            Files.createFile(workspace.file("stop"));
            load.expect(0);

            String expected = postgres.query("shop", CHECKSUM);
            eventually().untilAsserted(() -> assertEquals(expected, postgres.query("replica", CHECKSUM)));
            List<String> written = Files.readAllLines(workspace.file("lines.txt"));
            assertEquals(
                    written,
                    eventually()
                            .until(
                                    () -> Topics.values(cluster.bootstrapServer(), lines),
                                    read -> read.contains(written.get(written.size() - 1))));
            workspace.run("export LOGRAFT_CONNECT_URL=" + survivor + "\n" + steps.get(steps.size() - 1));
        }
    }

    @Test
    @Order(7)
    @Tag("long")
    void upRestartsADeadWorkerAndDownStopsIt() throws Exception {
        second.process().destroyForcibly().waitFor();
        first.process().ifPresent(NodeProcess::kill);
        eventually().until(() -> first.process().isEmpty());
        String services = "[{\"name\":\"connect\",\"pid\":%s,\"url\":\"" + first.url() + "\"}]";
        assertEquals(
                services.formatted("null"),
                workspace.json("status").get("services").toString());
        JsonObject status = workspace.json("up --with connect");
        NodeProcess restarted = first.process().orElseThrow();
        assertEquals(services.formatted(restarted.pid()), status.get("services").toString());
        // The log explains a failure of an earlier test.
        Files.copy(first.logFile(), workspace.file("first-worker.log"));
        workspace.run("./lograft down --wipe");
        assertFalse(restarted.isAlive());
        assertFalse(Files.exists(cluster.directory()));
    }

    /** Inserts, updates and deletes rows, and appends to lines.txt, until the file "stop" exists. */
    private Workspace.Running startLoad() throws IOException {
        return workspace.start("""
        n=1000
        until [ -e stop ]; do
          seq $n $((n + 9)) >>lines.txt
          echo "INSERT INTO orders SELECT i, 'new ' || i, 1 FROM generate_series($n + 1, $n + 10) i;"
          echo "UPDATE orders SET quantity = quantity + 1 WHERE id IN (1, $n - 501); DELETE FROM orders WHERE id = $n - 300;"
          n=$((n + 10))
          sleep 0.1
        done | psql -q -v ON_ERROR_STOP=1 -d shop
        """);
    }

    /** Adds sources of lines.txt until one shares the connector's worker. Returns its name, which is also its topic. */
    private String fileSourceBeside(String connector) throws Exception {
        Files.createFile(workspace.file("lines.txt"));
        for (int i = 0; i < 6; i++) {
            String name = "lines-" + i;
            Files.writeString(workspace.file(name), """
        connector.class=FileStreamSource
        file=lines.txt
        topic=%s
        value.converter=org.apache.kafka.connect.storage.StringConverter
        exactly.once.support=required
        """.formatted(name));
            workspace.run("./lograft connect create " + name);
            if (taskOf(name, first.address())
                    .worker()
                    .equals(taskOf(connector, first.address()).worker())) {
                return name;
            }
        }
        throw new AssertionError("the workers do not share the tasks");
    }

    /** Returns the other worker's address. */
    private Address killWorkerOf(String connector) throws Exception {
        if (taskOf(connector, first.address()).worker().equals(secondAddress.toString())) {
            second.process().destroyForcibly();
            return first.address();
        }
        first.process().orElseThrow().kill();
        return secondAddress;
    }

    private static ConnectorStatus.Task taskOf(String connector, Address worker) throws Exception {
        return new ConnectClient(worker.toString())
                .awaitStatus(connector, status -> !status.tasks().isEmpty())
                .tasks()
                .get(0);
    }

    private static void assertContains(String expected, Object actual) {
        assertTrue(actual.toString().contains(expected), () -> expected + " is missing from " + actual);
    }
}
