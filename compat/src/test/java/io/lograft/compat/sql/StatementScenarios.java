package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lograft.compat.Programs;
import io.lograft.compat.service.Topics;
import io.lograft.compat.service.Workspace;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/** What statements do beyond computing rows. The server admits three transient queries. */
record StatementScenarios(SqlCluster cluster) {
    Stream<DynamicTest> all() {
        return Stream.of(
                dynamicTest("errors give line, column and cause", this::errors),
                dynamicTest("bad records are reported with their offsets", this::badRecords),
                dynamicTest("keys, times, positions and headers are columns", this::pseudocolumns),
                dynamicTest("formats are written and read", this::formats),
                dynamicTest("columns come from registered schemas, and results get theirs", this::registeredSchemas),
                dynamicTest("a stream joins the table as of its time", this::streamTableJoin),
                dynamicTest("joins of tables follow updates and deletions", this::tableJoins),
                dynamicTest("an idle partition does not stall a window", this::idlePartition),
                dynamicTest("streams are rekeyed and merged", this::partitionByAndInsert),
                dynamicTest("push queries are limited, and end with their clients", this::pushQueries),
                dynamicTest("an array of numbers is exploded in a bounded query", this::explodedNumbers),
                dynamicTest("a view means what its query means", this::views),
                dynamicTest("Flink SQL passes through", this::flinkSql),
                dynamicTest("the API refuses web pages and malformed requests", this::refusals));
    }

    private void errors() {
        assertAll(Map.of(
                        "SELECT 1;\nSELECT origin,\n  UCASE(nope) FROM flights",
                        "line 3, column 9: Column 'nope' not found in any table; flights has date, delay, distance, origin, destination",
                        "SELECT * FROM flights WINDOW TUMBLING (1 HOUR)",
                        "line 1, column 40: syntax error: unexpected '1'",
                        "SELECT origin FROM flights GROUP BY GROUPING SETS ((origin), ()) HAVING nope",
                        "line 1, column 73: Column 'nope' not found",
                        "SELECT origin, TOPK(n, 2) FROM late_out GROUP BY origin EMIT CHANGES",
                        "line 1, column 1: COLLECT_SET, TOPK and TOPKDISTINCT cannot follow",
                        "SELECT * FROM nowhere",
                        "line 1, column 15: Object 'nowhere' not found; see SHOW TOPICS",
                        "  ASSERT TOPIC q",
                        "line 1, column 3: ASSERT is not supported",
                        "CREATE STREAM s (a INT) WITH (partitions=1, value_format='THRIFT')",
                        "line 1, column 45: value_format is 'THRIFT': this format is not supported",
                        "CREATE STREAM s AS SELECT origin, COUNT(*) AS n FROM flights GROUP BY origin",
                        "line 1, column 1: the result is updated, which a stream cannot be; use CREATE TABLE",
                        "CREATE STREAM s WITH (kafka_topic='flights') AS SELECT * FROM flights",
                        "line 1, column 1: the query would read its own results",
                        "INSERT INTO quakes (id, time) VALUES ('a', 1), ('b', 1.5)",
                        "line 1, column 54: time is '1.5', which is not BIGINT")
                .entrySet()
                .stream()
                .map(expected -> (Executable) () -> {
                    String error = cluster.error(expected.getKey());
                    assertTrue(error.startsWith(expected.getValue()), error);
                }));
    }

