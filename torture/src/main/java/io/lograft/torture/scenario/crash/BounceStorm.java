package io.lograft.torture.scenario.crash;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import java.util.Optional;
import java.util.SplittableRandom;

/** Nodes go down and come up at random, faster than the cluster can heal (row M06 of the matrix). */
public final class BounceStorm implements RepeatedFault {
    private static final int BOUNCES = 20;
    private static final long STEP_MS = 3_000;
    private static final long SEED = 20_261_122;

    @Override
    public String name() {
        return "bounce-storm";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M06");
    }

    @Override
    public String summary() {
        return "for 60 s a random node is killed or stopped gracefully every 3 s, and restarted (M06): all"
                + " replicas are in sync afterwards";
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        SplittableRandom random = new SplittableRandom(SEED + round);
        long start = bench.nowNs();
        long acknowledgedBefore = bench.workload().acknowledged();
        for (int i = 0; i < BOUNCES; i++) {
            bounce(bench, random);
            bench.await().pass(Math.max(0, (i + 1) * STEP_MS - (bench.nowNs() - start) / 1_000_000));
        }
        long acknowledged = bench.workload().acknowledged() - acknowledgedBefore;
        long due = (bench.nowNs() - start) / 1_000_000 * bench.settings().load().ratePerSecond() / 1_000;
        long percent = 100 * acknowledged / Math.max(1, due);
        report.figure("percent acknowledged during storm " + (round + 1), percent);
        long recovered = bench.awaitFullIsr();
        return new Round("storm", percent + " % acknowledged", bench.gapMsSince(start), recovered);
    }

    private static void bounce(Bench bench, SplittableRandom random) throws Exception {
        NodeProcess node =
                bench.cluster().node(1 + random.nextInt(bench.cluster().nodes().size()));
        if (random.nextBoolean()) {
            node.kill();
        } else {
            node.terminate();
        }
        node.start();
    }
}
