package io.lograft.torture.scenario.harness;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Changes a cluster under load by the commands that the documents name, and measures each. Used by one thread. */
public final class Operator {
    private static final long REST_LIMIT_MS = 120_000;
    private static final long CALM_MS = 2_000;

    private final Bench bench;
    private final Report report;

    public Operator(Bench bench, Report report) {
        this.bench = bench;
        this.report = report;
    }

    /** Runs a command; what it printed. Its round lasts until every partition is where it belongs, and in sync. */
    public String run(String... command) throws Exception {
        long from = bench.nowNs();
        String printed = command(command);
        long tookMs = (bench.nowNs() - from) / 1_000_000;
        bench.awaitRest(REST_LIMIT_MS);
        measured("lograft " + command[0] + " " + command[1], String.join(" ", command), from, tookMs);
        return printed;
    }

    /** Runs a command that is not measured; what it printed. */
    public String command(String... command) throws IOException {
        return bench.cluster().commandLine().run(List.of(command));
    }

    /** Notes a round that began then, and lets the load go on for a while. */
    public void measured(String kind, String detail, long fromNs, long tookMs) {
        Round round = new Round(kind, detail, bench.gapMsSince(fromNs), tookMs);
        report.add(round);
        bench.progress(detail + ": gap " + round.gapMs() + " ms, " + tookMs + " ms");
        bench.await().pass(CALM_MS);
    }

    /** One more broker, which is no voter; its id is the next one. */
    public NodeProcess addBroker() throws Exception {
        NodeProcess added = bench.cluster().add();
        added.start();
        // Not for full ISR: the new broker may be there to take the place of a dead one.
        bench.cluster().awaitReady();
        bench.progress("broker " + added.id() + " is in service");
        return added;
    }

    /** A plan for {@code topic reassign}: where each partition of the topic shall be, by number. */
    public String plan(List<List<Integer>> replicas) throws IOException {
        StringBuilder partitions = new StringBuilder();
        for (int index = 0; index < replicas.size(); index++) {
            if (!replicas.get(index).isEmpty()) {
                String ids = replicas.get(index).stream().map(String::valueOf).collect(Collectors.joining(","));
                partitions
                        .append(partitions.isEmpty() ? "" : ",")
                        .append("{\"topic\":\"" + Bench.TOPIC + "\",\"partition\":" + index + ",\"replicas\":[" + ids
                                + "]}");
            }
        }
        Path file = bench.directory().resolve("plan.json");
        Files.writeString(file, "{\"version\":1,\"partitions\":[" + partitions + "]}");
        return file.toString();
    }

    /** How many partitions of the topic have a copy there. */
    public long replicasOn(int broker) throws IOException {
        return bench.describe().partitions(Bench.TOPIC).stream()
                .map(ClusterState.Partition::replicas)
                .filter(replicas -> replicas.contains(broker))
                .count();
    }

    public void require(boolean holds, String what) {
        if (!holds) {
            report.violated(what);
        }
    }

    /** No send may have failed. */
    public void requireUnnoticed() {
        report.atMost("sends that failed", bench.workload().failed(), 0);
    }
}
