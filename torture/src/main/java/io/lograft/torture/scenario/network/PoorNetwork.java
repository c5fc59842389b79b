package io.lograft.torture.scenario.network;

import io.lograft.testkit.cluster.Host;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.network.Network;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The network between the nodes loses packets, is slow, or narrow (row M17 of the matrix). */
public final class PoorNetwork implements NetworkFault {
    private static final long POOR_MS = 15_000;
    private static final int LOSS_PERCENT = 5;
    private static final int DELAY_MS = 50;
    private static final int JITTER_MS = 30;
    private static final int KILOBITS_PER_SECOND = 256;
    private static final long BACKLOG_GIVE_UP_MS = 60_000;

    private enum Kind {
        /** One packet of twenty gets lost, between the nodes and on the way to the clients. */
        LOSS,
        /** What nodes say to each other takes 20 to 80 ms, and overtakes what they say on other connections. */
        DELAY,
        /** One node has 256 kbit/s. That is less than the load: its replicas have to leave the ISR. */
        NARROW
    }

    @Override
    public String name() {
        return "poor-network";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M17");
    }

    @Override
    public String summary() {
        return "5 % of all packets get lost; then nodes hear each other after 50 ± 30 ms, out of order between"
                + " connections; then one node has 256 kbit/s (M17): in the first two every ISR stays as it is;"
                + " needs root";
    }

    @Override
    public int rounds() {
        return 5 * Kind.values().length;
    }

    /** Every connection between nodes can be delayed from its beginning. */
    @Override
    public void prepare(Bench bench) throws Exception {
        for (NodeProcess node : bench.cluster().processes()) {
            bench.network().relayTo(node.addresses().node());
            bench.network().relayTo(node.addresses().raft());
        }
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        Kind kind = Kind.values()[round % Kind.values().length];
        String label = kind.name().toLowerCase(Locale.ROOT);
        ClusterState before = bench.describe();
        NodeProcess node = Victim.LEADER.choose(bench, before);
        String detail = kind == Kind.NARROW ? NodeDeath.detail(before, node) : "all nodes";
        long faultAt = bench.nowNs();
        Round healed = NetworkFault.during(bench, label, detail, network -> {
            long begun = bench.nowNs();
            spoil(bench, network, kind, node);
            bench.await().pass(POOR_MS);
            long latencyMs = bench.workload().latencyPercentileNanos(99, begun) / 1_000_000;
            report.figure("latency p99 in round " + (round + 1) + " (" + label + "), ms", latencyMs);
            if (kind != Kind.NARROW) {
                report.time("latency p99 (" + label + "), ms", latencyMs);
                long changes = partitionEpochs(bench.describe()) - partitionEpochs(before);
                report.atMost("changes of a leader or an ISR (" + label + ")", changes, 0);
            }
        });
        // A stall can outlast the fault by seconds. It counts in this round's gap, not in the next round's latency.
        bench.workload().awaitNoBacklog(bench.await(), BACKLOG_GIVE_UP_MS);
        return new Round(label, detail, bench.gapMsSince(faultAt), healed.recoveredMs());
    }

    private static void spoil(Bench bench, Network network, Kind kind, NodeProcess node) throws Exception {
        switch (kind) {
            case LOSS -> {
                List<Host> all = new ArrayList<>(List.of(network.harness()));
                bench.cluster().processes().stream().map(NodeProcess::host).forEach(all::add);
                network.lose(LOSS_PERCENT, Traffic.among(all));
            }
            case DELAY -> network.delay(DELAY_MS, JITTER_MS);
            case NARROW -> network.slowDown(node.host(), KILOBITS_PER_SECOND);
        }
    }

    /** Grows by one with each change of a partition. */
    private static long partitionEpochs(ClusterState state) {
        return state.partitions(Bench.TOPIC).stream()
                .mapToLong(ClusterState.Partition::partitionEpoch)
                .sum();
    }
}
