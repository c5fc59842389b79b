package io.lograft.serde;

import static io.lograft.base.sim.Refusals.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.lograft.base.ErrorCode;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The test's own server is a registry at {@code /good}, and fails below any other path. */
final class RestRegistryTest {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private volatile int status;
    private volatile String body;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getRawPath();
            requests.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.getResponseHeaders().add("Location", "/good");
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(path.startsWith("/good") ? 200 : status, 0);
            exchange.getResponseBody().write((path.startsWith("/good") ? "{\"id\":7}" : body).getBytes(UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private int register(String urls, int failedStatus, String failedBody) {
        status = failedStatus;
        body = failedBody;
        return new RestRegistry(
                        urls.replace("HOST", "127.0.0.1:" + server.getAddress().getPort()), null, null)
                .register(
                        "a b/c",
                        Schema.newBuilder()
                                .setText("\"int\"")
                                .setType(SchemaType.SCHEMA_TYPE_AVRO)
                                .build());
    }

    @ParameterizedTest
    @CsvSource({
        "404,40401,UNKNOWN_SUBJECT,1",
        "404,40402,UNKNOWN_SCHEMA_VERSION,1",
        "404,40403,UNKNOWN_SCHEMA,1",
        "422,42201,INVALID_SCHEMA,1",
        "403,40301,NOT_ALLOWED,1",
        "409,409,INCOMPATIBLE_SCHEMA,1",
        "400,400,INVALID_REQUEST,1",
        "404,404,UNREACHABLE,3",
        "302,0,UNREACHABLE,3",
        "429,429,THROTTLED,3",
        "503,50301,NOT_READY,3"
    })
    void anErrorHasItsCodeAndIsRetriedOnlyIfThatCanHelp(int failedStatus, int errorCode, ErrorCode code, int attempts) {
        assertRefused(
                code,
                "status " + failedStatus + ": why",
                () -> register("http://HOST", failedStatus, "{\"error_code\":" + errorCode + ",\"message\":\"why\"}"));
        assertEquals(attempts, requests.size());
    }

    @Test
    void aFailedRequestIsTriedAtTheNextUrlWithThatUrlsLogin() {
        assertEquals(7, register("http://HOST/bad, http://u:p%2B@HOST/good/", 502, "<html>"));
        assertEquals(
                List.of("/bad/subjects/a%20b%2Fc/versions null", "/good/subjects/a%20b%2Fc/versions Basic dTpwKw=="),
                requests);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>", "{}", "null", "{\"id\":\"x\"}"})
    void aSuccessWithoutAnIdIsNotIdZero(String response) {
        assertRefused(ErrorCode.UNREACHABLE, "check its URL", () -> register("http://HOST", 200, response));
    }

    @Test
    void aMalformedUrlIsRefusedWithoutShowingItsPassword() {
        assertRefused(
                ErrorCode.INVALID_CONFIG,
                "'host' is not",
                () -> new RestRegistry("ftp://user:secret@host", null, null));
    }
}
