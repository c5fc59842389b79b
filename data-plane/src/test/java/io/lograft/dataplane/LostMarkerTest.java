package io.lograft.dataplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.base.ErrorCode;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import org.junit.jupiter.api.Test;

final class LostMarkerTest {
    @Test
    void aCommitDoesNotIncludeTheRecordsOfAnOlderEpoch() {
        ScriptedCluster cluster = new ScriptedCluster();
        assertEquals(ErrorCode.NONE, cluster.produceInTransaction(7, 0));

        assertEquals(ErrorCode.NONE, cluster.commit(7, 1));

        var log = cluster.replica(cluster.leader()).log();
        assertEquals(0, log.producers().openTransactions());
        assertFalse(TransactionMarker.isCommit(
                RecordBatch.of(((SimBroker.Readable) log).batches().get(1))));
    }
}
