package io.lograft.dataplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.Acks;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replicated partition on disks that are below their reserve. */
final class FullClusterTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOpenTransactionEndsWhileProducersAreRefused(boolean leaderIsFull) {
        assertEquals(ErrorCode.NONE, cluster.produceInTransaction(7, 0));
        cluster.followers().forEach(cluster::fillToReserve);
        if (leaderIsFull) {
            cluster.fillToReserve(cluster.leader());
        }
        cluster.produceUntilDisksAreChecked();

        assertEquals(ErrorCode.NONE, cluster.commit(7, 0));

        var partition = cluster.replica(cluster.leader());
        assertEquals(partition.log().endOffset(), partition.log().lastStableOffset(partition.highWatermark()));
        assertEquals(ErrorCode.DISK_FULL, cluster.produce(Acks.ALL, 1));
        assertEquals(ErrorCode.DISK_FULL, cluster.produce(Acks.LEADER, 1));

        cluster.brokers().forEach(broker -> broker.setDiskFull(false));
        cluster.runFor(3_000);
        assertEquals(ErrorCode.NONE, cluster.produce(Acks.ALL, 1));
        assertEquals(3, cluster.isr().size());
    }

    @Test
    void aFullFollowerThatIsNotNeededLeavesTheIsrAndStillDeletesRecords() {
        SimBroker full = cluster.followers().get(0);
        assertEquals(ErrorCode.NONE, cluster.produce(Acks.ALL, 3_000));
        cluster.fillToReserve(full);
        cluster.produceUntilDisksAreChecked();
        long end = cluster.replica(full).log().endOffset();

        assertEquals(ErrorCode.NONE, cluster.produce(Acks.ALL, 1));
        assertEquals(2, cluster.isr().size());
        assertEquals(end, cluster.replica(full).log().endOffset());

        assertEquals(ErrorCode.NONE, cluster.deleteRecords(-1));
        cluster.runFor(60_000);
        assertTrue(cluster.replica(full).log().size().bytes() < 100, "only an empty segment is left");
    }

    @Test
    void aReplicaMovesAwayFromAFullLeader() {
        SimBroker full = cluster.leader();
        List<Integer> others = cluster.followers().stream().map(SimBroker::id).toList();
        cluster.fillToReserve(full);
        cluster.produceUntilDisksAreChecked();

        cluster.reassign(others);
        cluster.runFor(5_000);

        assertEquals(
                List.of(),
                full.node().disk().files().keySet().stream()
                        .filter(file -> file.toString().endsWith(".log"))
                        .toList());
        assertEquals(ErrorCode.NONE, cluster.produce(Acks.ALL, 1));
    }
}
