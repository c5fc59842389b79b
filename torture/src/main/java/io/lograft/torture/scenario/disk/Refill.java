package io.lograft.torture.scenario.disk;

import io.lograft.base.TopicPartition;
import io.lograft.client.LograftClient;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.NodeFiles;
import io.lograft.torture.replica.ReplicaEnd;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A node that gets its replicas back after its disk was emptied. Wherever it joins the in-sync replicas, its files must hold at least
 * what had been committed before. Used by one thread.
 */
final class Refill {
    private static final String LOGS = "data";
    private static final long GIVE_UP_MS = 120_000;

    private final Bench bench;
    private final Report report;
    private final NodeProcess node;

    /** Runs all the time, so that what it says of the metadata never goes back. */
    private final NodeProcess witness;

    private final Map<TopicPartition, Long> committed;
    private final Set<Integer> out = new TreeSet<>();
    private final Set<Integer> joined = new TreeSet<>();

    private Refill(Bench bench, Report report, NodeProcess node, Map<TopicPartition, Long> committed) {
        this.bench = bench;
        this.report = report;
        this.node = node;
        this.witness = bench.cluster().nodes().stream()
                .filter(each -> each != node)
                .findFirst()
                .orElseThrow();
        this.committed = committed;
    }

    /** Empties the disk of a node and starts it again. */
    static Refill begin(Bench bench, Report report, NodeProcess node, LograftClient client) throws Exception {
        Set<TopicPartition> partitions = IntStream.range(
                        0, bench.settings().load().partitions())
                .mapToObj(partition -> new TopicPartition(Bench.TOPIC, partition))
                .collect(Collectors.toSet());
        Map<TopicPartition, Long> committed =
                client.admin().endOffsets(partitions).get();
        node.kill();
        new NodeFiles(node.dataDirectory().resolve(LOGS), Bench.TOPIC).removeAll();
        node.start();
        return new Refill(bench, report, node, committed);
    }

    /** Waits until some partition has it in sync again. */
    void awaitFirst() throws NotInTimeException {
        bench.await().until("node " + node.id() + " joins", GIVE_UP_MS, () -> {
            look();
            return joined.isEmpty() ? "it is in no ISR" : null;
        });
    }

    /** Waits until all partitions have; how many ms that took. */
    long awaitAll() throws NotInTimeException {
        long ms = bench.await().until("node " + node.id() + " is refilled", GIVE_UP_MS, () -> {
            String obstacle = node.obstacle();
            ClusterState state = look();
            return obstacle != null ? obstacle : state.missingFromFullIsr(Bench.TOPIC);
        });
        return ms + bench.awaitFullIsr();
    }

    /** Where it was still in sync as what it had been before, it has to leave first. */
    private ClusterState look() throws IOException {
        ClusterState state = bench.view().describe(witness);
        for (ClusterState.Partition partition : state.partitions(Bench.TOPIC)) {
            int number = partition.partition();
            if (!partition.isr().contains(node.id())) {
                out.add(number);
            } else if (out.contains(number)) {
                check(number);
                out.remove(number);
                joined.add(number);
            }
        }
        return state;
    }

    private void check(int partition) throws IOException {
        long end = ReplicaEnd.of(node.dataDirectory(), Bench.TOPIC, partition);
        long needed = committed.get(new TopicPartition(Bench.TOPIC, partition));
        if (end < needed) {
            report.violated(
                    "node " + node.id() + " is in sync in partition " + partition + " with records up to offset " + end
                            + ", but " + needed + " had been committed before it was emptied");
        }
        report.count("emptied replicas that were looked at as they joined");
    }
}
