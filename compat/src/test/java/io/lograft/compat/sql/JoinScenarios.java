package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lograft.compat.service.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/** A stream's backlog against a table's history. Badge 1 is deleted at 3000, badge 2 changes then, and badge 3 is new at 5000. */
record JoinScenarios(SqlCluster cluster) {
    private static final String EARLIEST = "SET 'auto.offset.reset' = 'earliest';";
    private static final String CURRENT = "SET 'sql.join.rows' = 'current';";
    private static final String CATALOG = "_lograft-sql-default";
    private static final String JOIN = "SELECT s.id, t, door FROM swipes s JOIN %s b ON s.id = b.id";
    private static final String FIRST_DOORS = "SELECT id, CAST(t / 1000 AS INT) FROM swipes WHERE id = '1'";
    private static final String UNTIMED = "SELECT DISTINCT id, door FROM badges";
    private static final String[] AS_OF = {
        "{'id':'1','t':2000,'door':5}", "{'id':'2','t':2000,'door':5}", "{'id':'2','t':4000,'door':6}"
    };

    private static final String[] WITH_CURRENT_ROWS = {
        "{'id':'2','t':2000,'door':6}", "{'id':'2','t':4000,'door':6}", "{'id':'3','t':4000,'door':7}"
    };
    private static final String[] WITH_FIRST_DOORS = {"{'id':'1','t':2000,'door':2}", "{'id':'1','t':4000,'door':4}"};

    Stream<DynamicTest> all() {
        return Stream.of(
                scenario("INSERT INTO a table keeps the times of a stream's records", this::timedInserts),
                scenario("a join waits for the queries that fill its table", this::chains),
                scenario("a join waits for a query that reads an undeclared topic", this::undeclaredSources),
                scenario("an update of a total hides it from no later record", this::totals),
                scenario("a join refuses a table that INSERT INTO fills without times", this::untimedInserts),
                scenario("INSERT INTO cannot take the times from a running join", this::insertAfterJoin),
                scenario("a table over a derived topic is joined only if that has times", this::declaredTables),
                scenario("INTERSECT and EXCEPT with a table's key need the current rows", this::setOperations),
                scenario("FOR SYSTEM_TIME AS OF takes no later row", this::periods));
    }

    private DynamicTest scenario(String name, Executable test) {
        return dynamicTest(name, () -> {
            load();
            test.execute();
        });
    }

    private void load() throws Exception {
        if (cluster.rows("SHOW TABLES").toString().contains("\"badges\"")) {
            return;
        }
        cluster.rows("""
        CREATE TABLE badges (id STRING PRIMARY KEY, door INT) WITH (partitions=1);
        CREATE STREAM swipes (id STRING, t BIGINT) WITH (partitions=1, timestamp='t');
        INSERT INTO badges (ROWTIME, id, door) VALUES (1000, '1', 5), (1000, '2', 5), (3000, '2', 6);
        INSERT INTO swipes VALUES ('1', 2000), ('1', 4000), ('2', 2000), ('2', 4000), ('3', 4000);
        """);
        send(new ProducerRecord<String, String>("badges", 0, 3000L, "1", null));
        cluster.rows("INSERT INTO badges (ROWTIME, id, door) VALUES (5000, '3', 7)");
    }

    /** The first query commits late, so both joins would find the table empty. */
    private void chains() throws Exception {
        cluster.rows(EARLIEST + CURRENT + """
                SET 'execution.checkpointing.interval' = '15 s';
                CREATE TABLE first_copies AS SELECT * FROM badges;
                SET 'execution.checkpointing.interval' = '1 s';
                CREATE TABLE second_copies AS SELECT * FROM first_copies;
                CREATE STREAM chained AS
                """ + JOIN.formatted("second_copies"));

        assertEquals(List.of(WITH_CURRENT_ROWS), cluster.texts(CURRENT + JOIN.formatted("second_copies")));
        cluster.awaitTexts("SELECT id, t, door FROM chained", WITH_CURRENT_ROWS);
        cluster.rows("DROP STREAM chained DELETE TOPIC; DROP TABLE second_copies DELETE TOPIC");
        cluster.rows("DROP TABLE first_copies DELETE TOPIC");
    }

