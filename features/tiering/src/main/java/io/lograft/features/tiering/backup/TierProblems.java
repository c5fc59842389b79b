package io.lograft.features.tiering.backup;

import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.diagnostics.health.TierCheck;
import io.lograft.proto.v1.RemoteStorageStatus;
import java.util.stream.Stream;

/** The health findings of one broker's tiered storage. Pure. */
final class TierProblems {
    private TierProblems() {}

    static Stream<Finding> of(int broker, RemoteStorageStatus status) {
        Stream<Finding> losses = status.getPartitionsList().stream()
                .filter(partition -> partition.getLostObjects() > 0)
                .map(partition -> new Finding(
                        Severity.CRITICAL,
                        "objects-lost",
                        "partition " + partition.getTopic() + "-" + partition.getPartition() + ": "
                                + partition.getProblem(),
                        "see the runbook LograftObjectsLost"));
        RemoteStorageStatus rest = status.toBuilder()
                .clearPartitions()
                .addAllPartitions(status.getPartitionsList().stream()
                        .filter(partition -> partition.getLostObjects() == 0)
                        .toList())
                .build();
        return Stream.concat(
                losses,
                TierCheck.problem(rest)
                        .map(problem -> Finding.ofFeature(
                                Severity.DEGRADED,
                                "tiered-storage",
                                "broker " + broker + ": " + problem,
                                "disks fill up until uploads work again; see `lograft topic size`"))
                        .stream());
    }
}
