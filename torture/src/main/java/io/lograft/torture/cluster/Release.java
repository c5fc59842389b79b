package io.lograft.torture.cluster;

import io.lograft.testkit.Commands;
import io.lograft.testkit.cluster.NodeCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * An unpacked distribution, whose nodes and whose command line can be started.
 *
 * @param home its directory
 */
public record Release(Path home) {

    /** How its nodes are started. */
    public NodeCommand node() {
        return NodeCommand.ofDistribution(home);
    }

    /**
     * Runs a command of its command line, and returns what it printed.
     *
     * @param input what it finds on its standard input
     * @throws IOException it failed, or took too long; the message has its last words
     */
    public String run(String input, String... arguments) throws IOException {
        return Commands.run(new ProcessBuilder(node().other(List.of(arguments))).redirectErrorStream(true), input);
    }
}
