package io.lograft.testkit.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/** Asks a node over HTTP how it is. */
final class Health {
    static final int TIMEOUT_MS = 1_000;
    private static final int REASON_BYTES_MAX = 500;

    private Health() {}

    /** A figure of the node's metrics page, without labels. */
    static double figure(NodeProcess node, String name, int timeoutMs) throws IOException {
        Double value = series(node, name, timeoutMs).get("");
        if (value == null) {
            throw new IOException(node.addresses().http() + " has no figure " + name);
        }
        return value;
    }

    /** The values of a metric, by their labels as the page has them, in braces. */
    static Map<String, Double> series(NodeProcess node, String name, int timeoutMs) throws IOException {
        HttpURLConnection connection = open(node, "/metrics", timeoutMs);
        try (InputStream body = connection.getInputStream()) {
            String page = new String(body.readAllBytes(), StandardCharsets.UTF_8);
            return page.lines()
                    .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                    .collect(Collectors.toMap(
                            line -> line.substring(name.length(), line.lastIndexOf(' ')),
                            line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))));
        }
    }

    private static HttpURLConnection open(NodeProcess node, String path, int timeoutMs) throws IOException {
        HttpURLConnection connection = node.pages().open(node.addresses().http(), path);
        connection.setConnectTimeout(timeoutMs);
        connection.setReadTimeout(timeoutMs);
        return connection;
    }

    /** Null if the node is ready, else why not. */
    static String obstacle(NodeProcess node) {
        try {
            HttpURLConnection connection = open(node, "/health/ready", TIMEOUT_MS);
            if (connection.getResponseCode() == HttpURLConnection.HTTP_OK) {
                return null;
            }
            try (InputStream body = connection.getErrorStream()) {
                String reason =
                        body == null ? "" : new String(body.readNBytes(REASON_BYTES_MAX), StandardCharsets.UTF_8);
                return "HTTP " + connection.getResponseCode() + " " + reason.strip();
            }
        } catch (IOException notYet) {
            return notYet.toString();
        }
    }
}
