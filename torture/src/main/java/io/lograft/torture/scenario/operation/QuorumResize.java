package io.lograft.torture.scenario.operation;

import io.lograft.testkit.cluster.Hosts;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.network.Network;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.QuorumUnderTest;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Stage;
import io.lograft.torture.scenario.network.NetworkFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The quorum grows to five voters and shrinks to three again; the first to go is the controller. The last one that comes, and the last
 * one that goes, are cut from all others meanwhile.
 */
public final class QuorumResize implements BenchScenario {
    private static final long CUT_MS = 2_000;
    private static final long CALM_MS = 3_000;

    @Override
    public String name() {
        return "quorum-resize";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M34");
    }

    @Override
    public String summary() {
        return "the metadata quorum grows from 3 to 5 voters and shrinks to 3, the controller first: metadata can"
                + " be changed again, also where the added or removed voter is partitioned, and a removed one that"
                + " is restarted does not disrupt the quorum; needs root";
    }

    @Override
    public Hosts hosts(Stage stage) throws IOException {
        return Network.make();
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        try (QuorumUnderTest quorum = new QuorumUnderTest(bench)) {
            grow(bench, report, quorum);
            int controller = quorum.controller();
            shrink(bench, report, quorum, "the controller, node " + controller + ", removed", controller);
            int successor = quorum.controller();
            int follower = List.of(1, 2, 3, 4, 5).stream()
                    .filter(id -> id != controller && id != successor)
                    .findFirst()
                    .orElseThrow();
            bench.network().cut(cutOff(bench, follower));
            shrink(bench, report, quorum, "follower " + follower + " removed while it was cut off", follower);
            quorum.awaitVoters(List.of(1, 2, 3, 4, 5).stream()
                    .filter(id -> id != controller && id != follower)
                    .toList());
            restartRemoved(bench, report, bench.cluster().node(controller));
            quorum.report(report);
        }
    }

    private static void grow(Bench bench, Report report, QuorumUnderTest quorum) throws Exception {
        long began = bench.nowNs();
        for (int id = 4; id <= 5; id++) {
            NodeProcess node = bench.cluster().add();
            node.start();
            bench.awaitBack(node);
            if (id == 5) {
                bench.network().cut(cutOff(bench, id));
                CompletableFuture.delayedExecutor(CUT_MS, TimeUnit.MILLISECONDS).execute(() -> heal(bench));
            }
            quorum.add(id);
        }
        quorum.awaitVoters(List.of(1, 2, 3, 4, 5));
        note(bench, report, quorum, "grown to 5 voters", began);
    }

    private static void shrink(Bench bench, Report report, QuorumUnderTest quorum, String what, int id)
            throws Exception {
        long began = bench.nowNs();
        quorum.remove(id);
        bench.await().pass(CALM_MS);
        bench.network().heal();
        note(bench, report, quorum, what, began);
    }

    private static Traffic cutOff(Bench bench, int id) {
        NodeProcess node = bench.cluster().node(id);
        return Traffic.between(node.host(), NetworkFault.others(bench, node));
    }

    private static void heal(Bench bench) {
        try {
            bench.network().heal();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void note(Bench bench, Report report, QuorumUnderTest quorum, String what, long began)
            throws Exception {
        long recovered = bench.awaitFullIsr();
        Round round = new Round(
                what, "metadata gap " + quorum.metadataGapMsSince(began) + " ms", bench.gapMsSince(began), recovered);
        report.add(round);
        bench.progress(what + ": gap " + round.gapMs() + " ms, " + round.detail());
    }

    /** Its own log may still say that it votes. */
    private static void restartRemoved(Bench bench, Report report, NodeProcess node) throws Exception {
        ClusterState before = bench.describe();
        node.terminate();
        node.start();
        bench.awaitBack(node);
        bench.await().pass(CALM_MS);
        long epoch = bench.describe().controllerEpoch();
        if (epoch != before.controllerEpoch()) {
            report.violated("the removed voter " + node.id() + " was restarted, and the controller's epoch went from "
                    + before.controllerEpoch() + " to " + epoch);
        }
    }
}
