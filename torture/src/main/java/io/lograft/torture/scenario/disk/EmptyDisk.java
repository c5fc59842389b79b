package io.lograft.torture.scenario.disk;

import io.lograft.client.LograftClient;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Rounds;
import java.util.Comparator;
import java.util.Optional;

/**
 * A broker comes back under its own id with an empty disk (row M22), once also while it is about to join in-sync replicas. As
 * soon as it counts as in sync again another node dies, so that it has to lead with what it has.
 */
public final class EmptyDisk implements BenchScenario {
    private static final long DOWN_MS = 2_000;

    private enum Kind {
        /** Emptied while it is down. */
        EMPTIED,
        /** Emptied again at the moment when the first partitions have it in sync, and the others are about to. */
        EMPTIED_WHILE_JOINING
    }

    @Override
    public String name() {
        return "empty-disk";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M22");
    }

    @Override
    public String summary() {
        return "a node comes back with an empty data directory, once more while it joins in-sync replicas, and another one"
                + " dies when it has caught up: in sync only with all that was committed, nothing is lost";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        try (LograftClient client = bench.cluster().admin().connect()) {
            Rounds.all(bench, report, Kind.values(), (kind, round) -> {
                NodeProcess node = bench.cluster().nodes().get((round + kind.ordinal()) % Bench.NODES);
                Refill refill = Refill.begin(bench, report, node, client);
                if (kind == Kind.EMPTIED_WHILE_JOINING) {
                    refill.awaitFirst();
                    refill = Refill.begin(bench, report, node, client);
                }
                long caughtUp = refill.awaitAll();
                NodeProcess other = leaderBeside(bench, node);
                other.kill();
                bench.await().pass(DOWN_MS);
                other.start();
                return new Rounds.Over(
                        other, "after node " + node.id() + " was emptied, and in sync again after " + caughtUp + " ms");
            });
        }
    }

    private static NodeProcess leaderBeside(Bench bench, NodeProcess node) throws Exception {
        ClusterState state = bench.describe();
        return bench.cluster().nodes().stream()
                .filter(each -> each != node)
                .max(Comparator.comparingLong(each -> state.ledBy(each.id(), Bench.TOPIC)))
                .orElseThrow();
    }
}