    /** The writer reads a topic that nobody has declared, and looks up a table, in which it commits no offsets. */
    private void undeclaredSources() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.local.bootstrapServer()))) {
            admin.createTopics(List.of(new NewTopic("raw_swipes", 1, (short) 1)))
                    .all()
                    .get();
        }
        send(new ProducerRecord<>("raw_swipes", 0, 1500L, null, "{\"badge\":\"1\"}"));
        cluster.rows(EARLIEST + """
                CREATE TABLE uses AS SELECT r.badge AS id, MAX(b.door) AS door
                FROM raw_swipes r JOIN badges b ON r.badge = b.id GROUP BY r.badge""");

        assertEquals(
                List.of("{'id':'1','t':2000,'door':5}", "{'id':'1','t':4000,'door':5}"),
                cluster.texts(CURRENT + JOIN.formatted("uses")));
        cluster.rows("DROP TABLE uses DELETE TOPIC");
    }

    private void timedInserts() throws Exception {
        fill("last_swipes", FIRST_DOORS);
        assertEquals(List.of(WITH_FIRST_DOORS), cluster.texts(JOIN.formatted("last_swipes")));
        drop("last_swipes");
    }

    /** Flink cannot derive the key of a total, and retracts it before each update. */
    private void totals() throws Exception {
        cluster.rows(EARLIEST + "CREATE TABLE swipe_total AS SELECT COUNT(*) AS n FROM swipes WHERE id = '1'");
        cluster.awaitTexts("SELECT n FROM swipe_total", "{'n':2}");
        cluster.rows("CREATE STREAM audits (k INT) WITH (partitions=1); INSERT INTO audits VALUES (1)");
        assertEquals(
                List.of("{'n':2}"), cluster.texts(CURRENT + "SELECT n FROM audits JOIN swipe_total s ON k = s.ROWKEY"));
        cluster.rows("DROP TABLE swipe_total DELETE TOPIC");
    }

    private void untimedInserts() throws Exception {
        for (String query : List.of(
                UNTIMED,
                "SELECT * FROM badges",
                "SELECT id, CAST(COUNT(*) AS SMALLINT) FROM swipes GROUP BY id",
                "(door, id) SELECT door, id FROM badges",
                "SELECT CAST(door AS STRING), door FROM badges",
                "SELECT id, door FROM badges JOIN (SELECT DISTINCT id FROM badges) USING (id)")) {
            fill("refilled", query);
            cluster.terminateQueryOf("refilled");
            assertUntimed("refilled");
            cluster.rows("DROP TABLE refilled DELETE TOPIC");
        }
        declare("refilled", "refilled");
        cluster.rows("SET 'execution.runtime-mode' = 'batch'; INSERT INTO refilled " + UNTIMED);
        assertEquals(List.of(), cluster.texts(JOIN.formatted("refilled")));
        cluster.rows("DROP TABLE refilled DELETE TOPIC");
    }

    private void insertAfterJoin() throws Exception {
        declare("passes", "passes");
        String insert = "INSERT INTO passes " + UNTIMED;
        cluster.rows("""
        CREATE STREAM pass_changes (id STRING KEY, door INT) WITH (kafka_topic='passes');
        CREATE STREAM pass_forwards AS SELECT * FROM pass_changes;
        """);
        declare("pass_copies", "pass_forwards");
        for (String table : List.of("passes", "pass_copies")) {
            cluster.rows("CREATE STREAM admitted AS " + JOIN.formatted(table));
            assertRefused("CSAS_ADMITTED", insert, "CREATE TABLE others WITH (kafka_topic='passes') AS " + UNTIMED);
            assertRefused(
                    "without an aggregation", "INSERT INTO passes (id, door) SELECT id, 1 FROM swipes GROUP BY id");
            cluster.rows("DROP STREAM admitted DELETE TOPIC");
        }

        cluster.rows("INSERT INTO passes (ROWTIME, id, door) VALUES (0, '3', 1)");
        List<String> errors = new ArrayList<>();
        String push = EARLIEST + JOIN.formatted("passes") + " EMIT CHANGES LIMIT 2";
        cluster.rows(
                "CREATE STREAM more_swipes (id STRING, t BIGINT) WITH (partitions=1); INSERT INTO more_swipes VALUES ('3', 1)");
        assertEquals(Optional.empty(), cluster.client().run(push.replace("swipes", "more_swipes"), (row, deleted) -> {
            if (errors.isEmpty()) {
                assertAll(
                        () -> errors.add(cluster.error(insert)),
                        () -> cluster.rows("INSERT INTO more_swipes VALUES ('3', 2)"));
            }
        }));
        assertTrue(errors.get(0).contains("as of each record's time"), errors.get(0));

        cluster.rows(CURRENT + "CREATE STREAM admitted AS " + JOIN.formatted("passes"));
        eventually().untilAsserted(() -> assertEquals("no error", cluster.error(insert)));
        assertUntimed("pass_copies");
        cluster.rows("DROP STREAM admitted DELETE TOPIC; DROP TABLE pass_copies");
        cluster.rows("DROP STREAM pass_forwards DELETE TOPIC; DROP STREAM pass_changes");
        drop("passes");
    }

    private void declaredTables() throws Exception {
        fill("derived", FIRST_DOORS);
        declare("overlay", "derived");
        cluster.awaitTexts(JOIN.formatted("overlay"), WITH_FIRST_DOORS);
        cluster.terminateQueryOf("derived");
        cluster.rows("DROP TABLE derived; CREATE VIEW overlay_swipes AS " + JOIN.formatted("overlay"));

        cluster.rows("CREATE TABLE derived AS " + UNTIMED);
        assertUntimed("overlay");
        assertRefused("overlay does not record when", CURRENT + "SELECT * FROM overlay_swipes");
        cluster.rows("DROP VIEW overlay_swipes; DROP TABLE derived; DROP TABLE overlay");
        declare("overlay", "derived");
        assertUntimed("overlay");

        cluster.rows("""
        CREATE STREAM derived_changes (id STRING KEY, door INT) WITH (kafka_topic='derived');
        CREATE STREAM forwarded AS SELECT * FROM derived_changes;
        """);
        declare("redeclared", "forwarded");
        assertUntimed("redeclared");
        cluster.rows("""
        DROP TABLE redeclared; DROP STREAM forwarded DELETE TOPIC; DROP STREAM derived_changes; DROP TABLE overlay DELETE TOPIC;
        CREATE STREAM badge_changes (id STRING KEY, door INT) WITH (kafka_topic='badges');
        """);
        cluster.rows(EARLIEST + "CREATE STREAM forwarded AS SELECT * FROM badge_changes");
        declare("redeclared", "forwarded");
        cluster.awaitTexts(JOIN.formatted("redeclared"), AS_OF);
        cluster.rows("DROP TABLE redeclared; DROP STREAM forwarded DELETE TOPIC; DROP STREAM badge_changes");
    }

    private void setOperations() throws Exception {
        cluster.rows("CREATE VIEW badge_ids AS SELECT id FROM badges");
        String intersect = "SELECT id FROM swipes INTERSECT SELECT id FROM badges";
        assertRefused(
                "rows of badges that are later",
                "SELECT t FROM swipes s JOIN badges b ON s.id = b.ROWKEY",
                "SELECT t FROM swipes WHERE id IN (SELECT ROWKEY FROM badges)",
                intersect,
                intersect + " EMIT CHANGES LIMIT 1",
                "SELECT id FROM badges INTERSECT ALL SELECT id FROM swipes",
                "SELECT id FROM swipes EXCEPT SELECT id FROM badge_ids",
                "WITH b AS (SELECT id FROM badges) SELECT id FROM swipes EXCEPT ALL SELECT id FROM b",
                "SELECT id FROM swipes EXCEPT (SELECT 'x' UNION SELECT id FROM badges)",
                "SELECT id FROM swipes EXCEPT (SELECT id FROM badges ORDER BY id LIMIT 5)",
                "SELECT id FROM swipes EXCEPT SELECT a.id FROM badges a JOIN badges b ON a.door = b.door",
                "CREATE TABLE known AS SELECT id, COUNT(*) AS n FROM (" + intersect + ") GROUP BY id");
        assertEquals(List.of("{'id':'2'}", "{'id':'3'}"), cluster.texts(CURRENT + intersect));
        assertEquals(
                List.of("{'id':'3'}"),
                cluster.texts("SELECT id FROM badges EXCEPT SELECT id FROM swipes WHERE t < 3000"));
        cluster.rows("DROP VIEW badge_ids");
    }

    private void periods() throws Exception {
        String processed = "SELECT s.id, t, door FROM (SELECT *, PROCTIME() AS p FROM swipes) s"
                + " JOIN badges FOR SYSTEM_TIME AS OF s.p b ON s.id = b.id";
        cluster.rows("CREATE VIEW badge_doors AS SELECT id, door FROM badges WHERE door > 0");
        String named = "WITH c AS (SELECT * FROM badges) ";
        assertRefused(
                "rows of badges that are later",
                processed,
                EARLIEST + processed + " EMIT CHANGES LIMIT 1",
                processed.replace("badges", "badge_doors"),
                named + processed.replace("badges", "c"),
                EARLIEST + "SELECT * FROM (" + processed.replace("JOIN badges", "LEFT JOIN badge_doors")
                        + ") EMIT CHANGES LIMIT 1");
        String timed = JOIN.formatted("%s FOR SYSTEM_TIME AS OF s.ROWTIMESTAMP");
        assertRefused(
                "cannot read a table's earlier rows",
                timed.formatted("badges"),
                timed.formatted("badge_doors"),
                named + timed.formatted("c"),
                "SELECT * FROM badges FOR SYSTEM_TIME AS OF TIMESTAMP '1970-01-01 00:00:02'");
        cluster.rows("DROP VIEW badge_doors");

        String versions = """
        WITH latest AS (SELECT id, t, ts FROM (
            SELECT id, t, ROWTIMESTAMP AS ts, ROW_NUMBER() OVER (PARTITION BY id ORDER BY ROWTIMESTAMP DESC) AS n FROM swipes) WHERE n = 1)
        SELECT s.t, l.t AS seen FROM swipes s JOIN latest FOR SYSTEM_TIME AS OF s.ROWTIMESTAMP l ON s.id = l.id WHERE s.t < 3000
        """;
        assertEquals(List.of("{'t':2000,'seen':2000}", "{'t':2000,'seen':2000}"), cluster.texts(versions));
        assertRefused("needs a grace period", EARLIEST + versions + "EMIT CHANGES LIMIT 1");
        assertEquals(List.of(WITH_CURRENT_ROWS), cluster.texts(CURRENT + processed));
    }

    /** Restarts the server with a catalog as release 0.2.0 left it: it has no entries for topics, and its queries are not exact. */
    void assertEarlierTablesAreRefused() throws Exception {
        load();
        declare("old_filled", "old_filled");
        fill("new_ended", FIRST_DOORS);
        cluster.rows("""
        INSERT INTO old_filled SELECT * FROM badges;
        CREATE TABLE old_running AS SELECT * FROM badges;
        CREATE TABLE old_ended AS SELECT * FROM badges;
        """);
        cluster.awaitTexts(JOIN.formatted("new_ended"), WITH_FIRST_DOORS);
        cluster.terminateQueryOf("old_ended");
        cluster.terminateQueryOf("new_ended");
        cluster.server.stop();
        for (var entry : Topics.read(cluster.local.bootstrapServer(), CATALOG)) {
            String value = String.valueOf(entry.value());
            if (entry.key().startsWith("topic/") && value.contains("old_")) {
                send(new ProducerRecord<>(CATALOG, entry.key(), null));
            } else if (entry.key().matches("query/.*old_(filled|running).*")) {
                send(new ProducerRecord<>(CATALOG, entry.key(), value.replace("\"lograft.exact\":\"true\",", "")));
            }
        }
        cluster.workspace.run("./lograft up --with sql");

        cluster.terminateQueryOf("old_filled");
        cluster.rows("DROP TABLE old_running");
        declare("old_declared", "old_running");
        for (String table : List.of("old_filled", "old_ended", "old_declared")) {
            assertUntimed(table);
        }
        assertEquals(List.of(WITH_FIRST_DOORS), cluster.texts(JOIN.formatted("new_ended")));
    }

    private void declare(String table, String topic) throws Exception {
        cluster.rows("CREATE TABLE %s (id STRING PRIMARY KEY, door INT) WITH (kafka_topic='%s', partitions=1)"
                .formatted(table, topic));
    }

    private void fill(String table, String query) throws Exception {
        declare(table, table);
        cluster.rows(EARLIEST + "INSERT INTO " + table + " " + query);
    }

    private void drop(String filled) throws Exception {
        cluster.terminateQueryOf(filled);
        cluster.rows("DROP TABLE " + filled + " DELETE TOPIC");
    }

    private void assertUntimed(String table) {
        assertRefused(table + " does not record when", JOIN.formatted(table));
    }

    private void assertRefused(String reason, String... statements) {
        assertAll(Stream.of(statements).map(statement -> () -> {
            String error = cluster.error(statement);
            assertTrue(error.contains(reason), statement + ": " + error);
        }));
    }

    private void send(ProducerRecord<String, String> record) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.local.bootstrapServer()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(record).get();
        }
    }
}
