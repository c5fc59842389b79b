package io.lograft.torture.scenario.harness;

import io.lograft.testkit.FreePorts;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.torture.cluster.Release;
import io.lograft.torture.load.LoadShape;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How scenarios are run.
 *
 * @param command how a node is started
 * @param older the release that an upgrade begins with
 * @param directory where runs keep their files, each in a directory of its own
 * @param basePort of the first node of every cluster
 * @param load what is sent meanwhile
 * @param rounds how often the fault is repeated; 0 for the scenario's own number
 * @param minutes how long a scenario goes on that has no rounds; 0 for the scenario's own time
 * @param warmUpMs load before the first fault; {@link #USUAL_WARM_UP} for the scenario's own
 * @param keep whether files are kept after a run without violations
 * @param secure whether clusters have TLS on all ports, and ACLs
 * @param racks whether each node has its own rack, and consumers name theirs
 */
public record Settings(
        NodeCommand command,
        Optional<Release> older,
        Path directory,
        int basePort,
        LoadShape load,
        int rounds,
        int minutes,
        long warmUpMs,
        boolean keep,
        boolean secure,
        boolean racks) {
    /** As long as each scenario needs. */
    public static final long USUAL_WARM_UP = -1;

    /** The number of rounds, {@code usual} unless it was set. */
    public int roundsOr(int usual) {
        return rounds > 0 ? rounds : usual;
    }

    /** The duration in minutes, {@code usual} unless it was set. */
    public int minutesOr(int usual) {
        return minutes > 0 ? minutes : usual;
    }

    /** Load before the first fault, {@code usualMs} unless it was set. */
    long warmUpOr(long usualMs) {
        return warmUpMs == USUAL_WARM_UP ? usualMs : warmUpMs;
    }

    /** Returns a base port with free ports for more nodes than any scenario needs. */
    public static int freeBasePort() {
        return FreePorts.base(10);
    }
}
