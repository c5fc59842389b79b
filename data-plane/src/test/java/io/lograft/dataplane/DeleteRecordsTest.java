package io.lograft.dataplane;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.Acks;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DeleteRecordsTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @BeforeEach
    void writeThreeRecords() {
        for (int i = 0; i < 3; i++) {
            assertEquals(ErrorCode.NONE, cluster.produce(Acks.ALL, 1));
        }
    }

    @Test
    void anAcknowledgedDeletionSurvivesAPowerCutOfAllReplicas() {
        assertEquals(ErrorCode.NONE, cluster.deleteRecords(2));

        cluster.cutPower();
        for (SimBroker broker : cluster.brokers()) {
            broker.restart();
            assertEquals(2, cluster.replica(broker).log().logStartOffset());
        }
    }

    @Test
    void aDeletionWaitsUntilASilentFollowerHasLeftTheIsr() {
        cluster.followers().get(0).kill();

        assertEquals(ErrorCode.NONE, cluster.deleteRecords(2));

        assertEquals(2, cluster.isr().size());
    }

    @Test
    void aDeletionIsNotAcknowledgedBelowTheMinimumOfInSyncReplicas() {
        cluster.followers().forEach(SimBroker::kill);

        assertEquals(ErrorCode.UNKNOWN_OUTCOME, cluster.deleteRecords(2));
    }
}
