package io.lograft.sql.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.sql.engine.Planner;
import io.lograft.sql.engine.Settings;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.schema.Json;
import io.lograft.sql.statement.Services;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes of a server without a cluster, which can refuse requests and run the statements that change only a session. */
final class HttpApiTest {
    private static final String JSON = "application/json";
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private static Path directory;

    private static HttpApi server;

    @BeforeAll
    static void startServer() throws Exception {
        server = start(Map.of());
    }

    @AfterAll
    static void stopServer() throws Exception {
        server.stop();
    }

    private static HttpApi start(Map<String, String> given) throws Exception {
        Map<String, String> all = new LinkedHashMap<>(given);
        all.put("state.dir", directory.toString());
        Settings settings = Settings.of(all);
        Planner planner = new Planner(settings, null, null, null, null);
        Services services =
                new Services(settings, null, null, null, planner, null, new TransientQueries(settings, 0), null, null);
        HttpApi api = new HttpApi(services, Optional.empty(), null);
        api.start();
        return api;
    }

    @Test
    void aScriptStreamsItsEventsAndEndsWithDone() throws Exception {
        HttpResponse<String> response = statements("{'sql': 'DEFINE a = ~1~; SHOW VARIABLES'}");
        List<JsonNode> events = events(response);
        assertEquals(200, response.statusCode());
        assertEquals(List.of("session", "next", "columns", "row", "done"), kinds(events));
        assertEquals(json("{'name': 'a', 'value': '1'}"), events.get(3).path("row"));
    }

