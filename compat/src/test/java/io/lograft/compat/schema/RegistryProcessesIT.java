package io.lograft.compat.schema;

import static io.lograft.compat.schema.Rest.record;
import static io.lograft.compat.schema.Rest.schema;
import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.NodeProcess;
import io.lograft.compat.service.Workspace;
import io.lograft.junit.LograftCluster;
import io.lograft.schema.model.JsonText;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

/** The registry on three processes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
final class RegistryProcessesIT {
    private static final int WRITERS = 9;
    private static final int ROUND = 150;
    private static final int PAGE = 1_000;

    private Workspace workspace;
    private LocalCluster cluster;
    private List<Rest> nodes;

    private record Acknowledged(String subject, String schema, int id) {}

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        workspace = new Workspace(directory);
        cluster = workspace.planCluster();
        workspace.run("./lograft up");
        nodes = cluster.nodes().stream()
                .map(node -> new Rest(node.httpAddress().toString()))
                .toList();
    }

    @AfterAll
    void stop() {
        workspace.close();
        Workspace.kill(cluster);
    }

    @Test
    @Order(1)
    void anImportKeepsIdsVersionsReferencesAndDeletions() throws Exception {
        try (LograftCluster old = LograftCluster.start()) {
            Rest source = new Rest(old.httpAddress(1));
            source.register("gap", schema("'long'"));
            source.call("DELETE", "/subjects/gap", "");
            source.call("DELETE", "/subjects/gap?permanent=true", "");
            source.register("money", schema(record("Money", "{'name':'cents','type':'long'}")));
            ObjectNode order = schema(record("Order", "{'name':'total','type':'Money'}"));
            order.putArray("references")
                    .addObject()
                    .put("name", "Money")
                    .put("subject", "money")
                    .put("version", 1);
            source.register("a-value", order);
            source.call("PUT", "/config/b-value", "{'compatibility':'NONE'}");
            source.register("b-value", schema("'int'"));
            source.register("b-value", schema("'string'"));
            source.register("b-value", schema("'bytes'"));
            source.call("DELETE", "/subjects/b-value/versions/1", "");
            workspace.run("./lograft schema import --from http://" + source.address());
            source.call("DELETE", "/subjects/b-value/versions/3", "");
            workspace.run("./lograft schema import --from http://" + source.address());
            for (String path : List.of("/schemas", "/schemas?deleted=true", "/config/b-value", "/mode")) {
                assertEquals(source.get(path), nodes.get(1).get(path), path);
            }
        }
        assertEquals(
                "http://" + nodes.get(0).address(),
                workspace.json("status").get("schemaRegistryUrl").getAsString());
        workspace.run("./lograft schema delete b-value");
        assertEquals("40401", nodes.get(2).get("/subjects/b-value/versions"));
        assertEquals(7, nodes.get(2).register("next", schema("'boolean'")));
    }

    @Test
    @Order(2)
    void applyRegistersSchemasAndAnExportChangesNothing() throws Exception {
        Files.writeString(
                workspace.file("c.avsc"),
                record("C", "{'name':'a','type':'int'}").replace('\'', '"'));
        Files.writeString(
                workspace.file("cluster.yaml"),
                "schemas:\n  - {subject: c-value, file: c.avsc, compatibility: full}\n");
        workspace.run("./lograft apply -f cluster.yaml");
        assertEquals("[1]", nodes.get(0).get("/subjects/c-value/versions"));
        assertTrue(nodes.get(0).get("/config/c-value").contains("'FULL'"));
        workspace.run("./lograft export > exported.yaml");
        assertEquals(
                "[]",
                workspace.json("apply -f exported.yaml --prune").get("changes").toString());

        Files.writeString(
                workspace.file("c.avsc"),
                record("C", "{'name':'a','type':'string'}").replace('\'', '"'));
        Files.writeString(workspace.file("cluster.yaml"), "topics: [{name: c}]\n", StandardOpenOption.APPEND);
        String refusal =
                workspace.start("! ./lograft apply -f cluster.yaml").expect(0).output();
        assertTrue(refusal.contains("cluster.yaml") && refusal.contains("TYPE_MISMATCH"), refusal);
        assertEquals(
                "",
                Files.readString(workspace
                        .run("./lograft topic list | grep -w c || true")
                        .out()));
    }

    @Test
    @Order(2)
    void applyBindsReferencesToTheEntriesOfItsFile() throws Exception {
        Files.writeString(workspace.file("linked.yaml"), """
        schemas:
          - {subject: unit, referencedAs: 2, schema: '{"type":"enum","name":"Unit","symbols":["A"]}'}
          - {subject: latest, schema: '["null","Unit"]', type: avro, references: [{name: Unit, subject: unit}]}
          - {subject: unit, referencedAs: 3, schema: '{"type":"enum","name":"Unit","symbols":["A","B"]}'}
          - {subject: numbered, schema: '["null","Unit"]', type: avro, references: [{name: Unit, subject: unit, version: 2}]}
        """);
        workspace.run("./lograft apply -f linked.yaml");
        assertEquals("[]", workspace.json("apply -f linked.yaml").get("changes").toString());
        for (String subject : List.of("latest", "numbered")) {
            assertEquals(
                    1,
                    nodes.get(0)
                            .json("GET", "/subjects/" + subject + "/versions/latest", "")
                            .at("/references/0/version")
                            .asInt());
        }
    }

    @Test
    @Order(2)
    void decodingGoesOnAfterAValueThatOnlyLooksLikeASchemaId() throws Exception {
        var decoded = workspace.run("""
        ./lograft topic create mixed --partitions 1
        printf '\\0abcde\\nplain\\n' | ./lograft produce mixed
        ./lograft consume mixed --decode --from-beginning --exit-at-end
        """);
        assertEquals("\0abcde\nplain\n", Files.readString(decoded.out()));
        assertTrue(decoded.output().contains("the value at offset 0 of mixed-0 is not decoded"), decoded.output());
    }

    @Test
    @Order(3)
    void noIdHasTwoMeaningsWhenTheControllerIsKilled() throws Exception {
        Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
        AtomicBoolean stopping = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        List<Future<?>> writers = IntStream.range(0, WRITERS)
                .<Future<?>>mapToObj(writer -> threads.submit(() -> write(writer, acknowledged, stopping)))
                .toList();
        try {
            for (int kill = 0; kill < 2; kill++) {
                awaitMore(acknowledged, writers);
                int controller = workspace
                        .json("cluster describe")
                        .getAsJsonObject("controller")
                        .get("id")
                        .getAsInt();
                NodeProcess process = NodeProcess.of(cluster.node(controller)).orElseThrow();
                process.kill();
                process.awaitEnd(Duration.ofMinutes(1));
                awaitMore(acknowledged, writers);
                workspace.run("./lograft up");
            }
        } finally {
            stopping.set(true);
            threads.shutdown();
        }
        for (Future<?> writer : writers) {
            writer.get();
        }
        Set<Acknowledged> all = Set.copyOf(acknowledged);
        assertEquals(
                all.stream().map(Acknowledged::schema).distinct().count(),
                all.stream()
                        .map(each -> List.of(each.id, each.schema))
                        .distinct()
                        .count(),
                "one ID for each schema");
        for (Rest node : nodes) {
            Set<Acknowledged> stored = Stream.iterate(0, offset -> offset + PAGE)
                    .map(offset -> node.json("GET", "/schemas?limit=" + PAGE + "&offset=" + offset, ""))
                    .takeWhile(page -> !page.isEmpty())
                    .flatMap(JsonNode::valueStream)
                    .map(version -> new Acknowledged(
                            version.get("subject").asText(),
                            version.get("schema").asText(),
                            version.get("id").asInt()))
                    .collect(Collectors.toSet());
            assertEquals(
                    List.of(),
                    all.stream().filter(each -> !stored.contains(each)).toList());
            assertEquals(
                    stored.stream().map(Acknowledged::id).distinct().count(),
                    stored.stream()
                            .map(each -> List.of(each.id, each.schema))
                            .distinct()
                            .count(),
                    "one schema for each ID");
        }
    }

    private static void awaitMore(Queue<Acknowledged> acknowledged, List<Future<?>> writers) {
        int wanted = acknowledged.size() + ROUND;
        eventually()
                .until(() -> acknowledged.size() >= wanted || writers.stream().anyMatch(Future::isDone));
    }

    /** Writers share schemas and subjects. A node may be down or have no controller, but must never deny an acknowledged ID. */
    private void write(int writer, Queue<Acknowledged> acknowledged, AtomicBoolean stopping) {
        Random random = new Random(writer);
        while (!stopping.get()) {
            int number = acknowledged.size() + random.nextInt(4);
            String subject = "s" + (number / 10 + random.nextInt(2));
            ObjectNode schema = schema(record("R", "{'name':'f" + number + "','type':'int','default':0}"));
            String text = schema.get("schema").asText();
            answer(nodes.get(random.nextInt(nodes.size())), "POST", "/subjects/" + subject + "/versions", schema)
                    .ifPresent(registered -> {
                        int id = registered.get("id").asInt();
                        for (Rest node : nodes) {
                            answer(node, "GET", "/schemas/ids/" + id, "")
                                    .ifPresent(found -> assertEquals(
                                            text, found.get("schema").asText()));
                        }
                        acknowledged.add(new Acknowledged(subject, text, id));
                    });
        }
    }

    private static Optional<JsonNode> answer(Rest node, String method, String path, Object body) {
        HttpResponse<String> response =
                node.send(method, path, body).exceptionally(down -> null).join();
        if (response == null || response.statusCode() >= 500) {
            return Optional.empty();
        }
        assertEquals(200, response.statusCode(), path + ": " + response.body());
        return Optional.of(JsonText.record(response.body()));
    }
}