    private void badRecords() throws Exception {
        Workspace.Running sql = cluster.workspace.run("""
        ./lograft topic create mixed --partitions 1
        printf '%s\\n' '{"n":1}' 'not json' '{"n":2}' '{"n":"three"}' '{"N":4}' '{"n":5}' | ./lograft produce mixed
        ./lograft sql -e 'SELECT SUM(n) AS total FROM mixed' --output json
        """);
        assertEquals("{\"total\":8}\n", Files.readString(sql.out()));
        assertContains("topic mixed, partition 0, offset 1: the value is not JSON: 'not json'", sql.output());
        assertContains("the values of 'n' differ in type, so it is STRING", sql.output());
        assertContains("skipped 1 record in total", sql.output());
        assertEquals(List.of("{'records':5}"), cluster.texts("SELECT COUNT(*) AS records FROM mixed"));
        cluster.rows("CREATE STREAM declared (n BIGINT) WITH (kafka_topic='mixed')");

        cluster.rows("SET 'auto.offset.reset'='earliest'; CREATE STREAM clean AS SELECT n FROM declared WHERE n > 0");
        String id = cluster.queryOf("clean").get("id").asText();
        eventually().until(() -> cluster.metrics().contains("records_skipped_total{query=\"" + id + "\"} 2.0"));
        for (String file : List.of("docs/sql/server.md", "deploy/src/main/dist/monitoring/alerts.yml")) {
            String page = cluster.metrics();
            Pattern.compile("lograft_sql_\\w+")
                    .matcher(Files.readString(Programs.ROOT.resolve(file)))
                    .results()
                    .forEach(metric -> assertContains("# TYPE " + metric.group() + " ", page));
        }
        assertContains(
                "offset 3: cannot read the value: n is 'three', which is not BIGINT", cluster.rows("EXPLAIN " + id));
        cluster.awaitTexts("SELECT * FROM clean", "{'n':1}", "{'n':2}", "{'n':4}", "{'n':5}");
        cluster.rows("DROP STREAM clean DELETE TOPIC");
        assertEquals(List.of(), cluster.rows("SHOW QUERIES"));
    }

    private void pseudocolumns() throws Exception {
        cluster.workspace.run("./lograft topic create tagged --partitions 1 --config retention.ms=-1");
        var record = new ProducerRecord<>("tagged", 0, 1234L, "k", "{\"a\":{\"b\":[{\"c\":true}]}}");
        record.headers().add("trace", "t1".getBytes(UTF_8));
        send(List.of(record));
        assertEquals(
                List.of("{'c':true,'rowkey':'k','rowtime':1234,'rowpartition':0,'rowoffset':0,'h':'t1'}"),
                cluster.texts(
                        "SELECT a->b[1]->c, rowkey, rowtime, rowpartition, rowoffset, rowheaders['trace'] AS h FROM tagged"));
        assertContains("'key':'k'", cluster.texts("PRINT tagged FROM BEGINNING LIMIT 1"));
    }

    private void formats() throws Exception {
        for (String format : List.of("JSON", "DELIMITED", "AVRO")) {
            assertEquals(List.of("{'k':7,'s':'a,b','d':1.50,'n':null}"), cluster.texts("""
                    CREATE STREAM in_%s (k INT KEY, s STRING, d DECIMAL(4, 2), n BIGINT) WITH (partitions=1, value_format='%1$s');
                    INSERT INTO in_%1$s VALUES (7, CONCAT('a', ',b'), 1.5, NULL);
                    SELECT * FROM in_%1$s
                    """.formatted(format)));
        }
        assertEquals(List.of("\"a,b\",1.50,"), Topics.values(cluster.local.bootstrapServer(), "in_DELIMITED"));
        send(Stream.of(
                        "{'op':'c','after':{'id':1,'item':'a'}}",
                        "{'schema':{},'payload':{'op':'r','after':{'id':2,'item':'b'}}}",
                        "{'op':'u','before':null,'after':{'id':2,'item':'c'}}",
                        "{'op':'d','before':{'id':1}}")
                .map(event -> new ProducerRecord<>("changes", 0, "ignored", event.replace('\'', '"')))
                .toList());
        assertEquals(List.of("{'id':2,'item':'c'}"), cluster.texts("""
        CREATE TABLE items (id INT PRIMARY KEY, item STRING) WITH (kafka_topic='changes', value_format='DEBEZIUM_JSON');
        SELECT * FROM items WHERE id IN (1, 2)
        """));
    }

