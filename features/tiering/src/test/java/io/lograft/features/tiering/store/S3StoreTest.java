package io.lograft.features.tiering.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.lograft.base.ObjectStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** An invalid response with status 200 is an {@link IOException}, which is retried. Any other exception would stop the node. */
final class S3StoreTest {
    private static final Map<String, String> CREDENTIALS =
            Map.of("aws.accessKeyId", "test", "aws.secretAccessKey", "test");

    private final ByteBuffer content = ByteBuffer.allocate(3);
    private HttpServer server;
    private ObjectStore store;
    private volatile String body = "";
    private volatile Map<String, String> headers = Map.of();

    @BeforeEach
    void start() throws IOException {
        CREDENTIALS.forEach(System::setProperty);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                headers.forEach(exchange.getResponseHeaders()::set);
                exchange.sendResponseHeaders(200, body.isEmpty() ? -1 : body.length());
                if (!body.isEmpty()) {
                    exchange.getResponseBody().write(body.getBytes(UTF_8));
                }
            }
        });
        server.start();
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        store = new S3Clients(Optional.of(endpoint), Optional.of("us-east-1")).store("bucket", "prefix/");
    }

    @AfterEach
    void stop() {
        server.stop(0);
        CREDENTIALS.keySet().forEach(System::clearProperty);
    }

    @Test
    void aProxysPageIsNeitherAnObjectNorAConfirmation() {
        body = "<html><body>Maintenance</body></html>";
        assertAll(
                fails("ETag", () -> store.get("key", 100)),
                fails("ETag", () -> store.put("key", List.of(content))),
                fails("ETag", () -> store.replace("key", content, null)),
                fails("ETag", () -> store.copy(store, "key", 100)),
                fails("IsTruncated", () -> store.list("folder/", "", 10)));
    }

    @Test
    void aListingWithAForeignOrMissingKeyFails() {
        for (String entry : List.of("<Key>a</Key>", "<Key>other/folder/object</Key>", "<Size>1</Size>")) {
            body = listing(entry);
            assertThrows(IOException.class, () -> store.list("folder/", "", 10), entry);
        }
    }

    @Test
    void aStaticPageIsRefusedDespiteItsETag() throws IOException {
        body = "<html/>";
        headers = Map.of("ETag", "\"page\"", "Content-Type", "text/html; charset=utf-8");
        assertThrows(IOException.class, () -> store.get("key", 100));
        assertThrows(IOException.class, () -> store.put("key", List.of(content)));
        assertThrows(IOException.class, () -> store.replace("key", content, null));
        body = "";
        assertEquals(Optional.of("\"page\""), store.replace("key", content, null));
    }

    @Test
    void aTruncatedListingMustAdvance() {
        for (String token : List.of("", "<NextContinuationToken>same</NextContinuationToken>")) {
            body = "<ListBucketResult><IsTruncated>true</IsTruncated>" + token + "</ListBucketResult>";
            assertThrows(IOException.class, () -> store.list("folder/", "", 10), token);
        }
    }

    @Test
    void aCopyMayLackItsETag() throws IOException {
        body = "<CopyObjectResult><LastModified>2026-01-01T00:00:00Z</LastModified></CopyObjectResult>";
        assertTrue(store.copy(store, "key", 200));
        headers = Map.of("Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT");
        var copy = store.get("key", 200).orElseThrow();
        assertEquals(UTF_8.encode(body), copy.content());
        headers = Map.of("ETag", "accepted");
        assertThrows(IOException.class, () -> store.replace("key", content, copy.version()));
    }

    @Test
    void validResponsesAreAccepted() throws IOException {
        headers = Map.of("ETag", "\"v1\"");
        store.put("key", List.of(content));
        assertEquals(Optional.of("\"v1\""), store.replace("key", content, null));
        body = "<CopyObjectResult><ETag>v1</ETag></CopyObjectResult>";
        assertTrue(store.copy(store, "key", 100));
        assertEquals("\"v1\"", store.get("key", 100).orElseThrow().version());
        body = listing("<Key>prefix/folder/a</Key>");
        assertEquals(List.of("a"), store.list("folder/", "", 10));
    }

    private static String listing(String entry) {
        return "<ListBucketResult><IsTruncated>false</IsTruncated><Contents>" + entry
                + "</Contents></ListBucketResult>";
    }

    private static Executable fails(String missing, Executable request) {
        return () -> {
            String message = assertThrows(IOException.class, request).getMessage();
            assertTrue(message.contains("has no " + missing) && message.contains("remote.storage.endpoint"), message);
        };
    }
}
