package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lograft.compat.service.Topics;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/** Eight purchases must find their buyers' tiers as of their own times, also after either side has been copied or joined. */
record RecordTimeScenarios(SqlCluster cluster) {
    private static final String EARLIEST = "SET 'auto.offset.reset' = 'earliest';";
    private static final String BATCH = "SET 'execution.runtime-mode' = 'batch';";
    private static final String CURRENT = "SET 'sql.join.rows' = 'current';";
    private static final String JOIN = "SELECT oid, tier FROM %s p LEFT JOIN %s b ON p.cid = b.id";
    private static final String TIERS = "gold silver null plat null bronze gold null";

    Stream<DynamicTest> all() {
        return Stream.of(
                scenario("a column list and batch mode keep a stream's times", this::copiedStreams),
                scenario("a table that is filled from a stream gets its times and deletions", this::copiedTables),
                scenario("a table with a limited retention gets a stream's deletions", this::expiringTables),
                scenario("batch mode fills a table with totals and selections", this::batchTables),
                scenario("a pair of records looks a table up at the later time", this::pairs),
                scenario("DISTINCT gives a stream, and an aggregation a table", this::aggregations),
                scenario("the advice for IN in a derived stream works", this::advice));
    }

    private DynamicTest scenario(String name, Executable test) {
        return dynamicTest(name, () -> {
            load();
            test.execute();
        });
    }

