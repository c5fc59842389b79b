package io.lograft.torture.scenario.disk;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.NodeFiles;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.FailStop;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Rounds;
import io.lograft.torture.scenario.harness.Stage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Something else fills the disk of a node's partitions, or the one of its Raft log, to the last byte (row M26). */
public final class FullDisk implements BenchScenario {
    private static final String LOGS = "logs";
    private static final String METADATA = "metadata";
    private static final long DISK_BYTES = 256L << 20;
    private static final long TROUBLE_MS = 5_000;

    /** {@code RestartSec} of the systemd unit that the distribution comes with. */
    private static final long RESTART_MS = 1_000;

    private enum Kind {
        /** Of the partitions, under the running node. */
        PARTITIONS(LOGS, false),
        /** The same, and the node is started anew while there is no room. */
        PARTITIONS_AT_START(LOGS, true),
        /** Of the Raft log, under the running node; what it has reserved lasts for a while. */
        RAFT_LOG(METADATA, false),
        /** The same, and the node cannot start until there is room. */
        RAFT_LOG_AT_START(METADATA, true);

        private final String disk;
        private final boolean restarted;

        Kind(String disk, boolean restarted) {
            this.disk = disk;
            this.restarted = restarted;
        }
    }

    @Override
    public String name() {
        return "full-disk";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M26");
    }

    @Override
    public String summary() {
        return "the disk of a node's partitions, or of its Raft log, is full to the last byte: reads continue,"
                + " nothing is damaged, full ISR after space is freed; needs root";
    }

    @Override
    public Map<String, String> options() {
        return Map.of("data.dirs", "data/" + LOGS, "metadata.dir", "data/" + METADATA, "disk.reserve.bytes", "16MiB");
    }

    @Override
    public Closeable ground(Stage stage) throws IOException {
        return LoopGround.make(stage, Bench.NODES, DISK_BYTES, List.of(LOGS, METADATA));
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        Rounds.all(bench, report, Kind.values(), (kind, round) -> {
            NodeProcess node = bench.cluster().nodes().get((round + kind.ordinal()) % Bench.NODES);
            String detail = fill(bench, report, kind, node);
            if (kind.disk.equals(LOGS)) {
                return new Rounds.Over(node, detail);
            }
            // A write that failed just before the space was freed still halts the node.
            bench.await().pass(RESTART_MS);
            if (!node.isAlive()) {
                node.start();
            }
            return new Rounds.Over(node, detail, RESTART_MS);
        });
    }

    private static String fill(Bench bench, Report report, Kind kind, NodeProcess node) throws Exception {
        Path disk = node.dataDirectory().resolve(kind.disk);
        NodeFiles files = new NodeFiles(disk, Bench.TOPIC);
        ClusterState before = bench.describe();
        files.fillDisk();
        if (kind.restarted) {
            bench.await().pass(TROUBLE_MS / 2);
            node.kill();
            files.fillDisk();
            node.start();
        }
        int ends = 0;
        for (long end = bench.nowMs() + TROUBLE_MS; bench.nowMs() < end; ) {
            bench.await().pass(RESTART_MS);
            if (!node.isAlive()) {
                ends++;
                node.start();
            }
        }
        if (ends > 0 && kind.disk.equals(LOGS)) {
            report.violated("node " + node.id() + " ended " + ends + " times because there was no room for records: "
                    + FailStop.lastLine(node));
        }
        long read = readOne(bench, before, node);
        files.freeDisk();
        return (ends == 0 ? "it stayed" : "it had ended " + ends + " times: " + FailStop.lastLine(node)) + "; " + read
                + " records read meanwhile";
    }

    /** What the node led is read from the beginning, wherever it is led now. */
    private static long readOne(Bench bench, ClusterState before, NodeProcess node) throws Exception {
        int partition = before.partitions(Bench.TOPIC).stream()
                .filter(each -> each.leader() == node.id())
                .mapToInt(ClusterState.Partition::partition)
                .findFirst()
                .orElse(0);
        return bench.readMeanwhile(partition);
    }
}
