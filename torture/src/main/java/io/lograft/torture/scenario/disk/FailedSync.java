package io.lograft.torture.scenario.disk;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.FailingSyncs;
import io.lograft.torture.cluster.NodeFiles;
import io.lograft.torture.cluster.UnsupportedMachineException;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.FailStop;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.nio.file.Path;
import java.util.Optional;

/** The disk takes what a node writes, and fails when it is to be forced: once partitions, once the Raft log (row M24). */
public final class FailedSync implements RepeatedFault {

    private enum Kind {
        /** Of a node that leads partitions and is not the controller, their newest segments. */
        PARTITION_LOGS,
        /** Of the active controller. */
        RAFT_LOG
    }

    @Override
    public String name() {
        return "failed-sync";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M24");
    }

    @Override
    public String summary() {
        return "fsync fails (EIO) on the partition logs of a leader, on the Raft log of the controller: the node"
                + " exits with code 70, does not retry the sync, the others serve; needs strace";
    }

    /** Each kind five times. */
    @Override
    public int rounds() {
        return 10;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        String obstacle = FailingSyncs.obstacle();
        if (obstacle != null) {
            throw new UnsupportedMachineException("the scenario cannot be performed here: " + obstacle);
        }
        ClusterState state = bench.describe();
        Kind kind = Kind.values()[round % Kind.values().length];
        NodeProcess node =
                kind == Kind.RAFT_LOG ? bench.cluster().node(state.controller()) : Victim.LEADER.choose(bench, state);
        long began = bench.nowNs();
        FailingSyncs.Outcome outcome = fail(bench, report, kind, node, round);
        FailStop.inTime(report, outcome.endedAfterMs());
        outcome.failures().forEach((file, attempts) -> {
            if (attempts > 1) {
                report.violated("after a failure, the sync of " + file + " was tried " + attempts + " times");
            }
        });
        node.start();
        long recovered = bench.awaitBack(node);
        String detail = NodeDeath.detail(state, node) + ", ended " + outcome.endedAfterMs() + " ms after the first of "
                + outcome.failures().size() + " failed syncs";
        String label = kind == Kind.RAFT_LOG ? "raft log" : "partition logs";
        return new Round(label, detail, bench.gapMsSince(began), recovered);
    }

    private static FailingSyncs.Outcome fail(Bench bench, Report report, Kind kind, NodeProcess node, int round)
            throws Exception {
        NodeFiles files = new NodeFiles(node.dataDirectory(), Bench.TOPIC);
        Path trace = bench.directory().resolve("syncs-" + (round + 1) + ".trace");
        FailingSyncs syncs = FailingSyncs.of(
                node, kind == Kind.RAFT_LOG ? files.openRaftLog() : files.openSegments(), trace, bench.await());
        try {
            FailStop.awaitEnd(bench, report, node);
        } finally {
            syncs.release();
        }
        return syncs.outcome(bench.await());
    }
}
