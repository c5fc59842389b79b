package io.lograft.dataplane;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.transaction.ScriptedCoordinator;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A marker that is not delivered before the leader changes leaves the same log as one that an unclean election drops. */
final class LostMarkerTest {
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final ScriptedCoordinator coordinator = new ScriptedCoordinator(ScriptedCluster.ID);
    private int sequence;

    @Test
    void aCommitDoesNotIncludeTheRecordsOfAnOlderEpoch() {
        assertEquals(ErrorCode.NONE, cluster.produceInTransaction(7, 0));

        assertEquals(ErrorCode.NONE, cluster.commit(7, 1));

        assertEquals("record abort", log());
    }

    /** A deposed leader lacks the marker too, so a refusal would abort a transaction that only needs a retry at the new leader. */
    @Test
    void theFirstBatchOfANewerEpochAbortsTheRecordsOfAnOlderOne() {
        assertEquals(ErrorCode.NONE, cluster.produceInTransaction(7, 0));
        assertEquals(ErrorCode.NONE, cluster.produceInTransaction(7, 1));
        assertEquals(ErrorCode.NONE, cluster.commit(7, 1));

        assertEquals("record abort record commit", log());
    }

    @ParameterizedTest
    @CsvSource({"false, record abort record record commit", "true, record commit record record abort"})
    void theNextBatchOfTheSameEpochEndsTheEarlierTransaction(boolean committed, String expected) {
        loseMarker(committed);

        coordinator.begin();
        produce();
        produce();
        end(!committed);

        assertEquals(expected, log());
    }

    @ParameterizedTest
    @CsvSource({"false, record abort", "true, record commit"})
    void theMarkerOfATransactionWithoutRecordsDoesNotChangeTheEarlierOutcome(boolean committed, String expected) {
        loseMarker(committed);

        coordinator.begin();
        end(!committed);

        assertEquals(expected, log());
    }

    @Test
    void theNextTransactionMayHaveLostItsRecordsWithTheMarker() {
        coordinator.begin();
        produce();
        int leaderEpoch = cluster.replica(cluster.leader()).leaderEpoch();
        coordinator.end(false);
        coordinator.begin();
        coordinator.verifyAt(leaderEpoch, 2);
        cluster.moveLeader();

        end(true);

        assertEquals("record abort", log());
    }

    @Test
    void recordsThatMayBeThoseOfAnAbortedTransactionAreNotCommitted() {
        loseMarker(false);
        coordinator.begin();
        coordinator.end(true);

        coordinator.begin();
        produce();
        end(true);

        assertEquals("record abort record commit", log());
    }

    @Test
    void anAbortThatTheLogHasDoesNotHideALostCommit() {
        coordinator.begin();
        produce();
        end(false);
        loseMarker(true);

        coordinator.begin();
        end(false);

        assertEquals("record abort record commit", log());
    }

    @Test
    void aTransactionContinuesAcrossLeadersAlsoIfItsFirstAttemptWasTruncated() {
        coordinator.begin();
        produce();
        end(false);
        coordinator.begin();
        coordinator.end(false);

        coordinator.begin();
        coordinator.verifyAt(cluster.replica(cluster.leader()).leaderEpoch(), 50);
        for (int leaders = 0; leaders < 2; leaders++) {
            cluster.moveLeader();
            produce();
        }
        cluster.moveLeader();
        end(true);

        assertEquals("record abort record record commit", log());
    }

    @Test
    void aTransactionContinuesAcrossAnUpgrade() {
        coordinator.reportStarts(false);
        coordinator.begin();
        produce();
        end(false);
        coordinator.begin();
        produce();

        coordinator.reportStarts(true);
        cluster.moveLeader();
        produce();
        end(true);

        assertEquals("record abort record record commit", log());
    }

    private void loseMarker(boolean commit) {
        coordinator.begin();
        produce();
        coordinator.end(commit);
        cluster.moveLeader();
    }

    private void produce() {
        assertEquals(ErrorCode.NONE, cluster.produceInTransaction(coordinator, sequence++));
    }

    private void end(boolean commit) {
        assertEquals(ErrorCode.NONE, cluster.writeMarker(coordinator.end(commit)));
    }

    private String log() {
        return ((SimBroker.Readable) cluster.replica(cluster.leader()).log())
                .batches().stream()
                        .map(RecordBatch::of)
                        .map(batch ->
                                !batch.isControl() ? "record" : TransactionMarker.isCommit(batch) ? "commit" : "abort")
                        .collect(Collectors.joining(" "));
    }
}