    private void tableJoins() throws Exception {
        cluster.rows("""
        CREATE TABLE bids (id STRING PRIMARY KEY, bid INT) WITH (partitions=1);
        CREATE TABLE asks (id STRING PRIMARY KEY, ask INT) WITH (partitions=1);
        INSERT INTO bids VALUES ('x', 1), ('y', 1);
        INSERT INTO asks VALUES ('x', 2), ('y', 2);
        CREATE TABLE paired AS SELECT b.id, ask FROM bids b LEFT JOIN asks a ON b.id = a.id;
        CREATE TABLE expiring WITH (retention_ms=86400000) AS SELECT b.id, ask FROM bids b LEFT JOIN asks a ON b.id = a.id;
        CREATE TABLE below AS SELECT b.id, ask FROM bids b JOIN asks a ON b.id = a.id WHERE bid < ask;
        CREATE TABLE asked AS SELECT id, bid FROM bids WHERE id IN (SELECT id FROM asks);
        """);
        cluster.awaitTexts("SELECT * FROM paired", "{'id':'x','ask':2}", "{'id':'y','ask':2}");
        cluster.awaitTexts("SELECT * FROM below", "{'id':'x','ask':2}", "{'id':'y','ask':2}");
        cluster.awaitTexts("SELECT * FROM asked", "{'id':'x','bid':1}", "{'id':'y','bid':1}");
        cluster.awaitTexts("SELECT * FROM expiring", "{'id':'x','ask':2}", "{'id':'y','ask':2}");
        cluster.rows("INSERT INTO asks VALUES ('x', 0)");
        cluster.awaitTexts("SELECT * FROM paired", "{'id':'x','ask':0}", "{'id':'y','ask':2}");
        cluster.awaitTexts("SELECT * FROM below", "{'id':'y','ask':2}");
        cluster.deleteKey("asks", "x");
        cluster.awaitTexts("SELECT * FROM paired", "{'id':'x','ask':null}", "{'id':'y','ask':2}");
        cluster.awaitTexts("SELECT * FROM asked", "{'id':'y','bid':1}");
        cluster.deleteKey("asks", "x");
        cluster.rows("INSERT INTO asks VALUES ('y', 7)");
        cluster.awaitTexts("SELECT * FROM expiring", "{'id':'x','ask':null}", "{'id':'y','ask':7}");
        for (String sink : List.of("paired", "expiring", "below", "asked")) {
            cluster.terminateQueryOf(sink);
        }
    }

    private void streamTableJoin() throws Exception {
        cluster.rows("""
        CREATE TABLE tiers (id INT PRIMARY KEY, tier STRING) WITH (partitions=2);
        CREATE STREAM visits (id BIGINT, t BIGINT) WITH (partitions=1, timestamp='t');
        INSERT INTO tiers (ROWTIME, id, tier) VALUES (1000, 1, 'gold'), (3000, 1, 'silver');
        CREATE STREAM tiered AS SELECT v.t, tier FROM visits v LEFT JOIN tiers ON v.id = tiers.id;
        INSERT INTO visits VALUES (1, 500), (1, 2000), (1, 4000), (2, 5000);
        """);
        String[] expected = {
            "{'t':2000,'tier':'gold'}", "{'t':4000,'tier':'silver'}", "{'t':500,'tier':null}", "{'t':5000,'tier':null}"
        };
        cluster.awaitTexts("SELECT t, tier FROM tiered WHERE ROWTIME = t", expected);
        cluster.awaitTexts("SELECT v.t, tier FROM visits v LEFT JOIN tiers ON v.id = tiers.id", expected);
        cluster.awaitTexts(
                "SET 'sql.join.rows' = 'current'; SELECT tier FROM visits v JOIN tiers ON v.id = tiers.id WHERE t = 500",
                "{'tier':'silver'}");
        for (String from : List.of(
                "(SELECT * FROM visits WHERE t > 0) v JOIN tiers ON v.id = tiers.id",
                "visits JOIN tiers USING (id)",
                "visits v, tiers WHERE v.id = tiers.id",
                "tiers JOIN visits v ON v.id = tiers.id")) {
            String error = cluster.error("SELECT tier FROM " + from);
            assertTrue(error.contains("rows of tiers that are later"), from + ": " + error);
        }
        cluster.awaitTexts(
                "SET 'sql.join.rows' = 'current'; SELECT tier FROM visits JOIN tiers USING (id) WHERE t = 500",
                "{'tier':'silver'}");
        String zoned = cluster.error(
                "SET 'table.local-time-zone' = 'Asia/Kolkata'; SELECT COUNT(*) FROM visits WINDOW TUMBLING (SIZE 1 DAY)");
        assertTrue(zoned.contains("only Flink SQL follows it"), zoned);
        cluster.rows(
                "SET 'auto.offset.reset' = 'earliest'; CREATE TABLE seen AS SELECT id, COUNT(*) AS n FROM visits GROUP BY id");
        String totals = "SELECT v.t, n FROM visits v JOIN seen ON v.id = seen.id WHERE v.id = 1";
        assertContains("seen does not record when", cluster.error(totals));
        cluster.awaitTexts(
                "SET 'sql.join.rows' = 'current';" + totals, "{'t':2000,'n':3}", "{'t':4000,'n':3}", "{'t':500,'n':3}");
        cluster.terminateQueryOf("seen");
        assertContains("tiers is used by CSAS_TIERED_", cluster.error("DROP TABLE tiers"));
        cluster.terminateQueryOf("tiered");
    }

