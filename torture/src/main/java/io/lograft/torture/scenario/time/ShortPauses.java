package io.lograft.torture.scenario.time;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import java.util.Optional;

/** Each node stands still for a moment, again and again, as in long garbage collections (row M09 of the matrix). */
public final class ShortPauses implements BenchScenario {
    private static final int ROUNDS = 100;
    private static final long STOPPED_MS = 400;
    private static final long CALM_MS = 600;

    @Override
    public String name() {
        return "short-pauses";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M09");
    }

    @Override
    public String summary() {
        return "SIGSTOP of each node in turn for 0.4 s (M09): nothing is lost, and leader changes are counted";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        int rounds = bench.settings().roundsOr(ROUNDS);
        long epochsBefore = bench.describe().leaderEpochs(Bench.TOPIC);
        for (int round = 0; round < rounds; round++) {
            NodeProcess node =
                    bench.cluster().node(1 + round % bench.cluster().nodes().size());
            long stoppedAt = bench.nowNs();
            node.stop();
            bench.await().pass(STOPPED_MS);
            node.resume();
            bench.await().pass(CALM_MS);
            report.add(new Round("node " + node.id() + " paused", "0.4 s", bench.gapMsSince(stoppedAt), 0));
        }
        bench.awaitFullIsr();
        long changes = bench.describe().leaderEpochs(Bench.TOPIC) - epochsBefore;
        report.figure("leader changes", changes);
        bench.progress(rounds + " pauses: " + changes + " leader changes");
    }
}
