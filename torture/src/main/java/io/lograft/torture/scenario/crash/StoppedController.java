package io.lograft.torture.scenario.crash;

import io.lograft.testkit.Await;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.MetadataRules;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The controller stands still until another one is in office, and then goes on as if nothing had happened (row M08 of the matrix). */
public final class StoppedController implements RepeatedFault {
    /** Longer than the 60 s after which Ratis gives its server up for good. */
    private static final long STOPPED_MS = 70_000;

    private static final long WATCH_MS = 5_000;
    private static final long WATCH_STEP_MS = 100;
    private static final String WHILE_STOPPED = "made-while-the-controller-was-stopped-";

    @Override
    public String name() {
        return "stopped-controller";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M08");
    }

    @Override
    public String summary() {
        return "SIGSTOP of the controller for 70 s, then SIGCONT (M08): another takes over, the old one changes"
                + " nothing with its old epoch, and rejoins or exits";
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess old = bench.cluster().node(before.controller());
        long stoppedAt = bench.nowNs();
        old.stop();
        long tookOverMs = bench.await().until("another controller", Await.HANG_MS, () -> {
            ClusterState state = bench.describe();
            return state.controller() != old.id() && state.controllerEpoch() > before.controllerEpoch()
                    ? null
                    : "controller " + state.controller() + ", epoch " + state.controllerEpoch();
        });
        String topic = WHILE_STOPPED + round;
        bench.await().until("a topic made by the new controller", Await.HANG_MS, () -> {
            bench.view().createTopic(running(bench, old), topic, 3, 2, Map.of());
            return null;
        });
        bench.await().pass(STOPPED_MS - (bench.nowNs() - stoppedAt) / 1_000_000);
        ClusterState atResume = bench.describe();
        old.resume();
        long backMs = watch(bench, report, old, atResume);
        report.time("back after SIGCONT, ms", backMs);
        if (!old.isAlive()) {
            report.count("ended itself after SIGCONT");
            old.start();
            bench.awaitBack(old);
        }
        bench.awaitFullIsr();
        ClusterState agreed = bench.describe();
        compareWith(atResume, agreed, topic, report);
        return new Round(
                "stopped controller",
                "node " + old.id() + " stopped, node " + agreed.controller() + " took over after " + tookOverMs + " ms",
                bench.gapMsSince(stoppedAt),
                backMs);
    }

    private static NodeProcess running(Bench bench, NodeProcess stopped) {
        return bench.cluster().nodes().stream()
                .filter(node -> node != stopped)
                .findFirst()
                .orElseThrow();
    }

    /**
     * While the old controller wakes up, nothing that the others know may go back.
     *
     * @return after how many ms it had ended, or described the same cluster as the others, as one of its live brokers
     */
    private static long watch(Bench bench, Report report, NodeProcess old, ClusterState atResume) throws IOException {
        Map<Integer, ClusterState> latest = new TreeMap<>();
        long resumedAt = bench.nowNs();
        long backMs = -1;
        for (long ms = 0; ms < WATCH_MS || backMs < 0 && ms < Await.HANG_MS; ) {
            for (NodeProcess node : bench.cluster().nodes()) {
                if (node != old) {
                    ClusterState now = bench.view().describe(node);
                    ClusterState before = latest.getOrDefault(node.id(), atResume);
                    MetadataRules.checkLater("node " + node.id(), before, now, report);
                    latest.put(node.id(), now);
                }
            }
            ms = (bench.nowNs() - resumedAt) / 1_000_000;
            if (backMs < 0 && isBack(bench, old, latest.values())) {
                backMs = ms;
            }
            bench.await().pass(WATCH_STEP_MS);
        }
        if (backMs < 0) {
            report.violated("hang: the old controller neither rejoined nor exited");
            return Await.HANG_MS;
        }
        return backMs;
    }

    private static boolean isBack(Bench bench, NodeProcess old, Collection<ClusterState> others) {
        if (!old.isAlive()) {
            return true;
        }
        try {
            ClusterState own = bench.view().describe(old);
            return own.liveBrokers().contains(old.id()) && others.stream().allMatch(own::agreesWith);
        } catch (IOException notYet) {
            return false;
        }
    }

    private static void compareWith(ClusterState atResume, ClusterState agreed, String topic, Report report) {
        MetadataRules.checkLater("in the end", atResume, agreed, report);
        if (agreed.partitions(topic).size() != 3) {
            report.violated("topic " + topic + ", made while the old controller was stopped, is gone");
        }
    }
}
