package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalService;
import io.lograft.cli.local.NodePage;
import io.lograft.cli.local.NodeProcess;
import io.lograft.cli.local.Service;
import io.lograft.compat.service.Workspace;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.sql.SqlClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionListing;

/** A local cluster of three nodes and its SQL server. */
final class SqlCluster implements AutoCloseable {
    final Workspace workspace;
    final LocalCluster local;
    final LocalService server;

    /** Starts nothing. */
    SqlCluster(Path directory) throws IOException {
        workspace = new Workspace(directory);
        local = workspace.planCluster();
        server = new LocalService(local, Service.SQL);
        Files.copy(
                Path.of(System.getProperty("lograft.distribution"), "sample", "earthquakes.jsonl"),
                workspace.file("earthquakes.jsonl"));
    }

    void configure(String settings) throws IOException {
        Files.writeString(Files.createDirectories(server.directory()).resolve("sql.properties"), settings);
    }

    void configureNodes(String settings) throws IOException {
        for (var node : local.nodes()) {
            Files.writeString(node.configFile(), settings, StandardOpenOption.APPEND);
        }
    }

    Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", local.bootstrapServer()));
    }

    /** The transactional IDs of the queries whose IDs start like this. */
    List<TransactionListing> transactions(String query) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            return admin.listTransactions().all().get().stream()
                    .filter(listed -> listed.transactionalId().startsWith("_lograft-sql-default-" + query))
                    .toList();
        }
    }

    /** Fills a topic from a file. The lines go round the partitions in batches, and keep their order in each. */
    void load(String topic, String file) throws IOException, InterruptedException {
        workspace.run("./lograft topic create %s --partitions 3; ./lograft produce %1$s < %s".formatted(topic, file));
    }

    void deleteKey(String topic, String key) throws IOException, InterruptedException {
        workspace.run("echo '{\"key\":\"%s\",\"value\":null}' | ./lograft produce %s --format json-each-row"
                .formatted(key, topic));
    }

    SqlClient client() throws CommandFailure {
        try {
            return new SqlClient(server.ownersUrl());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    List<ObjectNode> rows(String script) throws CommandFailure {
        return client().rows(script);
    }

    /** The rows as sorted JSON, with ' for ". */
    List<String> texts(String script) throws CommandFailure {
        return rows(script).stream()
                .map(row -> row.toString().replace('"', '\''))
                .sorted()
                .toList();
    }

    void awaitTexts(String script, String... expected) {
        eventually().untilAsserted(() -> assertEquals(List.of(expected), texts(script)));
    }

    String error(String script) throws CommandFailure {
        return client().run(script, (row, deleted) -> {}).map(Object::toString).orElse("no error");
    }

    ObjectNode queryOf(String sink) throws CommandFailure {
        return rows("SHOW QUERIES").stream()
                .filter(query -> query.get("sink").toString().equals('"' + sink + '"'))
                .findFirst()
                .orElseThrow();
    }

    void terminateQueryOf(String sink) throws CommandFailure {
        rows("TERMINATE " + queryOf(sink).get("id").asText());
    }

    String metrics() throws IOException {
        return NodePage.get(server.address(), "/metrics", 1 << 20, 60_000).text();
    }

    static void kill(NodeProcess process) {
        process.kill();
        process.awaitEnd(Duration.ofMinutes(1));
    }

    @Override
    public void close() {
        workspace.close();
        Workspace.kill(local);
    }
}
