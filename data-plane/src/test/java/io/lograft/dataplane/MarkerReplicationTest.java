package io.lograft.dataplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.lograft.base.ErrorCode;
import org.junit.jupiter.api.Test;

final class MarkerReplicationTest {
    /** The coordinator does not repeat an acknowledged marker, so it must survive the loss of the leader. */
    @Test
    void aMarkerThatOnlyTheLeaderHasIsNotAcknowledged() {
        ScriptedCluster cluster = new ScriptedCluster();
        assertEquals(ErrorCode.NONE, cluster.produceInTransaction(7, 0));

        cluster.followers().forEach(SimBroker::kill);

        assertNotEquals(ErrorCode.NONE, cluster.commit(7, 0));
    }
}