    /** Partition 1 stops inside the first window, and partition 2 stays empty. In the topic held, an open transaction hides a record. */
    private void idlePartition() throws Exception {
        String[] closed = {"{'WINDOWSTART':0,'n':2}", "{'WINDOWSTART':60000,'n':1}"};
        cluster.rows("""
        CREATE STREAM held (k STRING, t BIGINT) WITH (partitions=3, timestamp='t');
        CREATE STREAM ticks (k STRING, t BIGINT) WITH (partitions=3, timestamp='t');
        """);
        try (var transactional = producer(Map.of("transactional.id", "slow", "transaction.timeout.ms", 600_000))) {
            transactional.initTransactions();
            transactional.beginTransaction();
            transactional.send(tick("held", 1, 10_000)).get();
            send(List.of(tick("ticks", 1, 10_000)));
            for (String stream : List.of("held", "ticks")) {
                send(List.of(tick(stream, 0, 20_000), tick(stream, 0, 70_000), tick(stream, 0, 130_000)));
                cluster.rows("""
                SET 'auto.offset.reset' = 'earliest';
                SET 'table.exec.source.idle-timeout' = '1 s';
                CREATE TABLE %s_counts AS SELECT k, COUNT(*) AS n FROM %1$s WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 0 SECONDS) GROUP BY k EMIT FINAL;
                """.formatted(stream));
            }
            cluster.awaitTexts("SELECT WINDOWSTART, n FROM ticks_counts WHERE k = 'a'", closed);
            transactional.commitTransaction();
        }
        cluster.awaitTexts("SELECT WINDOWSTART, n FROM held_counts WHERE k = 'a'", closed);
        assertEquals(
                List.of("{'n':1}"),
                cluster.texts("SELECT n FROM ticks_counts WHERE k = 'a' AND WINDOWSTART > '1970-01-01T00:00:30'"));
        assertEquals(
                2,
                Topics.values(cluster.local.bootstrapServer(), "ticks_counts").size());
        send(List.of(tick("ticks", 2, 30_000)));
        eventually().until(() -> cluster.queryOf("ticks_counts").get("late").asLong() == 1);
        cluster.rows("TERMINATE ALL");
    }

    private static ProducerRecord<String, String> tick(String topic, int partition, long timeMs) {
        return new ProducerRecord<>(topic, partition, null, "{\"k\":\"a\",\"t\":" + timeMs + "}");
    }

    private void partitionByAndInsert() throws Exception {
        cluster.rows("""
        SET 'auto.offset.reset' = 'earliest';
        CREATE STREAM hub AS SELECT origin AS airport, delay FROM flights WHERE delay > 515 PARTITION BY origin;
        INSERT INTO hub SELECT destination, -delay FROM flights WHERE delay > 515 PARTITION BY destination;
        """);
        eventually()
                .untilAsserted(() -> assertEquals(
                        List.of("BMI", "DFW", "ORD", "TUL"),
                        Topics.read(cluster.local.bootstrapServer(), "hub").stream()
                                .map(ConsumerRecord::key)
                                .sorted()
                                .toList()));
        cluster.rows("TERMINATE ALL");
    }

