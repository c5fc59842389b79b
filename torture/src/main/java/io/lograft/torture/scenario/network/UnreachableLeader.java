package io.lograft.torture.scenario.network;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.load.ImpatientProducer;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.Optional;

/**
 * Clients do not reach a leader that is sound for all other nodes, so that nobody takes its place (row M14 of the matrix). They can
 * do nothing but say so in time, and store nothing twice when they reach it again.
 */
public final class UnreachableLeader implements NetworkFault {
    private static final long CUT_MS = 10_000;
    private static final long DELIVERY_TIMEOUT_MS = 3_000;
    private static final long SEND_EVERY_MS = 100;

    @Override
    public String name() {
        return "unreachable-leader";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M14");
    }

    @Override
    public String summary() {
        return "clients are partitioned from one leader only for 10 s (M14): sends fail after delivery.timeout.ms"
                + " (3 s), nothing is stored twice, other partitions continue; needs root";
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess leader = Victim.LEADER.choose(bench, before);
        long begun = bench.nowNs();
        try (ImpatientProducer impatient = bench.impatient(DELIVERY_TIMEOUT_MS)) {
            sendToAll(impatient, before, leader);
            Round result = NetworkFault.during(bench, "clients cut off", NodeDeath.detail(before, leader), network -> {
                long cutAt = bench.nowNs();
                network.cut(Traffic.between(network.harness(), leader.host()));
                while ((bench.nowNs() - cutAt) / 1_000_000 < CUT_MS) {
                    sendToAll(impatient, before, leader);
                    bench.await().pass(SEND_EVERY_MS);
                }
            });
            long waitedMs = impatient.longestWaitNs() / 1_000_000;
            report.time("time until a send to an unreachable leader fails, ms", waitedMs);
            if (waitedMs > CUT_MS * 9 / 10) {
                report.violated(
                        "hang: a send waited throughout the partition, although delivery.timeout.ms had passed");
            }
            long elsewhere = bench.gapMsSince(begun, before.notLedBy(leader.id(), Bench.TOPIC));
            report.time("gap of partitions that are led elsewhere, ms", elsewhere);
            return result;
        }
    }

    private static void sendToAll(ImpatientProducer impatient, ClusterState state, NodeProcess leader) {
        state.partitions(Bench.TOPIC).stream()
                .filter(partition -> partition.leader() == leader.id())
                .forEach(partition -> impatient.send(partition.partition()));
    }
}
