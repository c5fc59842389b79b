package io.lograft.torture.scenario.power;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.LoopDisk;
import io.lograft.torture.cluster.RaftVote;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.MetadataRules;
import io.lograft.torture.scenario.harness.Operator;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Rounds;
import io.lograft.torture.scenario.harness.Stage;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The power of one node, or of all at once, is cut under load: each keeps its data on a file system that really loses it. */
public final class PowerCut implements BenchScenario {
    private static final long DOWN_MS = 500;
    private static final long CALM_MS = 2_000;
    private static final long SERVICE_GIVE_UP_MS = 90_000;
    private static final long DISK_BYTES = 768L << 20;

    private final boolean all;

    /** @param all whether every node loses its power in each round, or one in turn */
    public PowerCut(boolean all) {
        this.all = all;
    }

    @Override
    public String name() {
        return all ? "power-cut-all" : "power-cut";
    }

    @Override
    public boolean breaksAnyBroker() {
        return true;
    }

    @Override
    public Optional<String> row() {
        return Optional.of(all ? "M19" : "M18");
    }

    @Override
    public String summary() {
        return (all ? "the power of all nodes is cut at once" : "the power of one node after the other is cut")
                + " (ext4 on a loop device, shut down without its journal): nothing acknowledged is lost, every"
                + " partition takes records again, nobody votes twice in a term; needs root";
    }

    @Override
    public Closeable ground(Stage stage) throws IOException {
        return LoopGround.make(stage, DISK_BYTES);
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        int rounds = bench.settings().roundsOr(Rounds.USUAL);
        for (int round = 0; round < rounds; round++) {
            List<NodeProcess> nodes = bench.cluster().nodes();
            List<NodeProcess> victims = all ? nodes : List.of(nodes.get(round % nodes.size()));
            Round result = cut(bench, victims, report);
            report.add(result);
            bench.progress((round + 1) + "/" + rounds + " " + result.detail() + ": gap " + result.gapMs()
                    + " ms, full ISR " + result.recoveredMs() + " ms after the power was back");
            bench.await().pass(CALM_MS);
        }
    }

    /** Nobody writes between the first cut and the last, and nobody notices. */
    public static void cutPower(List<NodeProcess> victims) throws IOException {
        for (NodeProcess node : victims) {
            node.stop();
        }
        for (NodeProcess node : victims) {
            new LoopDisk(node.dataDirectory()).cutPower();
        }
        for (NodeProcess node : victims) {
            node.kill();
        }
    }

    private Round cut(Bench bench, List<NodeProcess> victims, Report report) throws Exception {
        if (all && !votes(victims).isEmpty()) {
            // What must not be forgotten are votes, so that there are some just before the cut.
            new Operator(bench, report).command("quorum", "transfer");
        }
        ClusterState before = bench.describe();
        Map<Integer, RaftVote> votes = votes(victims);
        long cutAt = bench.nowNs();
        cutPower(victims);
        bench.await().pass(DOWN_MS);
        for (NodeProcess node : victims) {
            new LoopDisk(node.dataDirectory()).restorePower();
        }
        checkVotes(votes, votes(victims), report);
        long restoredAt = bench.nowNs();
        bench.cluster().start();
        bench.await()
                .until(
                        "every partition takes records again",
                        SERVICE_GIVE_UP_MS,
                        () -> bench.workload().allAcknowledgedSince(restoredAt) >= 0
                                ? null
                                : "the latest failure: " + bench.workload().latestFailure());
        long backMs = TimeUnit.NANOSECONDS.toMillis(bench.workload().allAcknowledgedSince(restoredAt) - restoredAt);
        report.time("time until available, ms", backMs);
        bench.awaitFullIsr();
        MetadataRules.checkLater("after the power cut", before, bench.describe(), report);
        long recoveredMs = TimeUnit.NANOSECONDS.toMillis(bench.nowNs() - restoredAt);
        String who = victims.size() > 1 ? "all nodes" : "node " + victims.get(0).id();
        return new Round(all ? "all nodes" : "one node", who, bench.gapMsSince(cutAt), recoveredMs);
    }

    private static Map<Integer, RaftVote> votes(List<NodeProcess> nodes) throws IOException {
        Map<Integer, RaftVote> votes = new TreeMap<>();
        for (NodeProcess node : nodes) {
            RaftVote.read(node.dataDirectory()).ifPresent(vote -> votes.put(node.id(), vote));
        }
        return votes;
    }

    private static void checkVotes(Map<Integer, RaftVote> before, Map<Integer, RaftVote> after, Report report) {
        before.forEach((node, vote) -> {
            if (!vote.mayBecome(after.get(node))) {
                report.violated("node " + node + " had voted " + vote + " before the power cut, and remembers "
                        + after.get(node));
            }
        });
    }
}
