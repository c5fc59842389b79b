package io.lograft.compat.limits;

import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.LograftNodes;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Clusters whose nodes have the JVM options of {@code lograft server}. */
final class ServerProcesses {
    private ServerProcesses() {}

    /** Starts nothing. {@code prefix} holds shell commands that precede each node's, such as ulimit. */
    static LocalCluster prepare(Path directory, int count, String prefix, Map<String, String> options)
            throws IOException {
        // In its own session a node gets its share of the processors, however many threads the clients have.
        NodeCommand command = NodeCommand.ofDistribution(Path.of(System.getProperty("lograft.distribution")))
                .through(List.of("bash", "-ec", prefix + "exec setsid \"$@\"", "bash"))
                .inheritingOnly();
        return LocalCluster.onFreePorts(directory, count, new LograftNodes(command, options));
    }

    static void assertAlive(LocalCluster cluster) {
        for (NodeProcess node : cluster.nodes()) {
            if (!node.isAlive()) {
                throw new AssertionError("node " + node.id() + " has exited:\n" + node.lastWords());
            }
        }
    }
}