    private void pushQueries() throws Exception {
        cluster.rows("CREATE STREAM live (k STRING) WITH (partitions=1); INSERT INTO live VALUES ('old')");
        List<Workspace.Running> clients = List.of(
                push("SELECT k, COUNT(*) AS n FROM live GROUP BY k EMIT CHANGES LIMIT 2"),
                push("SELECT * FROM live EMIT CHANGES"),
                push("PRINT live"));
        // The heading is printed once the start offsets are fixed.
        for (Workspace.Running client : clients) {
            eventually().until(() -> Files.size(client.out()) > 0);
        }
        assertContains("the server runs its limit of 3 queries", cluster.error("SELECT 1"));

        cluster.rows("INSERT INTO live VALUES ('new'), ('new')");
        assertEquals(
                "k n new 1 new 2", clients.get(0).expect(0).output().strip().replaceAll("\\s+", " "));
        clients.get(1).process().destroyForcibly();
        eventually().until(() -> cluster.rows("SHOW QUERIES").size() == 1);
        cluster.rows(
                "TERMINATE " + cluster.rows("SHOW QUERIES").get(0).get("id").asText());
        assertContains("the query was terminated", clients.get(2).expect(1).output());
    }

    private Workspace.Running push(String statement) throws Exception {
        return cluster.workspace.start("exec ./lograft sql -e '" + statement + "'");
    }

    private void views() throws Exception {
        String select =
                "SELECT n IN (5.1) AS hit, CAST(n * 1000000000.0 AS INT) AS big, TRANSFORM(ARRAY[n], x => x + 1) AS next, STRUCT(v := n) AS s FROM ";
        cluster.rows(
                "CREATE STREAM fives (n INT) WITH (partitions=1); INSERT INTO fives VALUES (5); CREATE VIEW plain_fives AS SELECT * FROM fives; CREATE VIEW computed AS "
                        + select + "fives LIMIT 1");
        for (String query : List.of(
                select + "fives",
                select + "plain_fives",
                "SELECT * FROM computed",
                "CREATE TEMPORARY VIEW brief_view AS " + select + "fives; SELECT * FROM brief_view")) {
            assertEquals(List.of("{'hit':false,'big':null,'next':[6],'s':{'v':5}}"), cluster.texts(query), query);
        }
        assertContains(
                "does not fit into INT",
                cluster.error(
                        "SELECT SUM(n * 400000000) FROM (SELECT n FROM fives UNION ALL SELECT n FROM plain_fives)"));
        cluster.rows("DROP VIEW computed; DROP VIEW plain_fives");
    }

    private void flinkSql() throws Exception {
        cluster.rows("""
        CREATE TABLE numbers (n INT) WITH ('connector'='datagen', 'fields.n.kind'='sequence', 'fields.n.start'='1', 'fields.n.end'='4');
        CREATE STREAM copied (n INT) WITH (partitions=1);
        INSERT INTO copied SELECT n FROM numbers;
        """);
        eventually().until(() -> cluster.queryOf("copied").get("state").asText().equals("FINISHED"));
        // The transaction's markers follow its commit.
        eventually()
                .until(() ->
                        Topics.values(cluster.local.bootstrapServer(), "copied").size() == 4);
        cluster.terminateQueryOf("copied");
        var client = cluster.client();
        client.rows("CREATE TEMPORARY VIEW flights AS SELECT n FROM copied; SET 'sql.dialect' = 'flink'");
        assertEquals(
                "[{\"mean\":2}]",
                client.rows("SELECT AVG(n) AS mean FROM flights").toString());
    }

