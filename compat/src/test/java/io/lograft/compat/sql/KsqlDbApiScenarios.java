package io.lograft.compat.sql;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lograft.compat.service.Workspace;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** ksqlDB's HTTP API, as its documentation and its Java client use it. Each scenario needs the earlier ones. */
record KsqlDbApiScenarios(SqlCluster cluster) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String PULL = "SELECT ID, PRICE, TAGS, SHOP FROM STOCK WHERE ID = 1;";
    private static final String ROW = "[1,1.50,[\"a\"],{\"CITY\":\"Oslo\"}]";

    Stream<DynamicTest> all() {
        return Stream.of(
                dynamicTest("ksqlDB's API runs scripts", this::scripts),
                dynamicTest("ksqlDB's API streams rows in each format", this::formats),
                dynamicTest("ksqlDB's API ends push queries on request, and with their clients", this::pushQueries),
                dynamicTest("ksqlDB's API refuses what it cannot honour", this::refusals));
    }

    private void scripts() throws Exception {
        JsonNode results = json(post("/ksql", Map.of("ksql", """
        CREATE TABLE STOCK (ID INT PRIMARY KEY, PRICE DECIMAL(4, 2), TAGS ARRAY<STRING>, SHOP STRUCT<CITY STRING>)
            WITH (kafka_topic='stock', partitions=1, value_format='JSON');
        INSERT INTO STOCK VALUES (1, 1.50, ARRAY['a'], STRUCT(CITY := 'Oslo'));
        CREATE STREAM PINGS (N INT, TAGS ARRAY<STRING>) WITH (kafka_topic='pings', partitions=1, value_format='JSON');
        DESCRIBE STOCK;
        LIST TABLES;
        """)));
        assertEquals(
                List.of("currentStatus", "currentStatus", "sourceDescription", "tables"),
                results.findValuesAsText("@type"));
        assertEquals("table/STOCK/create", results.at("/0/commandId").asText());
        assertEquals(results.at("/0/commandStatus"), json(get("/status/table/STOCK/create")));
        JsonNode fields = results.at("/2/sourceDescription/fields");
        assertEquals("KEY", fields.at("/0/type").asText());
        assertEquals("INTEGER", fields.at("/0/schema/type").asText());
        assertEquals("STRING", fields.at("/2/schema/memberSchema/type").asText());
        assertEquals("CITY", fields.at("/3/schema/fields/0/name").asText());
        assertTrue(results.at("/3/tables").findValuesAsText("name").contains("STOCK"));
        assertEquals(
                "default",
                json(get("/info")).at("/KsqlServerInfo/ksqlServiceId").asText());
        assertTrue(json(get("/healthcheck")).get("isHealthy").asBoolean());
    }

    private void formats() throws Exception {
        assertEquals("""
        [{"header":{"queryId":"PULL","schema":"`ID` INTEGER, `PRICE` DECIMAL(4, 2), `TAGS` ARRAY<STRING>, `SHOP` STRUCT<`CITY` STRING>"}},
        {"row":{"columns":%s}},
        {"finalMessage":"Query Completed"}]""".formatted(ROW), post("/query", Map.of("ksql", PULL)).body());
        String header = """
        {"queryId":null,"columnNames":["ID","PRICE","TAGS","SHOP"],\
        "columnTypes":["INTEGER","DECIMAL(4, 2)","ARRAY<STRING>","STRUCT<`CITY` STRING>"]}""";
        assertEquals(
                header + "\n" + ROW + "\n",
                post("/query-stream", Map.of("sql", PULL)).body());
        assertEquals(
                "[" + header + "," + ROW + "]",
                post("/query-stream", Map.of("sql", PULL), "Accept", "application/json")
                        .body());
        String printed = post("/query-stream", Map.of("sql", "PRINT stock FROM BEGINNING LIMIT 1;"))
                .body();
        assertTrue(printed.matches("rowtime: [0-9/ :.]+ Z, key: .*, value: \\{.*Oslo.*}, partition: 0\n"), printed);
    }

    private void pushQueries() throws Exception {
        Workspace.Running closed = push("--http2-prior-knowledge");
        Workspace.Running killed = push("--http1.1");
        for (Workspace.Running client : List.of(closed, killed)) {
            eventually().until(() -> Files.readString(client.out()).endsWith("\n"));
        }
        assertEquals(
                """
        {"status":"ok","seq":0}
        {"@type":"generic_error","error_code":40000,"message":"PINGS has no column 'x'; see DESCRIBE","status":"error","seq":1}
        """,
                send("/inserts-stream", "{\"target\":\"pings\"}\n{\"n\":7,\"tags\":[]}\n{\"x\":1}\n{\"n\":8}\n")
                        .body());
        eventually().until(() -> Files.readString(closed.out()).endsWith("\n[7,[]]\n"));

        String id = JSON.readTree(Files.readAllLines(closed.out()).get(0))
                .get("queryId")
                .asText();
        assertEquals(200, post("/close-query", Map.of("queryId", id)).statusCode());
        assertEquals(2, closed.expect(0).output().lines().count());
        assertEquals(
                "[{\"status\":\"ok\",\"seq\":0},{\"status\":\"ok\",\"seq\":1}]",
                send("/inserts-stream", "{\"target\":\"pings\"}\n{\"n\":9}\n{\"n\":10}\n", "Accept", "application/json")
                        .body());
        insertFromManyClients();
        killed.process().destroyForcibly();
        eventually()
                .until(() -> !json(post("/ksql", Map.of("ksql", "SHOW QUERIES;")))
                        .findValuesAsText("queryType")
                        .contains("PUSH"));
    }

    /** More than may run at once. */
    private void insertFromManyClients() {
        HttpRequest insert = request("/inserts-stream")
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.ofString("{\"target\":\"pings\"}\n{\"n\":11}\n"))
                .build();
        Stream.generate(() -> HTTP.sendAsync(insert, HttpResponse.BodyHandlers.ofString()))
                .limit(100)
                .toList()
                .forEach(response -> assertEquals(
                        "{\"status\":\"ok\",\"seq\":0}\n", response.join().body()));
    }

    private Workspace.Running push(String protocol) throws IOException {
        return cluster.workspace.start("exec curl -sSN " + protocol + " " + cluster.server.url()
                + "/query-stream -d '{\"sql\": \"SELECT N, TAGS FROM PINGS EMIT CHANGES;\"}'");
    }

    private void refusals() throws Exception {
        JsonNode failed = assertError(40001, post("/ksql", Map.of("ksql", "DROP STREAM PINGS; DROP STREAM PINGS;")));
        assertEquals(1, failed.get("entities").size());
        assertError(40002, post("/ksql", Map.of("ksql", "DROP TABLE STOCK; " + PULL)));
        assertError(40001, post("/query", Map.of("ksql", "DROP TABLE STOCK;")));
        assertError(40001, post("/query-stream", Map.of("sql", "SELECT * FROM nowhere;")));
        assertError(40000, post("/query", Map.of("ksql", PULL, "streamsProperties", Map.of("num.stream.threads", 4))));
        assertError(40000, send("/ksql", "LIST STREAMS;"));
        assertError(40300, post("/ksql", Map.of("ksql", "LIST STREAMS;"), "Origin", "http://localhost"));
        assertError(40400, post("/ksql/terminate", Map.of()));
        assertError(40600, post("/query", Map.of("ksql", PULL), "Accept", "application/vnd.ksql.v1+protobuf"));
        assertError(41300, post("/ksql", Map.of("ksql", " ".repeat(1 << 20))));
        assertError(41500, post("/ksql", Map.of("ksql", "LIST STREAMS;"), "Content-Type", "text/plain"));
        json(post("/ksql", Map.of("ksql", "DROP TABLE STOCK DELETE TOPIC;")));
    }

    private static JsonNode assertError(int code, HttpResponse<String> response) throws IOException {
        JsonNode error = JSON.readTree(response.body());
        assertEquals(code, error.path("error_code").asInt(), response.body());
        assertEquals(code / 100, response.statusCode());
        return error;
    }

    private static JsonNode json(HttpResponse<String> response) throws IOException {
        assertEquals(200, response.statusCode(), response.body());
        return JSON.readTree(response.body());
    }

    private HttpResponse<String> get(String path) throws Exception {
        return HTTP.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String path, Map<String, Object> body, String... header) throws Exception {
        return send(path, JSON.writeValueAsString(body), header);
    }

    private HttpResponse<String> send(String path, String body, String... header) throws Exception {
        HttpRequest.Builder request = request(path).POST(HttpRequest.BodyPublishers.ofString(body));
        return HTTP.send(
                (header.length == 0 ? request : request.headers(header)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(cluster.server.url() + path));
    }
}
