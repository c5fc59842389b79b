package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lograft.compat.service.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DynamicTest;

/** What happens to queries over time. The server has the jar of {@link #writeFunctions}. */
record QueryScenarios(SqlCluster cluster) {
    private static final String EARLIEST = "SET 'auto.offset.reset' = 'earliest';";
    private static final String MINI_BATCHES = """
            SET 'table.exec.mini-batch.enabled' = 'true';
            SET 'table.exec.mini-batch.allow-latency' = '1 s';
            SET 'table.exec.mini-batch.size' = '100';
            """;

    Stream<DynamicTest> all() {
        return Stream.of(
                dynamicTest("a record in a backlog is late for its own partition", this::lateInBacklog),
                dynamicTest("a time in the future makes no other record late", this::futureTime),
                dynamicTest("a bounded query ends at its limit, before its input does", this::limit),
                dynamicTest("a result's header names the zone of its timestamps", this::zones),
                dynamicTest("a declared stream keeps a blank before a string", this::blanks),
                dynamicTest("with ksqlDB's semantics, a window's update is one record", this::windowUpdates),
                dynamicTest("a push query's first and last value may be NULL", this::firstAndLastValues),
                dynamicTest("a result in the order of time needs a grace period", this::orderByTime),
                dynamicTest("a subquery that looks up a key needs the current rows", this::keyLookups),
                dynamicTest("a persistent join with USING is told to use ON", this::joinUsing),
                dynamicTest("a derived table's deletion has the time of its cause", this::derivedDeletions),
                dynamicTest("a join refuses a derived table that lacks the times of its changes", this::untimedTables),
                dynamicTest("a query that starts removes the files of abandoned transactions", this::abandonedFiles),
                dynamicTest("deleted records and a recreated topic are reported", this::gaps),
                dynamicTest("a jar's functions run, and a replaced query keeps its state", this::functionsAndReplace));
    }

    /** Partition 1 is still in the first window, so the job's watermark cannot make a record late. */
    private void lateInBacklog() throws Exception {
        cluster.rows("""
        CREATE STREAM backlog (t BIGINT) WITH (partitions=2, timestamp='t');
        CREATE STREAM single_file (t BIGINT) WITH (partitions=1, timestamp='t');
        INSERT INTO single_file VALUES (0), (80000), (50000), (600000);
        CREATE STREAM reopened (t BIGINT) WITH (partitions=2, timestamp='t');
        """);
        try (var producer = producer(Map.of())) {
            for (long timeMs : List.of(0L, 50_000L, 2_000L, 600_000L, 1_000L)) {
                producer.send(new ProducerRecord<>("backlog", 0, null, "{\"t\":" + timeMs + "}"))
                        .get();
            }
            for (long timeMs : List.of(0L, 16_000L, 4_000L, 600_000L)) {
                producer.send(new ProducerRecord<>("reopened", 0, null, "{\"t\":" + timeMs + "}"))
                        .get();
            }
            producer.send(new ProducerRecord<>("backlog", 1, null, "{\"t\":3000}"))
                    .get();
        }
        String count = EARLIEST
                + "SET 'table.exec.source.idle-timeout' = '1 s'; SET 'parallelism.default' = '1';"
                + "SELECT WINDOWSTART AS s, COUNT(*) AS n FROM %s GRACE PERIOD 10 SECONDS) EMIT FINAL LIMIT %d";
        assertEquals(
                List.of("{'s':0,'n':4}"), cluster.texts(count.formatted("backlog WINDOW TUMBLING (SIZE 1 MINUTE,", 1)));
        // The third record is late for only one of its two windows.
        assertEquals(
                List.of("{'s':-30000,'n':1}", "{'s':0,'n':1}", "{'s':30000,'n':2}"),
                cluster.texts(count.formatted("single_file WINDOW HOPPING (SIZE 1 MINUTE, ADVANCE BY 30 SECONDS,", 3)));
        assertEquals(
                List.of("{'s':-30000,'n':2}", "{'s':0,'n':4}"),
                cluster.texts(count.formatted("backlog WINDOW HOPPING (SIZE 1 MINUTE, ADVANCE BY 30 SECONDS,", 2)));
        assertEquals(List.of("{'s':0,'n':2}"), cluster.texts(count.formatted("backlog WINDOW SESSION (5 SECONDS,", 1)));
        // The third record overlaps a session that the second has closed.
        assertEquals(
                List.of("{'s':0,'n':1}", "{'s':4000,'n':1}"),
                cluster.texts(count.formatted("reopened WINDOW SESSION (5 SECONDS,", 2)));
        assertEquals(
                List.of("{'s':0}"),
                cluster.texts(count.replace(", COUNT(*) AS n", "")
                        .replace("EMIT", "HAVING COUNT(*) = 2 EMIT")
                        .formatted("backlog WINDOW SESSION (5 SECONDS,", 1)));
        assertEquals(List.of("{'t':0}", "{'t':3000}", "{'t':600000}"), cluster.texts(EARLIEST + """
                SELECT a.t FROM backlog a JOIN single_file b WITHIN 5 SECONDS GRACE PERIOD 10 SECONDS ON a.t % 10 = b.t % 10
                EMIT CHANGES LIMIT 3
                """));
    }

