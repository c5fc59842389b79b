package io.lograft.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.client.ConfigTarget;
import io.lograft.junit.LograftCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;

/** Reads the metrics page of a one-node cluster. */
final class NodePage {
    private NodePage() {}

    /** The sum of the series whose line starts with this text. */
    static double sum(int httpPort, String series) throws IOException {
        try (InputStream page =
                URI.create("http://127.0.0.1:" + httpPort + "/metrics").toURL().openStream()) {
            List<String> lines = new String(page.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(series))
                    .toList();
            assertFalse(lines.isEmpty(), "no series " + series);
            return lines.stream()
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
    }

    static int port(LograftCluster cluster) {
        return cluster.admin().describeConfig(ConfigTarget.broker(1)).join().stream()
                .filter(setting -> setting.name().equals("http.port"))
                .mapToInt(setting -> Integer.parseInt(setting.value()))
                .findFirst()
                .orElseThrow();
    }
}
