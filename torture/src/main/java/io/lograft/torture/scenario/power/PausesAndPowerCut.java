package io.lograft.torture.scenario.power;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.LoopDisk;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.MetadataRules;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Stage;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Of five nodes A and B stand still, C loses its power, A and B go on, D and E stand still (row M20): whoever goes on must not
 * be a majority that knows less than the one before.
 */
public final class PausesAndPowerCut implements RepeatedFault {
    private static final int NODES = 5;
    private static final long DISK_BYTES = 768L << 20;
    private static final long PAUSE_MS = 3_000;
    private static final long GIVE_UP_MS = 90_000;

    @Override
    public String name() {
        return "pauses-and-power-cut";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M20");
    }

    @Override
    public String summary() {
        return "of five nodes two are stopped, the power of a third is cut, the two resume and the other two are stopped:"
                + " nothing is lost, no partition has two leaders; needs root";
    }

    @Override
    public int nodes() {
        return NODES;
    }

    @Override
    public Closeable ground(Stage stage) throws IOException {
        return LoopGround.make(stage, NODES, DISK_BYTES, List.of(""));
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        long began = bench.nowNs();
        List<NodeProcess> nodes = new ArrayList<>(bench.cluster().nodes());
        Collections.rotate(nodes, round);
        ClusterState before = bench.describe();
        schedule(bench, nodes.subList(0, 2), nodes.get(2), nodes.subList(3, NODES));
        long recovered = bench.awaitFullIsr();
        MetadataRules.checkLater("after the schedule", before, bench.describe(), report);
        checkAgreement(bench);
        String who = "power of node " + nodes.get(2).id();
        return new Round("pauses and a power cut", who, bench.gapMsSince(began), recovered);
    }

    /** What was acknowledged last may be on the last two alone, so that partitions may wait until these go on. */
    private static void schedule(Bench bench, List<NodeProcess> first, NodeProcess third, List<NodeProcess> last)
            throws Exception {
        for (NodeProcess node : first) {
            node.stop();
        }
        bench.await().pass(PAUSE_MS);
        PowerCut.cutPower(List.of(third));
        for (NodeProcess node : first) {
            node.resume();
        }
        for (NodeProcess node : last) {
            node.stop();
        }
        new LoopDisk(third.dataDirectory()).restorePower();
        third.start();
        bench.await().until("node " + third.id() + " is ready with the first two", GIVE_UP_MS, third::obstacle);
        bench.await().pass(PAUSE_MS);
        for (NodeProcess node : last) {
            node.resume();
        }
    }

    /** Everybody says the same of who leads what. */
    private static void checkAgreement(Bench bench) throws Exception {
        bench.await().until("all nodes describe the same cluster", GIVE_UP_MS, () -> {
            ClusterState one = bench.view().describe(bench.cluster().node(1));
            for (NodeProcess node : bench.cluster().nodes()) {
                ClusterState other = bench.view().describe(node);
                if (!one.agreesWith(other)) {
                    return "node 1 says " + one + ", node " + node.id() + " " + other;
                }
            }
            return null;
        });
    }
}
