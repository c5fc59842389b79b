package io.lograft.server.console;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.server.console.ConsoleNode.Answer;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleApiTest {
    private static final String CREATE = "/api/v1/AdminService/CreateTopic";
    private static final String RECORDS = "/api/v1/records?topic=numbers";
    private static final String HTML = "Accept: text/html,*/*;q=0.8";

    private ConsoleNode node;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        node = new ConsoleNode(directory, Map.of("console.hosts", "Console.example"));
        try (LograftClient client = node.client("test");
                Producer producer = client.producer()) {
            client.admin()
                    .createTopic(new NewTopic("numbers", 2, 1, Map.of("retention.ms", "-1")))
                    .join();
            client.admin().createTopic(new NewTopic("large", 1, 1)).join();
            IntStream.range(0, 300)
                    .mapToObj(i ->
                            producer.send(new ProducerRecord("numbers", ("n" + i).getBytes(StandardCharsets.UTF_8))
                                    .withPartition(i % 2)
                                    .withTimestampMs(4_000_000_000L + i)))
                    .toList()
                    .forEach(CompletableFuture::join);
            IntStream.range(0, 100)
                    .mapToObj(i -> producer.send(new ProducerRecord("large", new byte[100_000])))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void browsersGetTheConsoleAndProgramsTheListOfPages() {
        Answer page = node.get("/", HTML);
        assertTrue(page.body().contains("console/app.js"), page.body());
        assertTrue(
                page.head().contains("content-security-policy: default-src 'none'; script-src 'self';"), page.head());
        for (String accept : List.of("*/*", "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2")) {
            assertTrue(node.get("/", "Accept: " + accept).body().startsWith("Lograft node 1"));
        }
        assertEquals(400, node.get("/console/../api/ApiJson.class").status());
    }

    @Test
    void otherSitesAndHostNamesAreRefused() {
        String forged = "{\"name\":\"forged\"}";
        String json = "Content-Type: application/json";
        assertEquals(
                403,
                node.send("POST " + CREATE, forged, json, "Origin: http://other.example")
                        .status());
        assertEquals(
                403,
                node.send("POST " + CREATE, forged, json, "Sec-Fetch-Site: same-site")
                        .status());
        assertEquals(
                403,
                node.send("POST " + CREATE, forged, json, "Host: other.example", "Origin: http://other.example")
                        .status());
        assertEquals(
                400,
                node.send("POST " + CREATE, forged, "Content-Type: text/plain").status());
        assertEquals(400, node.get(CREATE).status());
        assertEquals(404, node.get("/api/v1/topic?name=forged").status());
        for (String host : List.of("console.example:1", "[::1]:1", "192.0.2.1")) {
            assertEquals(200, node.get("/api/v1/overview", "Host: " + host).status(), host);
        }
    }

    @Test
    void beyondLoopbackTheConsoleIsOffUnlessItIsEnabled(@TempDir Path directory) throws Exception {
        Map<String, String> options = new HashMap<>(Map.of("bind.address", "0.0.0.0", "allow.plaintext", "true"));
        try (ConsoleNode open = new ConsoleNode(directory.resolve("default"), options)) {
            assertEquals(200, open.get("/metrics").status());
            for (Answer refused : List.of(
                    open.get("/", HTML), open.get(RECORDS), open.post(CREATE, "{}"), open.post("/api/v1/sql", "{}"))) {
                assertEquals(403, refused.status());
                assertTrue(refused.body().contains("console.enabled=true"), refused.body());
            }
        }
        options.put("console.enabled", "true");
        try (ConsoleNode enabled = new ConsoleNode(directory.resolve("enabled"), options)) {
            assertEquals(200, enabled.get("/api/v1/overview").status());
        }
    }

    @Test
    void grpcMethodsTakeJsonAndFailWithTheirErrorCode() {
        assertEquals(
                "made",
                node.post(CREATE, "{\"name\":\"made\"}")
                        .json()
                        .getAsJsonObject("topic")
                        .get("name")
                        .getAsString());
        Answer again = node.post(CREATE, "{\"name\":\"made\"}");
        assertEquals(409, again.status());
        assertEquals(
                "ERROR_CODE_TOPIC_EXISTS",
                again.json().getAsJsonObject("error").get("code").getAsString());
        for (String malformed : List.of("{\"nmae\":1}", "[", "[".repeat(100_000))) {
            assertEquals(400, node.post(CREATE, malformed).status());
        }
    }

    @Test
    void aSearchMergesPartitionsFromEveryKindOfStart() {
        assertEquals(List.of("n299", "n298", "n297"), values("&limit=3"));
        assertEquals(List.of("n0", "n1", "n2"), values("&limit=3&from=earliest"));
        assertEquals(List.of("n21", "n23"), values("&limit=2&from=offset&at=10&partition=1"));
        assertEquals(List.of("n101", "n102"), values("&limit=2&from=time&at=4000000101"));
        assertEquals(List.of("n79", "n78"), values("&limit=2&filter=n7"));
        assertEquals(List.of(), values("&from=offset&at=999"));
        for (String malformed : List.of("&limit=501", "&from=offset", "&form=tail", "&partition=-1", "&filter=%zz")) {
            assertEquals(400, node.get(RECORDS + malformed).status(), malformed);
        }
    }

    @Test
    void pagesContinueWithoutAGapOrARepetition() {
        List<String> oldestFirst =
                IntStream.range(0, 300).mapToObj(i -> "n" + i).toList();
        List<String> newestFirst =
                IntStream.range(0, 300).mapToObj(i -> "n" + (299 - i)).toList();
        assertEquals(oldestFirst, allPages("&limit=70&from=earliest"));
        assertEquals(newestFirst, allPages("&limit=70"));
        assertEquals(
                newestFirst.stream().filter(value -> value.startsWith("n7")).toList(), allPages("&limit=4&filter=N7"));
        for (String malformed : List.of("{\"next\":\"1,x\"}", "{\"next\":\"id:1,x\"}", "{\"next\":[]}", "[", "null")) {
            assertEquals(400, node.post(RECORDS, malformed).status(), malformed);
        }
    }

    private List<String> allPages(String parameters) {
        List<String> all = new ArrayList<>();
        for (String body = "{}"; ; ) {
            List<JsonObject> lines = node.post(RECORDS + parameters, body).lines();
            all.addAll(values(lines));
            JsonObject done = lines.get(lines.size() - 1).getAsJsonObject("done");
            if (!done.get("more").getAsBoolean()) {
                return all;
            }
            body = "{\"next\":" + done.get("next") + "}";
        }
    }

    @Test
    void largeRecordsAreTruncatedAndTheirTotalIsBounded() {
        List<JsonObject> lines =
                node.get("/api/v1/records?topic=large&limit=500").lines();
        List<JsonObject> records =
                lines.stream().filter(line -> line.has("record")).toList();
        assertEquals(63, records.size());
        assertTrue(records.stream().allMatch(line -> line.get("truncated").getAsBoolean()));
        assertEquals(
                37,
                lines.get(lines.size() - 1)
                        .getAsJsonObject("done")
                        .get("skipped")
                        .getAsInt());
    }

    @Test
    void aBackwardSearchAdvancesThroughRecordsThatExhaustItsBytes() {
        try (LograftClient client = node.client("test");
                Producer producer = client.producer(ProducerConfig.defaults()
                        .with(ProducerConfig.MAX_REQUEST_SIZE, 20 << 20)
                        .with(ProducerConfig.COMPRESSION_TYPE, "gzip"))) {
            client.admin()
                    .createTopic(new NewTopic("huge", 1, 1, Map.of("max.message.bytes", "20MiB")))
                    .join();
            byte[] value = new byte[17 << 20];
            for (int i = 0; i < 18; i++) {
                producer.send(new ProducerRecord("huge", value)).join();
            }
        }
        List<JsonObject> first = node.post("/api/v1/records?topic=huge", "{}").lines();
        JsonObject done = first.get(first.size() - 1).getAsJsonObject("done");
        assertEquals("256 MiB", done.get("stoppedAfter").getAsString());
        List<JsonObject> second = node.post("/api/v1/records?topic=huge", "{\"next\":" + done.get("next") + "}")
                .lines();
        assertEquals(
                IntStream.range(0, 18).mapToObj(i -> 17 - i).toList(),
                Stream.concat(first.stream(), second.stream())
                        .filter(line -> line.has("record"))
                        .map(line ->
                                line.getAsJsonObject("record").get("offset").getAsInt())
                        .toList());
    }

    @Test
    void tailsAreBoundedAndEndWithTheirConnections() throws IOException {
        List<Socket> tails = new ArrayList<>();
        try {
            for (int i = 0; i < 16; i++) {
                tails.add(node.open("GET " + RECORDS + "&from=tail", ""));
            }
            for (Socket tail : tails) {
                assertEquals("HTTP/1.1 200", new String(tail.getInputStream().readNBytes(12), StandardCharsets.UTF_8));
            }
            assertEquals(429, node.get(RECORDS).status());
        } finally {
            for (Socket tail : tails) {
                tail.close();
            }
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.get("/metrics")
                        .body()
                        .lines()
                        .anyMatch(line -> line.matches("lograft_gateway_open.* 0(\\.0)?")));
        assertEquals(200, node.get(RECORDS).status());
    }

    @Test
    void largeBodiesShareABudget() throws IOException {
        List<Socket> unfinished = new ArrayList<>();
        String large = " ".repeat(20_000) + "{}";
        try {
            for (int i = 0; i < 8; i++) {
                unfinished.add(node.open("POST " + CREATE, "", "Transfer-Encoding: chunked"));
            }
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> node.send("POST " + CREATE, "", "Transfer-Encoding: chunked")
                                    .status()
                            == 429);
            assertEquals(200, node.get("/api/v1/overview").status());
        } finally {
            for (Socket socket : unfinished) {
                socket.close();
            }
        }
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> node.post("/api/v1/ClusterService/DescribeCluster", large)
                                .status()
                        == 200);
    }

    @Test
    void aServiceThatIsNotThereIsNamedWithItsCommand() {
        assertTrue(node.post("/api/v1/sql", "{}").body().contains("lograft up --with sql"));
        assertTrue(node.get("/api/v1/connect/connectors").body().contains("lograft up --with connect"));
        assertEquals(
                400, node.get("/api/v1/connect/connectors/../admin/loggers").status());
    }

    private List<String> values(String parameters) {
        return values(node.get(RECORDS + parameters).lines());
    }

    private static List<String> values(List<JsonObject> lines) {
        return lines.stream()
                .filter(line -> line.has("record"))
                .map(line -> Base64.getDecoder()
                        .decode(line.getAsJsonObject("record").get("value").getAsString()))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .toList();
    }
}