    private void futureTime() throws Exception {
        assertEquals(List.of("{'s':0,'n':2}", "{'s':60000,'n':1}"), cluster.texts(EARLIEST + """
            CREATE STREAM skewed (t BIGINT) WITH (partitions=1, timestamp='t');
            INSERT INTO skewed VALUES (1), (4102444800000), (2), (61000), (130000);
            SELECT WINDOWSTART AS s, COUNT(*) AS n FROM skewed WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 1 SECOND) EMIT FINAL LIMIT 2
            """));
    }

    /** The input would take years. */
    private void limit() throws Exception {
        assertEquals(List.of("{'n':1}", "{'n':1}"), cluster.texts("""
CREATE TEMPORARY TABLE slow (n INT) WITH ('connector' = 'datagen', 'number-of-rows' = '100000000000', 'rows-per-second' = '100',
  'fields.n.min' = '0', 'fields.n.max' = '1');
SELECT n FROM slow WHERE n > 0 LIMIT 2
"""));
    }

    private void blanks() throws Exception {
        cluster.rows("CREATE STREAM spaced (n INT, city STRING) WITH (partitions=1, value_format='DELIMITED')");
        try (var producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>("spaced", "1, Bonn")).get();
        }
        assertEquals(List.of("{'n':1,'city':' Bonn'}"), cluster.texts("SELECT * FROM spaced"));
    }

    private void windowUpdates() throws Exception {
        cluster.rows(EARLIEST + """
SET 'sql.semantics' = 'ksqldb';
CREATE STREAM KNOCKS (K INT KEY, T BIGINT) WITH (partitions=1, timestamp='T');
INSERT INTO KNOCKS VALUES (1, 1), (1, 2);
CREATE TABLE KNOCK_COUNTS AS SELECT K, COUNT(*) AS N FROM KNOCKS WINDOW TUMBLING (SIZE 1 SECOND) GROUP BY K;
""");
        eventually()
                .untilAsserted(() -> assertEquals(
                        List.of("{\"N\":1}", "{\"N\":2}"),
                        Topics.values(cluster.local.bootstrapServer(), "KNOCK_COUNTS")));
        cluster.rows("DROP TABLE KNOCK_COUNTS DELETE TOPIC");
    }

    private void firstAndLastValues() throws Exception {
        assertEquals(
                List.of(
                        "{'t':1,'a':null,'b':null,'c':null}",
                        "{'t':2,'a':null,'b':'x','c':'x'}",
                        "{'t':3,'a':'x','b':null,'c':'x'}",
                        "{'t':4,'a':null,'b':'y','c':'y'}"),
                cluster.texts(EARLIEST + """
                SET 'sql.grace.period' = '1 s';
                CREATE STREAM sparse (t BIGINT, s STRING) WITH (partitions=1, timestamp='t');
                INSERT INTO sparse VALUES (1, NULL), (2, 'x'), (3, NULL), (4, 'y'), (600000, 'z');
                SELECT t, FIRST_VALUE(s) %1$s AS a, LAST_VALUE(s) %1$s AS b, LAST_VALUE(s) IGNORE NULLS %1$s AS c
                FROM sparse EMIT CHANGES LIMIT 4
                """.formatted("OVER (ORDER BY ROWTIMESTAMP ROWS 1 PRECEDING)")));
    }

    /** The record at 9000 is within the grace period, and the one at 1000 is late. */
    private void orderByTime() throws Exception {
        cluster.rows("""
        CREATE STREAM shuffled (id STRING, t BIGINT) WITH (partitions=1, timestamp='t');
        INSERT INTO shuffled VALUES ('a', 2000), ('a', 10000), ('a', 12000);
        """);
        String over = "SELECT t, COUNT(*) OVER (ORDER BY ROWTIMESTAMP) AS n FROM shuffled";
        String ranked = "SELECT t FROM (SELECT t, ROW_NUMBER() OVER (PARTITION BY id ORDER BY ROWTIMESTAMP %s) AS r"
                + " FROM shuffled) WHERE r <= %d";
        for (String query : List.of(
                over,
                ranked.formatted("ASC", 1),
                "SELECT t FROM shuffled ORDER BY ROWTIMESTAMP",
                "SELECT v FROM (SELECT t, ROWTIMESTAMP AS r FROM shuffled)"
                        + " MATCH_RECOGNIZE (ORDER BY r MEASURES X.t AS v PATTERN (X) DEFINE X AS X.t > 0)",
                "SELECT a.t FROM shuffled a JOIN shuffled b ON a.id = b.id"
                        + " AND a.ROWTIMESTAMP BETWEEN b.ROWTIMESTAMP AND b.ROWTIMESTAMP + INTERVAL '1' SECOND",
                "SELECT COUNT(*) FROM TABLE(TUMBLE(TABLE shuffled, DESCRIPTOR(ROWTIMESTAMP), INTERVAL '1' SECOND))"
                        + " GROUP BY window_start, window_end")) {
            String error = cluster.error(EARLIEST + query + " EMIT CHANGES LIMIT 1");
            assertTrue(error.contains("SET 'sql.grace.period'"), query + ": " + error);
        }
        String unnamed = cluster.error("CREATE STREAM numbered AS " + over);
        assertTrue(unnamed.contains("SET 'sql.grace.period'"), unnamed);
        String defaulted = cluster.error("SELECT COUNT(*) OVER (ORDER BY a.ROWTIMESTAMP) FROM shuffled a"
                + " JOIN shuffled b WITHIN 1 SECOND ON a.id = b.id EMIT CHANGES LIMIT 1");
        assertTrue(defaulted.contains("GRACE PERIOD 1 MINUTE"), defaulted);
        assertEquals(3, cluster.rows(over).size());
        for (String updated : List.of(ranked.formatted("DESC", 1), ranked.formatted("ASC", 2))) {
            assertEquals(List.of("{'t':2000}"), cluster.texts(EARLIEST + updated + " EMIT CHANGES LIMIT 1"));
        }

        String grace = EARLIEST + "SET 'sql.grace.period' = '5 s';";
        cluster.rows(grace + "CREATE STREAM numbered AS " + over);
        cluster.awaitTexts("SELECT * FROM numbered", "{'t':2000,'n':1}");
        List<Long> pushed = new ArrayList<>();
        var failure = cluster.client().run(grace + over + " EMIT CHANGES LIMIT 4", (row, deleted) -> {
            if (pushed.isEmpty()) {
                assertDoesNotThrow(
                        () -> cluster.rows("INSERT INTO shuffled VALUES ('b', 9000), ('b', 1000), ('a', 60000)"));
            }
            pushed.add(row.get("t").asLong());
        });
        assertEquals(Optional.empty(), failure);
        assertEquals(List.of(2000L, 9000L, 10000L, 12000L), pushed);
        cluster.awaitTexts(
                "SELECT * FROM numbered",
                "{'t':10000,'n':3}",
                "{'t':12000,'n':4}",
                "{'t':2000,'n':1}",
                "{'t':9000,'n':2}");
        eventually()
                .untilAsserted(() ->
                        assertEquals(1, cluster.queryOf("numbered").get("late").asInt()));
        cluster.terminateQueryOf("numbered");
    }

    private void zones() throws Exception {
        String output = cluster.workspace.run("""
        ./lograft sql -e "SELECT FROM_UNIXTIME(1000) AS moment, ARRAY[FROM_UNIXTIME(0)] AS moments, 1 AS n"
        ./lograft sql -e "SET 'sql.dialect' = 'flink'; SET 'table.local-time-zone' = 'Asia/Tokyo'; SELECT LOCALTIMESTAMP AS tokyo"
        """).output();
        assertTrue(
                output.matches("(?s).*moment \\(UTC\\) +moments \\(UTC\\) +n\n1970-01-01T00:00:01 .*\ntokyo\n.*"),
                output);
    }

    private void keyLookups() throws Exception {
        cluster.rows("""
        CREATE TABLE patrons (id STRING PRIMARY KEY, tier STRING) WITH (partitions=1);
        CREATE STREAM loans (k STRING KEY, id STRING) WITH (partitions=1);
        INSERT INTO loans VALUES ('x', 'a');
        INSERT INTO patrons VALUES ('a', 'a');
        """);
        String in = "SELECT k FROM loans WHERE id IN (SELECT id FROM patrons)";
        String like = "SELECT k FROM loans l JOIN patrons p ON l.id LIKE p.id";
        for (String query : List.of(
                in,
                like,
                "SELECT k FROM loans WHERE id IN (SELECT tier FROM patrons)",
                in + " EMIT CHANGES LIMIT 1",
                "SELECT k FROM loans WHERE id NOT IN (SELECT id FROM patrons)",
                "SELECT k FROM loans l WHERE EXISTS (SELECT 1 FROM patrons p WHERE p.id = l.id)",
                "SELECT k FROM loans l WHERE NOT EXISTS (SELECT 1 FROM patrons p WHERE p.id = l.id)",
                "SELECT k FROM loans WHERE k = 'y' OR id IN (SELECT id FROM patrons)",
                "SELECT k, EXISTS (SELECT 1 FROM patrons p WHERE p.id = l.id) FROM loans l",
                "SELECT k FROM loans l JOIN patrons p ON l.id IS NOT DISTINCT FROM p.id")) {
            String error = cluster.error(EARLIEST + query);
            assertTrue(error.contains("rows of patrons that are later"), query + ": " + error);
        }
        assertEquals(List.of("{'k':'x'}"), cluster.texts("SET 'sql.join.rows' = 'current';" + in));
        assertEquals(List.of("{'k':'x'}"), cluster.texts("SET 'sql.join.rows' = 'current';" + like));
        assertEquals(List.of("{'k':'x'}"), cluster.texts("SET 'sql.dialect' = 'flink';" + like));
        assertEquals(List.of("{'id':'a'}"), cluster.texts("SELECT id FROM patrons WHERE id IN (SELECT id FROM loans)"));
    }

    private void joinUsing() throws Exception {
        cluster.rows("""
        CREATE TABLE owners (id STRING PRIMARY KEY, tier STRING) WITH (partitions=1);
        CREATE TABLE homes (id STRING PRIMARY KEY, city STRING) WITH (partitions=1);
        """);
        for (String create : List.of(
                "CREATE STREAM housed AS SELECT tier FROM owners JOIN homes USING (id)",
                "CREATE TABLE housed AS SELECT id, tier, city FROM owners FULL JOIN homes USING (id)")) {
            String error = cluster.error(create);
            assertTrue(error.contains("instead of USING"), create + ": " + error);
        }
    }

    /** At 3000, member 1 is deleted and member 2 leaves the filter. Member 3 is the last record. */
    private void derivedDeletions() throws Exception {
        cluster.rows("""
        CREATE TABLE MEMBERS (ID STRING PRIMARY KEY, RANKING INT) WITH (partitions=1);
        INSERT INTO MEMBERS (ROWTIME, ID, RANKING) VALUES (1000, '1', 5), (1000, '2', 5), (3000, '2', 0);
        """);
        try (var producer = producer(Map.of())) {
            producer.send(new ProducerRecord<String, String>("MEMBERS", 0, 3000L, "1", null))
                    .get();
        }
        cluster.rows("INSERT INTO MEMBERS (ROWTIME, ID, RANKING) VALUES (5000, '3', 5)");
        for (String setting : List.of("", "SET 'sql.semantics' = 'ksqldb';", MINI_BATCHES)) {
            cluster.rows(setting + "CREATE TABLE RANKED AS SELECT ID, RANKING FROM MEMBERS WHERE RANKING > 0");
            cluster.rows("CREATE TABLE EARLY AS SELECT * FROM RANKED WHERE ROWTIME <> 3000");
            cluster.awaitTexts("SELECT ID FROM EARLY WHERE ID = '3'", "{'ID':'3'}");
            assertEquals(
                    List.of(3000L, 3000L),
                    Topics.read(cluster.local.bootstrapServer(), "EARLY").stream()
                            .filter(record -> record.value() == null)
                            .map(record -> record.timestamp())
                            .toList(),
                    setting);
            cluster.rows("DROP TABLE EARLY DELETE TOPIC; DROP TABLE RANKED DELETE TOPIC");
        }

        // Flink cannot derive a key that is constant.
        cluster.rows("CREATE TABLE FOUNDER AS SELECT * FROM MEMBERS WHERE ID = '1'");
        eventually()
                .untilAsserted(() -> assertEquals(
                        List.of("1000 row", "3000 deletion"),
                        Topics.read(cluster.local.bootstrapServer(), "FOUNDER").stream()
                                .map(record -> record.timestamp() + (record.value() == null ? " deletion" : " row"))
                                .toList()));
        cluster.rows("DROP TABLE FOUNDER DELETE TOPIC");
    }

    private void untimedTables() throws Exception {
        cluster.rows("""
        CREATE TABLE desks (id INT PRIMARY KEY, room INT) WITH (partitions=1);
        CREATE TABLE chairs (id INT PRIMARY KEY, legs INT) WITH (partitions=1);
        CREATE STREAM bookings (id INT) WITH (partitions=1);
        """);
        String join = "SELECT n FROM bookings b JOIN %1$s ON b.id = %1$s.id";
        String counts = "SELECT id, COUNT(*) AS n FROM bookings GROUP BY id";
        for (String definition : List.of(
                "AS " + counts,
                "AS SELECT id, room AS n FROM desks WHERE room > 0",
                "AS " + counts + " HAVING COUNT(*) < 2",
                "WITH (retention_ms=86400000) AS " + counts,
                "AS SELECT id, COUNT(*) AS n FROM (SELECT * FROM bookings) GROUP BY id",
                "AS SELECT room AS id, COUNT(*) AS n FROM desks GROUP BY room",
                "AS SELECT d.id, legs AS n FROM desks d LEFT JOIN chairs c ON d.id = c.id")) {
            cluster.rows("CREATE TABLE untimed " + definition);
            String error = cluster.error(join.formatted("untimed"));
            assertTrue(error.contains("untimed does not record when"), definition + ": " + error);
            cluster.rows("DROP TABLE untimed DELETE TOPIC");
        }

        cluster.rows("CREATE TABLE booked AS " + counts + "; CREATE TABLE rebooked AS SELECT * FROM booked");
        cluster.terminateQueryOf("rebooked");
        String error = cluster.error(join.formatted("rebooked"));
        assertTrue(error.contains("rebooked does not record when"), error);
        assertEquals(List.of(), cluster.texts("SET 'sql.join.rows' = 'current';" + join.formatted("rebooked")));
        cluster.rows("DROP TABLE rebooked DELETE TOPIC; DROP TABLE booked DELETE TOPIC");
    }

    /** A kill leaves such a file if it comes between the start of a checkpoint and its completion. */
    private void abandonedFiles() throws Exception {
        cluster.rows(EARLIEST + """
        CREATE STREAM drafts (n INT) WITH (partitions=1);
        INSERT INTO drafts VALUES (1);
        CREATE STREAM fair_copies AS SELECT n FROM drafts;
        """);
        eventually()
                .until(() -> !Topics.values(cluster.local.bootstrapServer(), "fair_copies")
                        .isEmpty());
        String id = cluster.queryOf("fair_copies").get("id").asText();
        cluster.rows("PAUSE " + id);
        Path abandoned;
        try (Stream<Path> queries = Files.list(cluster.server.directory().resolve("state/checkpoints"))) {
            abandoned =
                    Files.createFile(queries.filter(query -> query.toString().endsWith(id))
                            .findFirst()
                            .orElseThrow()
                            .resolve("uncommitted-987654321-0"));
        }
        cluster.rows("RESUME " + id);
        assertFalse(Files.exists(abandoned));
        cluster.rows("DROP STREAM fair_copies DELETE TOPIC");
    }

    private void gaps() throws Exception {
        cluster.rows("CREATE STREAM brief (n INT) WITH (partitions=1)");
        try (Admin admin = cluster.admin();
                var producer = producer(Map.of("transactional.id", "brief"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("brief", "{\"n\":1}")).get();
            producer.commitTransaction();
            cluster.rows(EARLIEST + "CREATE STREAM kept AS SELECT n FROM brief");
            String id = cluster.queryOf("kept").get("id").asText();
            awaitKept(1);

            // Offset 1 is the transaction's marker. The checkpoint of the result may have come just before it.
            eventually().until(() -> checkpointedOffset(admin, id, "brief") == 2);
            cluster.rows("PAUSE " + id + "; INSERT INTO brief VALUES (2), (3), (4)");
            admin.deleteRecords(Map.of(new TopicPartition("brief", 0), RecordsToDelete.beforeOffset(4)))
                    .all()
                    .get();
            cluster.rows("RESUME " + id);
            awaitKept(1, 4);
            awaitError("kept", "topic brief, partition 0: offsets 2 to 3 were deleted before the query read them");

            cluster.rows("PAUSE " + id);
            admin.deleteTopics(List.of("brief")).all().get();
            admin.createTopics(List.of(new NewTopic("brief", Optional.of(1), Optional.empty())))
                    .all()
                    .get();
            cluster.rows("INSERT INTO brief VALUES (5), (6), (7), (8), (9), (10); RESUME " + id);
            awaitKept(1, 4, 5, 6, 7, 8, 9, 10);
            awaitError("kept", "topic brief, partition 0: the topic was recreated");
            eventually().until(() -> cluster.metrics().contains("input_gaps_total{query=\"" + id + "\"} 2.0"));
            eventually().until(() -> cluster.metrics().contains("query_up{query=\"" + id + "\"} 1.0"));
        }
        cluster.rows("DROP STREAM kept DELETE TOPIC");
    }

    /** A query's group gets the offsets of each completed checkpoint. Returns -1 before the first. */
    private static long checkpointedOffset(Admin admin, String query, String topic) throws Exception {
        var committed = admin.listConsumerGroupOffsets("_lograft-sql-default-" + query)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0));
        return committed == null ? -1 : committed.offset();
    }

    private void awaitKept(int... numbers) {
        List<String> expected =
                IntStream.of(numbers).mapToObj(n -> "{\"n\":" + n + "}").toList();
        eventually()
                .untilAsserted(() -> assertEquals(expected, Topics.values(cluster.local.bootstrapServer(), "kept")));
    }

    private void awaitError(String sink, String start) {
        eventually().untilAsserted(() -> {
            String error = cluster.queryOf(sink).get("error").asText();
            assertTrue(error.startsWith(start), error);
        });
    }

    private void functionsAndReplace() throws Exception {
        assertTrue(cluster.texts("SHOW FUNCTIONS").stream().anyMatch(row -> row.contains("'ADD_BANG'")));
        assertEquals(List.of("{'s':'a!'}"), cluster.texts("""
        CREATE STREAM words (w STRING, n INT, spam BOOLEAN) WITH (partitions=1);
        INSERT INTO words VALUES ('a', 1, true);
        SELECT add_bang(w) AS s FROM words
        """));
        String tally =
                "CREATE OR REPLACE TABLE tally %s AS SELECT ADD_BANG(w) AS w, %s FROM words %s GROUP BY ADD_BANG(w)";
        cluster.rows(EARLIEST + tally.formatted("", "SUM(n) AS total", ""));
        cluster.awaitTexts("SELECT * FROM tally WHERE w = 'a!'", "{'w':'a!','total':1}");

        Map.of(
                        tally.formatted("", "SUM(n + 1) AS total", ""), "the input of its aggregation would change",
                        tally.formatted("", "SUM(n) AS total, COUNT(*) AS c", ""), "its aggregation would change",
                        tally.formatted("", "SUM(n) AS other", ""), "the column total would",
                        tally.formatted("WITH (kafka_topic='elsewhere')", "SUM(n) AS total", ""), "its topic would")
                .forEach((statement, reason) -> {
                    String error = assertDoesNotThrow(() -> cluster.error(statement));
                    assertTrue(error.contains(reason), error);
                });

        cluster.rows(tally.formatted("", "SUM(n) AS total, -SUM(n) AS debt", "WHERE NOT spam")
                + "; INSERT INTO words VALUES ('a', 10, true), ('a', 100, false)");
        cluster.awaitTexts("SELECT * FROM tally WHERE w = 'a!'", "{'w':'a!','total':101,'debt':-101}");
        assertEquals(2, Topics.values(cluster.local.bootstrapServer(), "tally").size());
        cluster.rows("DROP TABLE tally DELETE TOPIC");
    }

    /** Returns the directory with the jar. */
    static Path writeFunctions(Path directory) throws IOException {
        Path source = Files.writeString(directory.resolve("AddBang.java"), """
        package example;
        public class AddBang extends org.apache.flink.table.functions.ScalarFunction {
            public String eval(String text) { return text + "!"; }
        }
        """);
        Path classes = directory.resolve("classes");
        Path jars = Files.createDirectory(directory.resolve("functions"));
        try (Stream<Path> libraries =
                Files.list(Path.of(System.getProperty("lograft.distribution"), "services/sql/lib"))) {
            String classPath = String.join(":", libraries.map(Path::toString).toList());
            tool("javac", "-proc:none", "-cp", classPath, "-d", classes.toString(), source.toString());
        }
        tool("jar", "cf", jars.resolve("bang.jar").toString(), "-C", classes.toString(), ".");
        return jars;
    }

    private static void tool(String name, String... arguments) {
        assertEquals(0, ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments));
    }

    private KafkaProducer<String, String> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", cluster.local.bootstrapServer());
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }
}
