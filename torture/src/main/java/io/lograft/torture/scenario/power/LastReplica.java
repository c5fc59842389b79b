package io.lograft.torture.scenario.power;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.LoopDisk;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Stage;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The in-sync replicas shrink to one, that one loses its power, and the others come back before it (row M21). What was
 * acknowledged, they have: with fewer than {@code min.insync.replicas} nothing may be.
 */
public final class LastReplica implements RepeatedFault {
    private static final long NOTICED_MS = 3_000;
    private static final long DISK_BYTES = 768L << 20;
    private static final long GIVE_UP_MS = 60_000;
    private static final long WATCHED_MS = 2_000;
    private static final long IN_FLIGHT_MS = 500;

    @Override
    public String name() {
        return "last-replica";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M21");
    }

    @Override
    public String summary() {
        return "two of three replicas are paused, the power of the last is cut, the two resume first: nothing is"
                + " acknowledged by one alone, one of the two leads, nothing is lost; needs root";
    }

    @Override
    public Closeable ground(Stage stage) throws IOException {
        return LoopGround.make(stage, DISK_BYTES);
    }

    /** Two of three replicas stand still, and a majority of voters must be there all the time. */
    @Override
    public int controllers() {
        return 3;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        long began = bench.nowNs();
        List<NodeProcess> others = new ArrayList<>(bench.cluster().nodes());
        NodeProcess last = others.remove(round % Bench.NODES);
        long electedMs = leaveOne(bench, report, last, others);
        new LoopDisk(last.dataDirectory()).restorePower();
        last.start();
        long recovered = bench.awaitBack(last);
        String detail = "node " + last.id() + ", the others led " + electedMs + " ms after they were back";
        return new Round("last replica cut", detail, bench.gapMsSince(began), recovered);
    }

    private static long leaveOne(Bench bench, Report report, NodeProcess last, List<NodeProcess> others)
            throws Exception {
        for (NodeProcess other : others) {
            other.stop();
        }
        awaitAll(
                bench,
                "node " + last.id() + " is the last in sync",
                partition -> partition.leader() == last.id() && partition.isr().equals(Set.of(last.id())));
        bench.await().pass(IN_FLIGHT_MS);
        long acknowledged = bench.workload().acknowledged();
        bench.await().pass(WATCHED_MS);
        long alone = bench.workload().acknowledged() - acknowledged;
        if (alone > 0) {
            report.violated("node " + last.id() + " acknowledged " + alone + " records as the only replica in sync");
        }
        PowerCut.cutPower(List.of(last));
        // No broker is left that could tell when the controller has noticed.
        bench.await().pass(NOTICED_MS);
        for (NodeProcess other : others) {
            other.resume();
        }
        long electedMs = awaitAll(bench, "somebody leads again", partition -> partition.leader() >= 0);
        report.time("election of an eligible replica, ms", electedMs);
        return electedMs;
    }

    private interface Condition {
        boolean holds(ClusterState.Partition partition);
    }

    private static long awaitAll(Bench bench, String what, Condition condition) throws Exception {
        return bench.await()
                .until(
                        what,
                        GIVE_UP_MS,
                        () -> bench.describe().partitions(Bench.TOPIC).stream()
                                .filter(partition -> !condition.holds(partition))
                                .findFirst()
                                .map(ClusterState.Partition::toString)
                                .orElse(null));
    }
}