    private void load() throws Exception {
        if (cluster.rows("SHOW TABLES").toString().contains("\"buyers\"")) {
            return;
        }
        cluster.rows("""
        CREATE TABLE buyers (id STRING PRIMARY KEY, tier STRING) WITH (partitions=1);
        CREATE STREAM buyer_changes (id STRING KEY, tier STRING) WITH (kafka_topic='buyers');
        CREATE STREAM purchases (oid INT, cid STRING) WITH (partitions=1, retention_ms=-1);
        INSERT INTO purchases (ROWTIME, oid, cid) VALUES (2000, 1, '1'), (4000, 2, '1'), (6000, 3, '1'), (8000, 4, '1'),
            (2000, 5, '2'), (5000, 6, '2'), (2000, 7, '3'), (4000, 8, '3');
        INSERT INTO buyers (ROWTIME, id, tier) VALUES (1000, '1', 'gold'), (1000, '3', 'gold'), (3000, '1', 'silver'), (4000, '2', 'bronze');
        """);
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.local.bootstrapServer()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<String, String>("buyers", 0, 3000L, "3", null))
                    .get();
            producer.send(new ProducerRecord<String, String>("buyers", 0, 5000L, "1", null))
                    .get();
        }
        cluster.rows("INSERT INTO buyers (ROWTIME, id, tier) VALUES (7000, '1', 'plat')");
    }

    private void copiedStreams() throws Exception {
        for (String insert : List.of(
                EARLIEST + "INSERT INTO repurchases (cid, OID) SELECT cid, oid FROM purchases",
                BATCH + "INSERT INTO repurchases (cid, oid) SELECT cid, oid FROM purchases",
                BATCH + "INSERT INTO repurchases SELECT oid, cid, CAST(NULL AS STRUCT<n INT>) FROM purchases")) {
            cluster.rows(
                    "CREATE STREAM repurchases (oid INT, cid STRING, note STRUCT<n INT>) WITH (partitions=1, retention_ms=-1);"
                            + insert);
            awaitRecords("repurchases", 8);
            assertEquals(TIERS, tiers(JOIN.formatted("repurchases", "buyers")), insert);
            drop("STREAM", "repurchases", insert);
        }
    }

    private void copiedTables() throws Exception {
        for (String insert : List.of(
                EARLIEST + "INSERT INTO rebuyers SELECT id, tier, 1 FROM buyer_changes",
                EARLIEST + "INSERT INTO rebuyers (tier, id) SELECT tier, ROWKEY FROM buyer_changes",
                BATCH + "INSERT INTO rebuyers (id, tier) SELECT * FROM buyer_changes")) {
            cluster.rows(
                    "CREATE TABLE rebuyers (id STRING PRIMARY KEY, tier STRING, n INT) WITH (partitions=1);" + insert);
            awaitRecords("rebuyers", 7);
            assertEquals(TIERS, tiers(JOIN.formatted("purchases", "rebuyers")), insert);
            assertRefused("add id to the list", "INSERT INTO rebuyers (tier) SELECT tier FROM buyer_changes");
            drop("TABLE", "rebuyers", insert);
        }
    }

    private void expiringTables() throws Exception {
        String insert = EARLIEST + "INSERT INTO brief_buyers SELECT * FROM buyer_changes";
        cluster.rows(
                "CREATE TABLE brief_buyers (id STRING PRIMARY KEY, tier STRING) WITH (partitions=1, retention_ms=86400000);"
                        + insert);
        cluster.awaitTexts("SELECT * FROM brief_buyers", "{'id':'1','tier':'plat'}", "{'id':'2','tier':'bronze'}");
        assertRefused("does not record when", JOIN.formatted("purchases", "brief_buyers"));
        drop("TABLE", "brief_buyers", insert);
    }

    private void batchTables() throws Exception {
        cluster.rows(BATCH + """
        CREATE TABLE buyer_facts (id STRING PRIMARY KEY, n BIGINT, tier STRING) WITH (partitions=1);
        INSERT INTO buyer_facts (n, id) SELECT COUNT(*), cid FROM purchases GROUP BY cid;
        INSERT INTO buyer_facts (tier, id) SELECT tier, id FROM buyers WHERE tier = 'plat';
        """);
        assertEquals(
                List.of(
                        "{'id':'1','n':null,'tier':'plat','t':7000}",
                        "{'id':'2','n':2,'tier':null,'t':5000}",
                        "{'id':'3','n':2,'tier':null,'t':4000}"),
                cluster.texts("SELECT id, n, tier, ROWTIME AS t FROM buyer_facts"));
        cluster.rows("DROP TABLE buyer_facts DELETE TOPIC");
    }

    /** Purchase 5 is paired with the later purchase 4, and purchase 1 with none. */
    private void pairs() throws Exception {
        String pairs = "SELECT p.oid, tier FROM purchases a %s JOIN purchases p WITHIN 1 HOUR ON a.oid + 1 = p.oid"
                + " LEFT JOIN buyers b ON p.cid = b.id";
        String later = "silver null plat bronze bronze null null";
        assertEquals(later, tiers(pairs.formatted("")));
        assertEquals(later, tiers(EARLIEST + pairs.formatted("") + " EMIT CHANGES LIMIT 7"));
        assertEquals("gold " + later, tiers(pairs.formatted("RIGHT")));

        cluster.rows(EARLIEST + "CREATE STREAM purchase_pairs AS " + pairs.formatted(""));
        awaitRecords("purchase_pairs", 7);
        assertEquals(later, tiers("SELECT oid, tier FROM purchase_pairs"));
        cluster.rows("DROP STREAM purchase_pairs DELETE TOPIC");
    }

    private void aggregations() throws Exception {
        cluster.rows(
                "CREATE VIEW last_tiers AS SELECT id, LATEST_BY_OFFSET(tier) AS tier FROM buyer_changes GROUP BY id");
        String distinct = JOIN.formatted("(SELECT DISTINCT oid, cid FROM purchases)", "buyers");
        String latest = JOIN.formatted("purchases", "last_tiers");
        assertRefused("rows of buyers that are later", distinct);
        assertRefused("an aggregation or a ranking of buyer_changes", latest);
        assertEquals("plat plat plat plat bronze bronze null null", tiers(CURRENT + distinct));
        assertEquals("plat plat plat plat bronze bronze gold gold", tiers(CURRENT + latest));
        cluster.rows("DROP VIEW last_tiers");
    }

    private void advice() throws Exception {
        String error = cluster.error(
                "CREATE STREAM known_purchases AS SELECT oid FROM purchases WHERE cid IN (SELECT id FROM buyers)");
        assertTrue(error.contains("JOIN also replaces IN"), error);
        assertFalse(error.contains("sql.join.rows"), error);

        cluster.rows(EARLIEST + "CREATE STREAM known_purchases AS SELECT oid FROM purchases JOIN buyers ON cid = id");
        cluster.awaitTexts(
                "SELECT oid FROM known_purchases", "{'oid':1}", "{'oid':2}", "{'oid':4}", "{'oid':6}", "{'oid':7}");
        assertEquals(
                List.of("{'oid':3}", "{'oid':5}", "{'oid':8}"),
                cluster.texts("SELECT oid FROM purchases LEFT JOIN buyers ON cid = id WHERE id IS NULL"));
        cluster.rows("DROP STREAM known_purchases DELETE TOPIC");
    }

    /** In the order of the purchases. */
    private String tiers(String query) throws Exception {
        return cluster.rows(query).stream()
                .sorted(Comparator.comparingInt(row -> row.get("oid").asInt()))
                .map(row -> row.get("tier").asText())
                .collect(Collectors.joining(" "));
    }

    private void awaitRecords(String topic, int count) {
        eventually()
                .untilAsserted(() -> assertEquals(
                        count,
                        Topics.read(cluster.local.bootstrapServer(), topic).size()));
    }

    private void assertRefused(String reason, String statement) throws Exception {
        String error = cluster.error(statement);
        assertTrue(error.contains(reason), statement + ": " + error);
    }

    private void drop(String kind, String name, String insert) throws Exception {
        if (!insert.startsWith(BATCH)) {
            cluster.terminateQueryOf(name);
        }
        cluster.rows("DROP " + kind + " " + name + " DELETE TOPIC");
    }
}
