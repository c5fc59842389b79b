package io.lograft.torture.scenario.harness;

import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.Readers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds a checked reader of all partitions in each rack that has none, so that every fault hits a follower that serves one. Leaders
 * alone would send only a third of these bytes within the rack, so the nodes' metrics show whether followers serve.
 */
@NullMarked
final class RackReaders implements AutoCloseable {
    private static final String METRIC = "lograft_rack_sent_bytes_total";
    private static final int OWN_RACK_PERCENT = 99;
    private static final long WINDOW_MS = 3_000;
    private static final long MEASURED_MS = 15_000;
    private static final long SETTLE_LIMIT_MS = 60_000;

    private final Bench bench;
    private final List<ClusterClient> clients = new ArrayList<>();
    private final List<Readers> readers = new ArrayList<>();

    /** Bytes sent to consumers that name a rack. */
    private record Sent(long ownRack, long all) {}

    private RackReaders(Bench bench) {
        this.bench = bench;
    }

    /** Runs the scenario, and checks before and after it that consumers read from their own racks. */
    static void around(BenchScenario scenario, Bench bench, Report report) throws Exception {
        try (RackReaders racks = new RackReaders(bench)) {
            racks.start();
            racks.awaitOwnRacks(report, "before the faults");
            scenario.run(bench, report);
            racks.awaitOwnRacks(report, "after the faults");
        }
    }

    private void start() {
        for (NodeProcess node : bench.cluster().nodes()) {
            String rack = bench.cluster().rack(node.id());
            if (!rack.equals(bench.cluster().load().rack())) {
                ClusterClient client = bench.newClient(rack);
                clients.add(client);
                Readers added = bench.newReaders(client);
                readers.add(added);
                added.startAs(node.id());
            }
        }
    }

    private void awaitOwnRacks(Report report, String when) throws NotInTimeException, IOException {
        bench.await()
                .until("followers serve their racks " + when, SETTLE_LIMIT_MS, () -> shortfall(sentWithin(WINDOW_MS)));
        List<Sent> sent = sentWithin(MEASURED_MS);
        report.figure("bytes read " + when, sent.stream().mapToLong(Sent::all).sum());
        report.figure(
                "bytes read from the own rack " + when,
                sent.stream().mapToLong(Sent::ownRack).sum());
        report.atMost("less than 99% from the own rack " + when, shortfall(sent) == null ? 0 : 1, 0);
    }

    private static @Nullable String shortfall(List<Sent> byNode) {
        long ownRack = byNode.stream().mapToLong(Sent::ownRack).sum();
        long all = byNode.stream().mapToLong(Sent::all).sum();
        return byNode.stream().allMatch(sent -> sent.ownRack() > 0) && 100 * ownRack >= OWN_RACK_PERCENT * all
                ? null
                : "the nodes sent " + byNode;
    }

    private List<Sent> sentWithin(long ms) throws IOException {
        List<Sent> before = sent();
        bench.await().pass(ms);
        List<Sent> after = sent();
        return IntStream.range(0, after.size())
                .mapToObj(i -> new Sent(
                        after.get(i).ownRack() - before.get(i).ownRack(),
                        after.get(i).all() - before.get(i).all()))
                .toList();
    }

    private List<Sent> sent() throws IOException {
        List<Sent> byNode = new ArrayList<>();
        for (NodeProcess node : bench.cluster().nodes()) {
            Map<String, Double> series = node.series(METRIC);
            byNode.add(new Sent(
                    sum(series, "client_rack=\"" + bench.cluster().rack(node.id()) + "\""),
                    sum(series, "client_rack=") - sum(series, "client_rack=\"(none)\"")));
        }
        return byNode;
    }

    private static long sum(Map<String, Double> series, String label) {
        return series.entrySet().stream()
                .filter(entry -> entry.getKey().contains(label))
                .mapToLong(entry -> Math.round(entry.getValue()))
                .sum();
    }

    @Override
    public void close() {
        readers.forEach(Readers::close);
        clients.forEach(ClusterClient::close);
    }
}
