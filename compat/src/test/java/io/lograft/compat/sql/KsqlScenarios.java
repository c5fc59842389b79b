package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lograft.compat.service.Topics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DynamicTest;

/** KSQL's meaning of records, and what inference does outside its sample. */
record KsqlScenarios(SqlCluster cluster) {
    Stream<DynamicTest> all() {
        return Stream.of(
                dynamicTest(
                        "a derived stream keeps deletions, and takes its time from a column", this::tombstonesAndTimes),
                dynamicTest("with ksqlDB's semantics, records are those of ksqlDB", this::ksqlDbRecords),
                dynamicTest(
                        "with ksqlDB's semantics, an empty group and a key of NULLs stay",
                        this::emptyGroupsAndNullKeys),
                dynamicTest("with ksqlDB's semantics, a session emits each change", this::sessionUpdates),
                dynamicTest("a stream finds a table's row by a struct", this::structKeys),
                dynamicTest(
                        "what the sample lacked is reported, and hides no record from other queries",
                        this::outsideTheSample));
    }

    private void tombstonesAndTimes() throws Exception {
        cluster.workspace.run("./lograft topic create edits --partitions 1 --config retention.ms=-1");
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.local.bootstrapServer()),
                new StringSerializer(),
                new StringSerializer())) {
            for (String value : Arrays.asList("{\"t\":5000,\"tags\":[1]}", "{\"t\":-1}", null)) {
                producer.send(new ProducerRecord<>("edits", 0, 9000L, "k", value))
                        .get();
            }
        }
        cluster.rows("""
                SET 'auto.offset.reset' = 'earliest'; DEFINE source = 'edits'; CREATE TYPE numbers_type AS ARRAY<INT>;
                CREATE STREAM ${source} (k STRING KEY, t BIGINT, tags numbers_type) WITH (kafka_topic='${source}');
                CREATE STREAM stamped WITH (timestamp='t', retention_ms=-1) AS SELECT k, t, TRANSFORM(tags, x => x + t) AS sums FROM edits;
                """);
        awaitRecords("stamped", "k@5000={\"k\":\"k\",\"t\":5000,\"sums\":[5001]}", "k@9000=null");
        cluster.terminateQueryOf("stamped");
    }

    private void ksqlDbRecords() throws Exception {
        cluster.rows("""
                SET 'sql.semantics' = 'ksqldb'; SET 'auto.offset.reset' = 'earliest';
                CREATE STREAM taps (k STRING KEY, n INT) WITH (partitions=1, wrap_single_value=false, retention_ms=-1);
                INSERT INTO taps (ROWTIME, k, n) VALUES (65, 'a', NULL), (65, 'a', 3);
                CREATE TABLE tap_sums AS SELECT k, SUM(n) AS total FROM taps WINDOW TUMBLING (SIZE 65 MILLISECONDS) GROUP BY k;
                CREATE TABLE tap_windows (k STRING PRIMARY KEY, total INT) WITH (kafka_topic='TAP_SUMS', window_type='TUMBLING', window_size='65 MILLISECONDS');
                """);
        awaitRecords("TAP_SUMS", "a\0\0\0\0\0\0\0A@65={\"TOTAL\":3}");
        cluster.awaitTexts(
                "SELECT * FROM tap_windows WHERE k = 'a'", "{'K':'a','TOTAL':3,'WINDOWSTART':65,'WINDOWEND':130}");
        cluster.terminateQueryOf("TAP_SUMS");
    }

    private void emptyGroupsAndNullKeys() throws Exception {
        cluster.rows("""
                SET 'sql.semantics' = 'ksqldb';
                SET 'auto.offset.reset' = 'earliest';
                CREATE TABLE seats (id INT PRIMARY KEY, room STRING) WITH (partitions=1, retention_ms=-1);
                INSERT INTO seats (ROWTIME, id, room) VALUES (5, 1, 'a'), (7, 1, 'b');
                CREATE TABLE rooms AS SELECT room, SUM(CASE WHEN id > 0 THEN 1 ELSE 0 END) AS n FROM seats GROUP BY room;
                CREATE TABLE highest AS SELECT room, MAX(id) AS n FROM seats GROUP BY room;
                CREATE STREAM pairs (a INT, b INT, c INT) WITH (partitions=1, format='JSON', retention_ms=-1);
                INSERT INTO pairs (ROWTIME, c) VALUES (5, 1);
                CREATE STREAM by_pair AS SELECT * FROM pairs PARTITION BY a, b;
                """);
        awaitRecords("ROOMS", "a@5={\"N\":1}", "a@5={\"N\":0}", "b@7={\"N\":1}");
        awaitRecords("BY_PAIR", "{\"A\":null,\"B\":null}@5={\"C\":1}");
        awaitRecords("HIGHEST", "a@5={\"N\":1}", "a@5=null", "b@7={\"N\":1}");
        cluster.terminateQueryOf("HIGHEST");
        cluster.terminateQueryOf("ROOMS");
        cluster.terminateQueryOf("BY_PAIR");
    }

    private void sessionUpdates() throws Exception {
        List<String> changes = new ArrayList<>();
        var failure = cluster.client()
                .run("""
                SET 'sql.semantics' = 'ksqldb';
                SET 'auto.offset.reset' = 'earliest';
                CREATE STREAM stays (k STRING KEY, t BIGINT) WITH (partitions=1, timestamp='t');
                INSERT INTO stays VALUES ('a', 0), ('a', 1500), ('a', 700), ('a', 800);
                SELECT WINDOWSTART AS s, COUNT(*) AS n FROM stays WINDOW SESSION (1 SECOND) GROUP BY k EMIT CHANGES LIMIT 6
                """, (row, deleted) -> changes.add((deleted ? "-" : "+") + row.get("S") + ":" + row.get("N")));
        assertEquals(Optional.empty(), failure);
        Collections.sort(changes.subList(2, 4));
        assertEquals(List.of("+0:1", "+1500:1", "-0:1", "-1500:1", "+0:3", "+0:4"), changes);
    }

    private void structKeys() throws Exception {
        assertEquals(List.of("{'label':'one'}"), cluster.texts("""
                CREATE TABLE labels (id STRUCT<n INT> PRIMARY KEY, label STRING) WITH (partitions=1);
                CREATE STREAM labelled (n INT) WITH (partitions=1);
                INSERT INTO labels VALUES (STRUCT(n := 1), 'one');
                INSERT INTO labelled VALUES (1), (2);
                SELECT label FROM labelled s JOIN labels l ON STRUCT(n := s.n) = l.id
                """));
    }

    private void outsideTheSample() throws Exception {
        String output = cluster.workspace.run("""
                ./lograft topic create wide --partitions 1
                seq 11000 | sed -e '5000c{"a":"01067","b":1}' -e 's/^[0-9]*$/{"a":1,"b":1}/' | ./lograft produce wide
                ./lograft sql --output json -e 'SELECT COUNT(*) AS records FROM wide; SELECT * FROM wide' 2>&1 | grep -v '{"a":1,"b":1}' || true
                ./lograft topic create widened --partitions 1
                seq 11000 | sed -e '6000c{"a":1,"rare":2}' -e 's/^[0-9]*$/{"a":1}/' | ./lograft produce widened
                ./lograft sql --output json -e 'SELECT * FROM widened' 2>&1 | grep -v '{"a":1}'
                """).output();
        for (String expected : List.of(
                "{\"records\":11000}",
                "a is '01067', which is not BIGINT; the type was inferred",
                "the field 'rare' of topic widened")) {
            assertTrue(output.contains(expected), output);
        }
        String error = cluster.error("SELECT SUM(a) FROM wide");
        assertTrue(error.contains("offset 4999: a is '01067'"), error);
    }

    private void awaitRecords(String topic, String... expected) {
        eventually()
                .untilAsserted(() -> assertEquals(
                        List.of(expected),
                        Topics.read(cluster.local.bootstrapServer(), topic).stream()
                                .map(record -> record.key() + "@" + record.timestamp() + "=" + record.value())
                                .toList()));
    }
}
