package io.lograft.torture.scenario.disk;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.LoopDisk;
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
import java.util.Map;
import java.util.Optional;

/** The only disk of a node fails under it: every call, every write, or the directory that it keeps its logs in (row M25). */
public final class DiskTrouble implements BenchScenario {
    private static final long DISK_BYTES = 768L << 20;

    private enum Kind {
        /** Every call fails (EIO). */
        UNPLUGGED,
        /** Every write fails (EROFS). */
        READ_ONLY,
        /** The directory of the logs is no longer where it was; files that are open go on working. */
        DIRECTORY_GONE
    }

    @Override
    public String name() {
        return "disk-trouble";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M25");
    }

    @Override
    public String summary() {
        return "the disk under a running node is unplugged, read-only, or its logs' directory gone: it exits with"
                + " code 70, the others serve; needs root";
    }

    @Override
    public Closeable ground(Stage stage) throws IOException {
        return LoopGround.make(stage, DISK_BYTES);
    }

    /** A directory that is gone is noticed when the next segment is made. */
    @Override
    public Map<String, String> topicConfigs() {
        return Map.of("segment.ms", "2000");
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        Rounds.all(bench, report, Kind.values(), (kind, round) -> {
            NodeProcess node = bench.cluster().nodes().get((round + kind.ordinal()) % Bench.NODES);
            return new Rounds.Over(node, trouble(bench, report, kind, node));
        });
    }

    private static String trouble(Bench bench, Report report, Kind kind, NodeProcess node) throws Exception {
        LoopDisk disk = new LoopDisk(node.dataDirectory());
        String words = "";
        switch (kind) {
            case UNPLUGGED -> {
                long at = bench.nowNs();
                disk.cutPower();
                words = FailStop.await(bench, report, node, at);
                disk.restorePower();
            }
            case READ_ONLY -> {
                long at = bench.nowNs();
                disk.makeReadOnly();
                words = FailStop.await(bench, report, node, at);
                disk.restorePower();
            }
            case DIRECTORY_GONE -> {
                NodeFiles files = new NodeFiles(node.dataDirectory(), Bench.TOPIC);
                files.moveLogsAway();
                FailStop.awaitEnd(bench, report, node);
                words = FailStop.lastLine(node);
                files.moveLogsBack();
            }
        }
        node.start();
        return words;
    }
}