    @Test
    void aSessionLastsOnlyIfTheClientSendsItBack() throws Exception {
        JsonNode session =
                events(statements("{'sql': 'DEFINE a = ~1~'}")).get(0).path("session");
        assertEquals(
                List.of("columns", "row", "done"),
                kinds(events(statements("{'sql': 'SHOW VARIABLES', 'session': " + session + "}"))));
        assertEquals(List.of("columns", "done"), kinds(events(statements("{'sql': 'SHOW VARIABLES'}"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        ^\\n  SET ~nonsense~ = ~1~; DEFINE b = ~2~^                | 400
        ^DEFINE a = ~1~;\\n  SET ~nonsense~ = ~1~; DEFINE b = ~2~^ | 200
        """)
    void aScriptEndsAtItsFirstErrorWithStatus400UnlessOutputWasSent(String script, int status) throws Exception {
        HttpResponse<String> response = statements("{'sql': '" + script + "'}");
        List<JsonNode> events = events(response);
        JsonNode error = events.get(events.size() - 1).path("error");
        assertEquals(status, response.statusCode());
        assertEquals(
                List.of(2, 3),
                List.of(error.path("line").asInt(), error.path("column").asInt()));
        assertTrue(error.path("message").asText().contains("nonsense"), response.body());
        assertFalse(error.has("denied"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{}",
                "{'sql':",
                "{'sql': '', 'session': {'properties': {'sql.join.rows': 'all'}}}"
            })
    void aMalformedRequestIsRefused(String body) throws Exception {
        HttpResponse<String> response = statements(body);
        assertEquals(400, response.statusCode());
        assertEquals(List.of("error"), kinds(events(response)));
    }

    /** Media types ignore case; see section 8.3.1 of RFC 9110. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /v1/statements | application/json; charset=utf-8   | 200
        /v1/statements | Application/JSON; v=1             | 200
        /v1/statements | application/x-www-form-urlencoded | 415
        /ksql          | application/x-www-form-urlencoded | 200
        /ksql          | Text/Plain                        | 415
        """)
    void onlyKsqlDbsRoutesTakeOtherTypesThanJson(String path, String type, int status) throws Exception {
        assertEquals(
                status,
                send(server, path, "{'sql': '', 'ksql': ''}", "Content-Type", type)
                        .statusCode());
    }

    @ParameterizedTest
    @CsvSource({"0, 200", "1, 413"})
    void aRequestHasUpToOneMebibyte(int excess, int status) throws Exception {
        String script = "{'sql': ''}";
        assertEquals(
                status,
                statements(" ".repeat((1 << 20) - script.length() + excess) + script)
                        .statusCode());
    }

    @Test
    void aRequestFromAWebPageIsRefused() throws Exception {
        assertEquals(
                403,
                send(server, "/v1/statements", "{'sql': ''}", "Content-Type", JSON, "Origin", "null")
                        .statusCode());
    }

    @ParameterizedTest
    @CsvSource({"localhost, 200", "127.0.0.1, 200", "localhost.example.org, 403"})
    void aServerOnLoopbackMustBeCalledByALoopbackName(String host, int status) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.getOutputStream()
                    .write(("GET /health HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
            assertEquals(
                    "HTTP/1.1 " + status, new String(socket.getInputStream().readNBytes(12), UTF_8));
        }
    }

    @Test
    void withAnOwnersPasswordEveryRouteButHealthNeedsIt() throws Exception {
        Path file = Files.writeString(directory.resolve("owner.password"), "secret\n");
        HttpApi guarded = start(Map.of("owner.password.file", file.toString()));
        try {
            assertEquals(200, send(guarded, "/health", null).statusCode());
            assertEquals(403, send(guarded, "/metrics", null).statusCode());
            assertEquals(
                    403,
                    send(guarded, "/ksql", "{'ksql': ''}", "Authorization", basic("owner:wrong"))
                            .statusCode());
            assertEquals(
                    200,
                    send(guarded, "/ksql", "{'ksql': ''}", "Authorization", basic("owner:secret"))
                            .statusCode());
        } finally {
            guarded.stop();
        }
    }

    @Test
    void anEmptyPasswordFileStopsTheStart() throws IOException {
        Path file = Files.writeString(directory.resolve("empty.password"), "\n");
        assertThrows(IOException.class, () -> start(Map.of("owner.password.file", file.toString())));
    }

    @Test
    void anUnknownRouteListsTheKnownOnes() throws Exception {
        HttpResponse<String> response = send(server, "/v1/statements", null);
        assertEquals(404, response.statusCode());
        assertTrue(events(response).get(0).at("/error/message").asText().contains("POST /v1/statements"));
    }

    /** A code of ksqlDB starts with its HTTP status. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        /ksql                       | {'ksql': 'DEFINE a = ~1~; SELECT * FROM s;'}   | 40002 | nothing was run
        /ksql                       | {'ksql': 'PRINT s;'}                           | 40002 | /query
        /ksql                       | {'ksql': 'SET ~nonsense~ = ~1~;'}              | 40001 | nonsense
        /ksql                       | {'ksql': 'DEFINE `a-b` = ~1~;'}                | 40001 | line 1:8
        /ksql                       | {'sql': 'SHOW VARIABLES;'}                     | 40000 | ksql
        /ksql                       | {'ksql': '', 'requestProperties': {'a': 1}}    | 40000 | requestProperties
        /ksql                       | {'ksql': '', 'streamsProperties': {'a': 1}}    | 40000 | is not supported
        /ksql                       | {'ksql': '', 'sessionVariables': {'a': []}}    | 40000 | must be a string
        /ksql                       | {'ksql': '', 'sessionVariables': 1}            | 40000 | must be an object
        /query                      | {'ksql': 'SHOW VARIABLES;'}                    | 40001 | one SELECT or PRINT
        /query-stream               | {'sql': 'SELECT 1; SELECT 2;'}                 | 40001 | one SELECT or PRINT
        /query-stream               | {'sql': 'INSERT INTO a SELECT * FROM b;'}      | 40001 | one SELECT or PRINT
        /query-stream               | []                                             | 40000 | JSON object
        /inserts-stream             | {}                                             | 40000 | target
        /close-query                | {'queryId': 'gone'}                            | 40000 | gone
        /ksql/terminate             | {}                                             | 40400 | is not supported
        /clusterStatus              |                                                | 40400 | is not supported
        /status/stream/S/create     |                                                | 40400 | stream/S/create
        /is_valid_property/nonsense |                                                | 40000 | nonsense
        """)
    void ksqlDbsRoutesRefuseInItsFormat(String path, String body, int code, String reason) throws Exception {
        HttpResponse<String> response = send(server, path, body);
        JsonNode error = Json.MAPPER.readTree(response.body());
        assertEquals(code / 100, response.statusCode());
        assertEquals(code, error.path("error_code").asInt());
        assertTrue(error.path("message").asText().contains(reason), response.body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto.offset.reset", "ksql.streams.auto.offset.reset", "processing.guarantee"})
    void aPropertyIsValidIfSetAcceptsIt(String name) throws Exception {
        assertEquals("true", send(server, "/is_valid_property/" + name, null).body());
    }

    @Test
    void aFailedScriptReturnsTheResultsOfTheStatementsBeforeItsError() throws Exception {
        String body = "{'ksql': 'SHOW VARIABLES; SET ~nonsense~ = ~1~;', 'sessionVariables': {'price': 1.10}}";
        JsonNode error = Json.MAPPER.readTree(send(server, "/ksql", body).body());
        assertEquals("SET 'nonsense' = '1';", error.path("statementText").asText());
        assertEquals(json("[{'name': 'price', 'value': '1.10'}]"), error.at("/entities/0/variables"));
    }

    @Test
    void ksqlDbsRoutesUseItsSemantics() throws Exception {
        JsonNode properties = Json.MAPPER
                .readTree(send(server, "/ksql", "{'ksql': 'SHOW PROPERTIES;'}").body())
                .at("/0/properties");
        assertEquals(
                List.of("ksqldb"),
                properties
                        .valueStream()
                        .filter(property -> property.path("name").asText().equals("sql.semantics"))
                        .map(property -> property.path("value").asText())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"SELECT 1, application/vnd.ksql.v1+protobuf", "PRINT s, application/json"})
    void aResultThatIsNotAvailableInTheAcceptedTypeIsRefused(String query, String type) throws Exception {
        HttpResponse<String> response = send(server, "/query-stream", "{'sql': '" + query + ";'}", "Accept", type);
        assertEquals(406, response.statusCode());
        assertTrue(response.body().contains("accept application/vnd.ksqlapi.delimited.v1"), response.body());
    }

    @Test
    void theAcceptedTypeIgnoresCase() throws Exception {
        String body = send(server, "/query", "{'ksql': 'SELECT ${missing};'}", "Accept", "Application/VND.ksql.v1+JSON")
                .body();
        assertEquals(40_001, Json.MAPPER.readTree(body).path("error_code").asInt(), body);
    }

    private static HttpResponse<String> statements(String body) throws Exception {
        return send(server, "/v1/statements", body, "Content-Type", JSON);
    }

    /** Sends a GET if the body is null. */
    private static HttpResponse<String> send(HttpApi api, String path, String body, String... headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://localhost:" + api.port() + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(quoted(body)));
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** In these tests, an apostrophe stands for JSON's quote, and a tilde for SQL's. */
    private static String quoted(String text) {
        return text.replace('\'', '"').replace('~', '\'');
    }

    private static JsonNode json(String text) {
        return Json.read(quoted(text), JsonNode.class);
    }

    private static List<JsonNode> events(HttpResponse<String> response) {
        return response.body()
                .lines()
                .filter(line -> !line.isEmpty())
                .map(line -> Json.read(line, JsonNode.class))
                .toList();
    }

    private static List<String> kinds(List<JsonNode> events) {
        return events.stream().map(event -> event.fieldNames().next()).toList();
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }
}
