package io.lograft.testkit.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lograft's own.
 *
 * @param options of every node, in place of what a scenario sets
 */
public record LograftNodes(NodeCommand command, Map<String, String> options) implements NodeKind {
    @Override
    public void prepare(NodeProcess node, Map<String, String> settings) throws IOException {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(options);
        Files.write(
                node.configFile(),
                all.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList());
    }

    @Override
    public String obstacle(NodeProcess node) {
        return Health.obstacle(node);
    }
}
