package io.lograft.compat;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.base.Address;
import io.lograft.cli.local.NodePage;
import io.lograft.client.ConfigTarget;
import io.lograft.junit.LograftCluster;
import java.io.IOException;
import java.util.List;

/** Reads the metrics page of a one-node cluster. */
final class MetricsPage {
    private MetricsPage() {}

    /** The sum of the series whose line starts with this text. */
    static double sum(int httpPort, String series) throws IOException {
        List<String> lines = NodePage.get(new Address("127.0.0.1", httpPort), "/metrics", Integer.MAX_VALUE, 60_000)
                .text()
                .lines()
                .filter(line -> line.startsWith(series))
                .toList();
        assertFalse(lines.isEmpty(), "no series " + series);
        return lines.stream()
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    static int port(LograftCluster cluster) {
        return cluster.admin().describeConfig(ConfigTarget.broker(1)).join().stream()
                .filter(setting -> setting.name().equals("http.port"))
                .mapToInt(setting -> Integer.parseInt(setting.value()))
                .findFirst()
                .orElseThrow();
    }
}
