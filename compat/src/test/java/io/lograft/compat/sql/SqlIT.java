package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.cli.local.NodeProcess;
import io.lograft.compat.Programs;
import io.lograft.compat.service.Topics;
import io.lograft.compat.service.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TransactionState;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The SQL server with embedded Flink. To save time, all tests share three nodes and the server; those that kill come last. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SqlIT {
    private static final String TUTORIAL = "sql/tutorial.md";

    private SqlCluster cluster;
    private Oracle oracle;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory, @TempDir Path postgres) throws Exception {
        cluster = new SqlCluster(directory);
        cluster.configure("transient.queries.max=3\nfunctions.dir=" + QueryScenarios.writeFunctions(directory) + "\n");
        cluster.configureNodes("transactional.id.expiration.ms=20000\n");
        cluster.workspace.run(Workspace.blocks(TUTORIAL).get(0));
        cluster.load("earthquakes", "earthquakes.jsonl");
        oracle = new Oracle(cluster, postgres);
    }

    @AfterAll
    void stop() throws Exception {
        try {
            if (oracle != null) {
                oracle.close();
            }
        } finally {
            cluster.close();
        }
    }

    @TestFactory
    @Order(1)
    @Tag("long")
    Stream<DynamicTest> boundedQueriesEqualPostgres() throws Exception {
        return DynamicTest.stream(OracleQuery.all().stream(), OracleQuery::name, oracle::assertBounded);
    }

    @Test
    @Order(2)
    @Tag("long")
    void persistentQueriesEqualPostgres() throws Exception {
        oracle.assertPersistent(
                OracleQuery.all().stream().filter(OracleQuery::isPersistent).toList(), "");
    }

    @TestFactory
    @Order(3)
    @Tag("long")
    Stream<DynamicTest> statements() {
        return Stream.of(
                        Stream.concat(new StatementScenarios(cluster).all(), new KsqlScenarios(cluster).all()),
                        new QueryScenarios(cluster).all(),
                        new JoinScenarios(cluster).all(),
                        new RecordTimeScenarios(cluster).all(),
                        new KsqlDbApiScenarios(cluster).all())
                .flatMap(scenarios -> scenarios);
    }

    @Test
    @Order(4)
    @Tag("long")
    void droppedQueriesLeaveNothingBehind() throws Exception {
        cluster.rows("TERMINATE ALL");
        new QueryCycles(cluster).assertFlat(3);
    }

    @Test
    @Order(5)
    void theTutorialPrintsWhatItSays() throws Exception {
        cluster.rows("DROP STREAM IF EXISTS departures");
        String page = Files.readString(Programs.ROOT.resolve("docs").resolve(TUTORIAL));
        List<String> blocks = Workspace.blocks(TUTORIAL);
        for (String block : blocks.subList(1, blocks.size())) {
            String after = page.substring(page.indexOf(block) + block.length());
            if (after.startsWith("```\n\n```text\n")) {
                String shown = after.split("```(text\n)?", -1)[2];
                eventually()
                        .untilAsserted(() -> assertEquals(
                                shown,
                                Files.readString(cluster.workspace.run(block).out())));
            } else {
                cluster.workspace.run(block);
            }
        }
    }

    @Test
    @Order(6)
    @Tag("long")
    void countsAreExactAfterTheServerAndANodeAreKilled() throws Exception {
        try (CountingLoad load = new CountingLoad(cluster)) {
            String copying = pauseACopy();
            cluster.rows("""
            CREATE STREAM beats (t BIGINT) WITH (partitions=1, timestamp='t');
            CREATE TABLE beat_counts AS SELECT COUNT(*) AS n FROM beats WINDOW TUMBLING (SIZE 1 SECOND, GRACE PERIOD 0 SECONDS) EMIT FINAL;
            INSERT INTO beats VALUES (1), (2), (1500);
            """);
            String firstWindow = "SELECT n FROM beat_counts WHERE WINDOWSTART = 0";
            cluster.awaitTexts(firstWindow, "{'n':2}");
            load.awaitProgress();
            SqlCluster.kill(cluster.server.process().orElseThrow());
            // Starts the server on demand.
            assertTrue(cluster.workspace
                    .run("./lograft sql -e 'SHOW QUERIES'")
                    .output()
                    .contains("CTAS_CLICK_COUNTS"));
            // A window that closed before the restart stays closed.
            cluster.rows("INSERT INTO beats VALUES (3), (2500)");
            cluster.awaitTexts("SELECT n FROM beat_counts WHERE WINDOWSTART = 1000", "{'n':1}");
            assertEquals(List.of("{'n':2}"), cluster.texts(firstWindow));
            cluster.terminateQueryOf("beat_counts");
            assertEquals("PAUSED", cluster.queryOf("click_copies").get("state").asText());
            cluster.rows("""
            CREATE OR REPLACE TABLE click_counts AS SELECT k, COUNT(*) AS n, SUM(i) AS total FROM clicks WHERE i >= 0 GROUP BY k
            """);
            load.awaitProgress();
            // The transactional IDs expire, as they do by default after a week.
            eventually().until(() -> cluster.transactions(copying).isEmpty());
            cluster.rows("RESUME " + copying);
            SqlCluster.kill(NodeProcess.of(cluster.local.nodes().get(0)).orElseThrow());
            load.awaitProgress();
            load.assertExact();
            List<String> clicks = sortedValues("clicks");
            eventually().untilAsserted(() -> assertEquals(clicks, sortedValues("click_copies")));
            cluster.terminateQueryOf("click_copies");
        }
    }

    /** Returns the ID of a query that was paused while it wrote. */
    private String pauseACopy() throws Exception {
        cluster.rows("SET 'auto.offset.reset' = 'earliest'; CREATE STREAM click_copies AS SELECT k, i FROM clicks");
        eventually().until(() -> !sortedValues("click_copies").isEmpty());
        String id = cluster.queryOf("click_copies").get("id").asText();
        cluster.rows("PAUSE " + id);
        assertTrue(cluster.transactions(id).stream().noneMatch(listed -> listed.state() == TransactionState.ONGOING));
        return id;
    }

    private List<String> sortedValues(String topic) {
        return Topics.values(cluster.local.bootstrapServer(), topic).stream()
                .sorted()
                .toList();
    }

    @Test
    @Order(7)
    @Tag("long")
    void aQueryWhoseCheckpointsAreLostFailsInsteadOfStartingOver() throws Exception {
        cluster.server.stop();
        Path state = cluster.server.directory().resolve("state");
        Path checkpoints;
        try (Stream<Path> queries = Files.list(state.resolve("checkpoints"))) {
            checkpoints = queries.filter(query -> query.toString().contains("CTAS_CLICK_COUNTS"))
                    .findFirst()
                    .orElseThrow();
        }
        Files.move(checkpoints, state.resolve("elsewhere"));
        String refusal = cluster.workspace
                .start("./lograft sql -e 'SHOW QUERIES'")
                .expect(1)
                .output();
        assertTrue(refusal.contains("lacks the checkpoints of CTAS_CLICK_COUNTS"), refusal);

        cluster.configure("allow.lost.checkpoints=true\n");
        cluster.workspace.run("./lograft up --with sql");
        eventually()
                .until(() ->
                        cluster.queryOf("click_counts").get("error").toString().contains("would duplicate results"));
        assertTrue(cluster.metrics().matches("(?s).*lograft_sql_query_up\\{query=\"CTAS_CLICK_COUNTS_\\d+\"} 0.0.*"));

        Files.move(state.resolve("elsewhere"), checkpoints);
        eventually().until(() -> cluster.queryOf("click_counts").get("error").isNull());
    }

    @Test
    @Order(8)
    @Tag("long")
    void aJoinRefusesTheTablesThatAnEarlierReleaseHasWritten() throws Exception {
        new JoinScenarios(cluster).assertEarlierTablesAreRefused();
    }
}
