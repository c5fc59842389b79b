package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.lograft.base.Address;
import io.lograft.cli.local.NodePage;
import io.lograft.compat.service.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The SQL server on a standalone Flink cluster: a JobManager and two TaskManagers, which have only what Flink's distribution has. */
@Tag("long")
final class FlinkClusterIT {
    private static final String NOT_IN_FLINK =
            "(lograft|grpc|netty|perfmark|proto|wire|okio|kotlin|guava|failureaccess|re2j|json-schema|itu|kafka|jackson|avro|zstd|jetty|micrometer|prometheus|antlr|gson|picocli|scala"
                    + "|flink-avro|flink-connector-kafka|flink-table-planner).*";

    private final Map<String, Workspace.Running> taskManagers = new HashMap<>();
    private SqlCluster cluster;
    private Address jobManager;

    @Test
    void theSameStatementsRunAlsoWhenATaskManagerOrTheServerIsKilled(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory, @TempDir Path postgres) throws Exception {
        try (SqlCluster started = new SqlCluster(directory)) {
            cluster = started;
            startFlink();
            cluster.configure(
                    "flink.url=http://" + jobManager + "\ncheckpoint.dir=" + directory.resolve("shared") + "\n");
            cluster.workspace.run("./lograft up");
            eventually()
                    .ignoreExceptions()
                    .until(() -> get("/overview").get("taskmanagers").getAsInt() == 2);
            cluster.workspace.run("./lograft up --with sql");
            cluster.load("flights", "testdata/flights.jsonl");
            cluster.load("earthquakes", "earthquakes.jsonl");
            compareWithPostgres(postgres);
            assertEquals(2, get("/overview").get("taskmanagers").getAsInt(), "no job may crash a TaskManager");
            killUnderLoad();
        }
    }

    private void compareWithPostgres(Path postgres) throws Exception {
        List<OracleQuery> queries = OracleQuery.all().stream()
                .filter(query -> query.marks().contains("cluster"))
                .toList();
        try (Oracle oracle = new Oracle(cluster, postgres)) {
            for (OracleQuery query : queries) {
                oracle.assertBounded(query);
            }
            // More subtasks than partitions, on both TaskManagers.
            oracle.assertPersistent(
                    queries.stream()
                            .filter(query -> query.name().matches("session window|stream-table join"))
                            .toList(),
                    "SET 'parallelism.default' = '4';");
        }
        assertEquals(List.of("{'s':'x'}"), cluster.texts("""
        CREATE STREAM packed (s STRING) WITH (partitions=1, value_format='AVRO');
        INSERT INTO packed VALUES ('x');
        SELECT * FROM packed
        """));
        for (String format : List.of("AVRO_SR", "PROTOBUF", "JSON_SR")) {
            assertEquals(List.of("{'s':'x'}"), cluster.texts("""
            CREATE STREAM %1$s (s STRING) WITH (partitions=1, value_format='%2$s');
            INSERT INTO %1$s VALUES ('x');
            SELECT * FROM %1$s
            """.formatted("in_" + format, format)));
        }
    }

    private void killUnderLoad() throws Exception {
        try (CountingLoad load = new CountingLoad(cluster)) {
            load.awaitProgress();
            String job = runningJobs().get(0);
            String vertex = get("/jobs/" + job)
                    .getAsJsonArray("vertices")
                    .get(0)
                    .getAsJsonObject()
                    .get("id")
                    .getAsString();
            JsonObject subtask = get("/jobs/" + job + "/vertices/" + vertex)
                    .getAsJsonArray("subtasks")
                    .get(0)
                    .getAsJsonObject();
            taskManagers
                    .get(subtask.get("taskmanager-id").getAsString())
                    .process()
                    .destroyForcibly()
                    .waitFor();
            load.awaitProgress();

            List<String> before = runningJobs();
            SqlCluster.kill(cluster.server.process().orElseThrow());
            cluster.workspace.run("./lograft up");
            eventually()
                    .until(() -> cluster.queryOf("click_counts")
                            .get("state")
                            .asText()
                            .equals("RUNNING"));
            assertEquals(before, runningJobs(), "the new server adopts the job");
            load.assertExact();
        }
    }

    private void startFlink() throws IOException {
        int base = cluster.local.basePort();
        jobManager = new Address("127.0.0.1", base + 17);
        Path configuration = Files.createDirectories(cluster.workspace.file("flink"));
        Files.writeString(
                configuration.resolve("config.yaml"), """
        jobmanager: {rpc: {address: 127.0.0.1, port: %d}, bind-host: 127.0.0.1, memory: {process: {size: 1g}}}
        rest: {address: 127.0.0.1, bind-address: 127.0.0.1, port: %d}
        heartbeat: {interval: 1s, timeout: 30s}
        io.tmp.dirs: %s
        taskmanager.host: 127.0.0.1
        taskmanager.bind-host: 127.0.0.1
        taskmanager.numberOfTaskSlots: 4
        taskmanager.load-balance.mode: SLOTS
        taskmanager.cpu.cores: 1
        taskmanager.memory.framework.heap.size: 128m
        taskmanager.memory.framework.off-heap.size: 128m
        taskmanager.memory.task.heap.size: 384m
        taskmanager.memory.task.off-heap.size: 0m
        taskmanager.memory.managed.size: 512m
        taskmanager.memory.network.min: 128m
        taskmanager.memory.network.max: 128m
        taskmanager.memory.jvm-metaspace.size: 256m
        taskmanager.memory.jvm-overhead.min: 192m
        taskmanager.memory.jvm-overhead.max: 192m
        """.formatted(base + 18, jobManager.port(), configuration));
        flink("org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint", "");
        for (String name : List.of("one", "two")) {
            taskManagers.put(
                    name,
                    flink(
                            "org.apache.flink.runtime.taskexecutor.TaskManagerRunner",
                            "-D taskmanager.resource-id=" + name));
        }
    }

    private Workspace.Running flink(String mainClass, String arguments) throws IOException {
        try (Stream<Path> jars = Files.list(Path.of(System.getProperty("lograft.distribution"), "services/sql/lib"))) {
            String classPath = jars.filter(jar -> !jar.getFileName().toString().matches(NOT_IN_FLINK))
                    .map(Path::toString)
                    .collect(Collectors.joining(":"));
            return cluster.workspace.start("exec " + Path.of(System.getProperty("java.home"), "bin", "java")
                    + " -Xmx512m $LOGRAFT_JVM_OPTS --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.util=ALL-UNNAMED"
                    + " -cp '" + classPath + "' " + mainClass + " --configDir flink " + arguments);
        }
    }

    private List<String> runningJobs() throws IOException {
        return get("/jobs").getAsJsonArray("jobs").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(job -> job.get("status").getAsString().equals("RUNNING"))
                .map(job -> job.get("id").getAsString())
                .toList();
    }

    private JsonObject get(String path) throws IOException {
        return JsonParser.parseString(
                        NodePage.get(jobManager, path, 1 << 20, 30_000).text())
                .getAsJsonObject();
    }
}
