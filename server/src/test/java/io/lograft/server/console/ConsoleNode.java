package io.lograft.server.console;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.lograft.client.LograftClient;
import io.lograft.server.EmbeddedNode;
import io.lograft.server.NodeFailure;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One node, and raw HTTP to it: the JDK's clients refuse to send Host and Origin. */
final class ConsoleNode implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<Integer> ports = FreePorts.of(4);
    private final EmbeddedNode node;

    record Answer(int status, String head, String body) {
        JsonObject json() {
            return JsonParser.parseString(body).getAsJsonObject();
        }

        /** The objects of a streamed response, without the sizes of its chunks. */
        List<JsonObject> lines() {
            return body.lines()
                    .filter(line -> line.startsWith("{"))
                    .map(line -> JsonParser.parseString(line).getAsJsonObject())
                    .toList();
        }
    }

    ConsoleNode(Path directory, Map<String, String> further) throws NodeFailure {
        Map<String, String> options = new HashMap<>(Map.of(
                "node.id",
                "1",
                "data.dir",
                directory.toString(),
                "disk.reserve.bytes",
                "0",
                "advertised.host",
                "127.0.0.1",
                "client.port",
                "" + ports.get(0),
                "node.port",
                "" + ports.get(1),
                "raft.port",
                "" + ports.get(2),
                "http.port",
                "" + ports.get(3),
                "quorum.voters",
                "1@127.0.0.1:" + ports.get(2) + "/" + ports.get(1)));
        options.putAll(further);
        node = EmbeddedNode.of(options);
        node.start();
        node.awaitService(PATIENCE);
    }

    LograftClient client(String id) {
        return LograftClient.builder()
                .bootstrapServers(List.of(node.clientAddress()))
                .clientId(id)
                .connect(PATIENCE);
    }

    Answer get(String path, String... headers) {
        return send("GET " + path, "", headers);
    }

    Answer post(String path, String json) {
        return send("POST " + path, json, "Content-Type: application/json");
    }

    Answer send(String request, String body, String... headers) {
        try (Socket socket = open(request, body, headers)) {
            String[] parts =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\r\n\r\n", 2);
            return new Answer(Integer.parseInt(parts[0].substring(9, 12)), parts[0], parts[1]);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    Socket open(String request, String body, String... headers) throws IOException {
        List<String> lines = new ArrayList<>(List.of(request + " HTTP/1.1"));
        if (!body.isEmpty()) {
            lines.add("Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length);
        }
        lines.addAll(List.of(headers));
        if (lines.stream().noneMatch(line -> line.startsWith("Host:"))) {
            lines.add("Host: localhost:" + ports.get(3));
        }
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(3));
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.getOutputStream()
                .write((String.join("\r\n", lines) + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @Override
    public void close() {
        node.close();
    }
}