    private void refusals() throws Exception {
        String json = "application/json";
        assertEquals(200, post("{\"sql\":\"SHOW STREAMS\"}", "Content-Type", json));
        assertEquals(403, post("{\"sql\":\"SHOW STREAMS\"}", "Content-Type", json, "Origin", "http://localhost"));
        assertEquals(415, post("{\"sql\":\"SHOW STREAMS\"}", "Content-Type", "text/plain"));
        assertEquals(400, post("SHOW STREAMS", "Content-Type", json));
        assertEquals(400, post("{\"sql\":\"SELECT " + "(".repeat(20_000) + "\"}", "Content-Type", json));
        assertEquals(
                400,
                post(
                        "{\"sql\":\"SHOW STREAMS\",\"session\":{\"setup\":[\"INSERT INTO live VALUES ('x')\"]}}",
                        "Content-Type",
                        json));
    }

    private int post(String body, String... headers) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.server.url() + "/v1/statements"))
                .headers(headers)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private void send(List<ProducerRecord<String, String>> records) throws Exception {
        try (var producer = producer(Map.of())) {
            for (ProducerRecord<String, String> record : records) {
                producer.send(record).get();
            }
        }
    }

    private KafkaProducer<String, String> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", cluster.local.bootstrapServer());
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    private static void assertContains(String expected, Object actual) {
        assertTrue(actual.toString().contains(expected), () -> expected + " is missing from " + actual);
    }

    private void registeredSchemas() throws Exception {
        Files.writeString(
                cluster.workspace.file("sale.proto"),
                "syntax = 'proto3'; message Sale { string shop = 1; int64 cents = 2; }");
        cluster.workspace.run("""
        ./lograft topic create sales --partitions 2
        ./lograft schema register sales-value sale.proto
        echo '{"shop": "a", "cents": 5}' | ./lograft produce sales --schema sales-value
        """);
        assertEquals(List.of("{'shop':'a','cents':5}"), cluster.texts("SELECT * FROM sales"));
        assertEquals(
                "{\"shop\":\"a\",\"cents\":5}",
                cluster.rows("PRINT sales FROM BEGINNING LIMIT 1")
                        .get(0)
                        .get("value")
                        .asText());
        assertContains(
                "the subject sales-value is in the format PROTOBUF",
                cluster.error("CREATE STREAM sales WITH (value_format='JSON_SR')"));
        cluster.rows("""
        SET 'auto.offset.reset' = 'earliest';
        CREATE STREAM sales WITH (value_format='PROTOBUF');
        CREATE TABLE takings WITH (format='AVRO') AS SELECT shop, SUM(cents) AS cents FROM sales GROUP BY shop;
        INSERT INTO sales VALUES ('a', 6);
        CREATE TABLE takings_again WITH (kafka_topic='takings');
        """);
        cluster.awaitTexts("SELECT * FROM takings_again", "{'ROWKEY':'a','cents':11}");
        assertContains(
                "{\"cents\":11}",
                cluster.workspace
                        .run("./lograft consume takings --decode --from-beginning --exit-at-end")
                        .output());
        cluster.terminateQueryOf("takings");

        cluster.rows("""
        SET 'auto.offset.reset' = 'earliest';
        CREATE STREAM noted (shop STRING, cents BIGINT, note STRING) WITH (kafka_topic='sales', value_format='PROTOBUF');
        CREATE STREAM sale_notes AS SELECT ARRAY[note] AS notes FROM noted;
        INSERT INTO noted VALUES ('b', 1, 'new');
        """);
        assertContains(
                "has no field",
                cluster.error(
                        "CREATE STREAM renumbered (shop STRING, tip BIGINT) WITH (kafka_topic='sales', value_format='PROTOBUF'); INSERT INTO renumbered SELECT shop, cents FROM sales"));
        cluster.awaitTexts("SELECT * FROM sale_notes", "{'notes':['new']}");
        eventually()
                .untilAsserted(() -> assertEquals(
                        2, cluster.queryOf("sale_notes").get("skipped").asInt(), "rows with a NULL element"));
        cluster.terminateQueryOf("sale_notes");
    }

    private void explodedNumbers() throws Exception {
        assertEquals(List.of("{'n':2}", "{'n':5}"), cluster.texts("""
        CREATE STREAM carts (qty ARRAY<BIGINT>) WITH (partitions=1);
        INSERT INTO carts VALUES (ARRAY[2, 5]);
        SELECT EXPLODE(qty) AS n FROM carts
        """));
    }
}
