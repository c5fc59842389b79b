package io.lograft.torture.scenario.harness;

import io.lograft.base.Clock;
import io.lograft.testkit.Await;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Where a scenario is performed.
 *
 * @param broker whose nodes are broken
 * @param directory its own, empty at first
 * @param progress told, a line at a time, what happens
 */
@NullMarked
public record Stage(Settings settings, BrokerUnderTest broker, Path directory, Clock clock, Consumer<String> progress) {
    /** A cluster on loopback ports for a scenario that has its own load; it is secure if the run is. */
    public LocalCluster localCluster(int size, NodeCommand command, Map<String, String> options, Await await)
            throws IOException {
        LocalCluster cluster = new LocalCluster(directory, size, settings.basePort(), command, options, await);
        if (settings.secure()) {
            cluster.secure();
        }
        return cluster;
    }
}
