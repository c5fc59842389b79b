package io.lograft.compat.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.model.JsonText;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A node's schema registry over HTTP. In bodies, single quotes stand for double ones. */
record Rest(String address) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static ObjectNode schema(String text) {
        return JsonText.MAPPER.createObjectNode().put("schema", text.replace('\'', '"'));
    }

    static String record(String name, String fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
    }

    CompletableFuture<HttpResponse<String>> send(String method, String path, Object body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .timeout(Duration.ofMinutes(1))
                .header("Content-Type", SchemaJson.MEDIA_TYPE)
                .method(
                        method,
                        HttpRequest.BodyPublishers.ofString(
                                body instanceof String text ? text.replace('\'', '"') : body.toString()));
        return HTTP.sendAsync(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** The body with single quotes, or Confluent's error code. */
    String call(String method, String path, Object body) {
        HttpResponse<String> response = send(method, path, body).join();
        if (response.statusCode() == 200) {
            return response.body().replace('"', '\'');
        }
        String code = JsonText.record(response.body()).path("error_code").asText();
        assertTrue(code.startsWith("" + response.statusCode()), response.body());
        return code;
    }

    String get(String path) {
        return call("GET", path, "");
    }

    JsonNode json(String method, String path, Object body) {
        HttpResponse<String> response = send(method, path, body).join();
        assertEquals(200, response.statusCode(), response.body());
        return JsonText.record(response.body());
    }

    int register(String subject, JsonNode schema) {
        return json("POST", "/subjects/" + subject + "/versions", schema)
                .get("id")
                .asInt();
    }
}
