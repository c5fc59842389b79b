package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.compat.service.Postgres;
import io.lograft.compat.service.Topics;
import io.lograft.service.command.JsonTrees;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The two data sets in Lograft and in PostgreSQL, and the comparison of their results. */
final class Oracle implements AutoCloseable {
    private static final String LATE = "SELECT %s, COUNT(*) AS n FROM flights WHERE delay > 60 GROUP BY %1$s";
    private static final MathContext FLOATING_POINT = new MathContext(7);

    private final SqlCluster cluster;
    private final Postgres postgres;

    Oracle(SqlCluster cluster, Path postgresData) throws Exception {
        this.cluster = cluster;
        postgres = new Postgres(cluster.workspace, postgresData, cluster.local.basePort() + 16);
        cluster.workspace.run("""
        psql -v ON_ERROR_STOP=1 <<'END'
        CREATE TABLE lines (line jsonb);
        \\copy lines FROM 'testdata/flights.jsonl'
        \\copy lines FROM 'earthquakes.jsonl'
        CREATE TABLE flights AS SELECT f.*, (EXTRACT(EPOCH FROM f.date::timestamp) * 1000)::bigint AS ts
            FROM lines, JSONB_TO_RECORD(line) f(date text, delay bigint, distance bigint, origin text, destination text)
            WHERE line ? 'origin';
        CREATE TABLE earthquakes AS SELECT e.*, e.time AS ts
            FROM lines, JSONB_TO_RECORD(line) e(id text, time bigint, mag float8, place text, lon float8, lat float8, depth_km float8)
            WHERE line ? 'place';
        CREATE VIEW late_out AS %s;
        CREATE VIEW late_in AS %s;
        END
        """.formatted(LATE.formatted("origin"), LATE.formatted("destination")));
        cluster.rows("""
        SET 'auto.offset.reset' = 'earliest';
        CREATE STREAM IF NOT EXISTS departures WITH (kafka_topic='flights', timestamp='date', timestamp_format='yyyy/MM/dd HH:mm');
        CREATE STREAM quakes (id VARCHAR, time BIGINT, MAG DOUBLE, place VARCHAR)
            WITH (kafka_topic='earthquakes', value_format='JSON', timestamp='time');
        CREATE TABLE late_out AS %s;
        CREATE TABLE late_in AS %s;
        """.formatted(LATE.formatted("origin"), LATE.formatted("destination")));
        for (String table : List.of("late_out", "late_in")) {
            awaitStored(table, true, expected("SELECT * FROM " + table));
            cluster.terminateQueryOf(table);
        }
    }

    void assertBounded(OracleQuery query) throws Exception {
        List<String> expected = expected(query.postgres());
        List<String> actual = cluster.rows(query.settings() + query.sql()).stream()
                .map(Oracle::canonical)
                .toList();
        if (query.marks().contains("ordered")) {
            assertEquals(expected, actual, query.name());
        } else {
            assertSameRows(expected, actual, query.name());
        }
    }

    /** Runs all at once. */
    void assertPersistent(List<OracleQuery> queries, String settings) throws Exception {
        for (OracleQuery query : queries) {
            cluster.rows("SET 'auto.offset.reset' = 'earliest'; " + settings + query.create());
        }
        for (OracleQuery query : queries) {
            awaitStored(query.sink(), query.marks().contains("table"), expected(query.postgres()));
            cluster.terminateQueryOf(query.sink());
        }
    }

    /** Reads the topic with Kafka's consumer, not with SQL. */
    private void awaitStored(String topic, boolean table, List<String> expected) {
        eventually().untilAsserted(() -> {
            Map<Object, String> rows = new HashMap<>();
            for (ConsumerRecord<String, String> record : Topics.read(cluster.local.bootstrapServer(), topic)) {
                rows.compute(table ? record.key() : rows.size(), (key, old) -> record.value());
            }
            assertSameRows(
                    expected,
                    rows.values().stream()
                            .map(Oracle::parse)
                            .map(Oracle::canonical)
                            .toList(),
                    topic);
        });
    }

    private synchronized List<String> expected(String sql) throws IOException, InterruptedException {
        Files.writeString(cluster.workspace.file("oracle.sql"), "SELECT TO_JSONB(q) FROM (" + sql + ") q");
        List<String> rows =
                Files.readAllLines(cluster.workspace
                                .run("psql -At -v ON_ERROR_STOP=1 -f oracle.sql")
                                .out())
                        .stream()
                        .map(Oracle::parse)
                        .map(Oracle::canonical)
                        .toList();
        assertFalse(rows.isEmpty(), () -> "an empty result proves nothing: " + sql);
        return rows;
    }

    private static void assertSameRows(List<String> expected, List<String> actual, String name) {
        Map<String, Integer> surplus = new HashMap<>();
        actual.forEach(row -> surplus.merge(row, 1, Integer::sum));
        expected.forEach(row -> surplus.merge(row, -1, Integer::sum));
        surplus.values().removeIf(count -> count == 0);
        assertEquals(
                List.of(),
                surplus.entrySet().stream().limit(6).toList(),
                name + ": rows too many (+) or missing (-), of " + expected.size() + " expected and " + actual.size()
                        + " found");
    }

    private static JsonNode parse(String json) {
        return assertDoesNotThrow(() -> JsonTrees.parse(json), json);
    }

    /** Without the case and order of names, and with fractions to seven digits. */
    private static String canonical(JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream()
                    .map(field -> field.getKey().toLowerCase(Locale.ROOT) + "=" + canonical(field.getValue()))
                    .sorted()
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value.isArray()) {
            return value.valueStream().map(Oracle::canonical).toList().toString();
        }
        if (!value.isNumber()) {
            return value.toString();
        }
        BigDecimal number = value.decimalValue().stripTrailingZeros();
        // Rounding twice keeps an error in the last bit from deciding a tie.
        return (number.scale() <= 0 ? number : number.round(new MathContext(12)).round(FLOATING_POINT))
                .stripTrailingZeros()
                .toPlainString();
    }

    @Override
    public void close() throws IOException {
        postgres.close();
    }
}
