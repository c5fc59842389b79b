package io.lograft.torture.scenario.crash;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The controller dies, where controllers are nodes of their own (row M03 of the matrix). */
public final class KilledController implements RepeatedFault {
    private static final long TOPIC_GIVE_UP_MS = 60_000;
    private static final long WATCH_STEP_MS = 50;
    private static final String WITHOUT_IT = "made-without-the-controller-";

    @Override
    public String name() {
        return "killed-controller";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M03");
    }

    @Override
    public String summary() {
        return "kill -9 of the active one of three dedicated controllers, restart after 10 s (M03): writes"
                + " continue, a topic can be created, no broker is fenced";
    }

    @Override
    public int controllers() {
        return 3;
    }

    /** Six nodes that have just started share the processors with their compilers. */
    @Override
    public long warmUpMs() {
        return 60_000;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess controller = Victim.CONTROLLER.choose(bench, before);
        return new NodeDeath("controller killed", NodeDeath.LONG_MS).suffer(bench, before, controller, killedAt -> {
            String topic = WITHOUT_IT + round;
            bench.await().until("a topic made by the next controller", TOPIC_GIVE_UP_MS, () -> {
                bench.view().createTopic(bench.cluster().nodes().get(0), topic, 3, 2, Map.of());
                return null;
            });
            long createdMs = (bench.nowNs() - killedAt) / 1_000_000;
            report.figure("topic created in round " + (round + 1) + ", ms after the controller's death", createdMs);
            report.time("topic created after the controller's death, ms", createdMs);
            watchBrokers(bench, report, before, killedAt);
        });
    }

    /** A broker that was fenced, even if it is back already, has lost its leaderships: their epochs tell. */
    private static void watchBrokers(Bench bench, Report report, ClusterState before, long killedAt) throws Exception {
        Set<Integer> fenced = new TreeSet<>();
        while ((bench.nowNs() - killedAt) / 1_000_000 < NodeDeath.LONG_MS) {
            Set<Integer> missing = new TreeSet<>(before.liveBrokers());
            missing.removeAll(bench.describe().liveBrokers());
            fenced.addAll(missing);
            bench.await().pass(WATCH_STEP_MS);
        }
        report.atMost("brokers fenced because the controller died", fenced.size(), 0);
        long changes = bench.describe().leaderEpochs(Bench.TOPIC) - before.leaderEpochs(Bench.TOPIC);
        report.atMost("changes of a leader because the controller died", changes, 0);
    }
}
