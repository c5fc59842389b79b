package io.lograft.features.tiering.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.v1.RemotePartition;
import io.lograft.proto.v1.RemoteStorageStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TierProblemsTest {
    private static List<String> findings(RemotePartition.Builder partition) {
        return TierProblems.of(
                        1,
                        RemoteStorageStatus.newBuilder()
                                .setUploadIntervalMs(1_000)
                                .addPartitions(partition)
                                .build())
                .map(found -> found.kind() + " " + found.severity() + " " + found.blocksRestart())
                .toList();
    }

    @Test
    void aLateOrFailingUploadDegradesTheClusterButAllowsARestart() {
        assertEquals(List.of(), findings(RemotePartition.newBuilder().setLagMs(1_000)));
        assertEquals(
                List.of("tiered-storage DEGRADED false"),
                findings(RemotePartition.newBuilder().setLagMs(1_001)));
        assertEquals(
                List.of("tiered-storage DEGRADED false"),
                findings(RemotePartition.newBuilder().setProblem("denied")));
    }

    @Test
    void lostObjectsAreCriticalAndReportedOnce() {
        assertEquals(
                List.of("objects-lost CRITICAL true"),
                findings(RemotePartition.newBuilder().setLostObjects(1).setProblem("missing")));
    }
}
