package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.producer.ProducerBudget;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a log answers to producers whose state it has lost, and how much state it keeps. */
class ProducerStateTest {
    @Test
    void aBatchCannotOvertakeARefusedOneOfAnUnknownProducer() {
        LogFixture.OpenLog log = LogFixture.started(1).writable();
        log.reset(100);

        assertEquals(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                log.append(0, Batches.from(5, 0, 1, "second")).error());
        log.appended(0, Batches.from(5, 0, 0, "first"));
        log.appended(0, Batches.from(5, 0, 1, "second"));
        assertEquals(List.of("first", "second"), log.values());
    }

    @Test
    void aSequenceThatAnOlderLeaderSkippedIsNotReportedAsWritten() {
        LogFixture.OpenLog log = LogFixture.started(2).writable();
        for (int sequence : new int[] {0, 1, 2, 3, 5, 6, 7, 8}) {
            log.follow(Batches.stamped(Batches.from(5, 0, sequence, "v"), log.log.endOffset(), 0));
        }
        log.follow(Batches.stamped(Batches.from(6, 0, 5, "v"), log.log.endOffset(), 0));

        assertEquals(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                log.append(1, Batches.from(5, 0, 4, "skipped")).error());
        assertEquals(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                log.append(1, Batches.from(6, 0, 4, "skipped")).error());
    }

    @Test
    void stateExpiresOnAnIdleLogAndOnlyAResumingBatchContinuesItsSequence() {
        LogFixture fixture = new LogFixture(3);
        fixture.producerExpirationMs = 100_000;
        fixture.start();
        LogFixture.OpenLog log = fixture.writable();
        log.appended(0, Batches.from(5, 0, 0, "a"));
        log.closed();
        fixture.stopAndStart();
        log = fixture.open();
        fixture.scheduler.runFor(95_000);
        assertEquals(ProducerBudget.ENTRY_BYTES, fixture.producers.usedBytes());
        fixture.scheduler.runFor(40_000);
        assertEquals(0, fixture.producers.usedBytes());

        ByteBuffer next = Batches.from(5, 0, 1, "b");
        assertEquals(
                ErrorCode.OUT_OF_ORDER_SEQUENCE, log.writable().append(0, next).error());
        RecordBatch.of(next).markResuming();
        assertEquals(1, log.appended(0, next));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void evictionKeepsTheBoundAndSparesActiveProducersAndNeverDuplicates(boolean cleanStop) {
        LogFixture fixture = new LogFixture(4);
        fixture.producerBytes = 40L * ProducerBudget.ENTRY_BYTES;
        fixture.start();
        LogFixture.OpenLog leader = fixture.writable();
        LogFixture.OpenLog follower = fixture.open(new TopicIdPartition(LogFixture.ID.topicId(), 1), LogFixture.CONFIG)
                .writable();
        leader.appended(0, Batches.from(0, 0, 0, "active"));
        fixture.scheduler.runFor(60_000);
        leader.appended(0, Batches.from(0, 0, 1, "active"));
        for (int i = 1; i <= 300; i++) {
            leader.appended(0, Batches.from(300L * i, 0, 0, "once"));
            follower.follow(Batches.stamped(Batches.from(i, 0, 0, "once"), i - 1, 0));
            assertTrue(fixture.producers.usedBytes() <= fixture.producerBytes);
            fixture.scheduler.runFor(20);
        }
        leader.appended(0, Batches.from(0, 0, 2, "active"));
        if (cleanStop) {
            leader.closed();
            follower.closed();
            fixture.stopAndStart();
        } else {
            fixture.killAndStart();
        }

        assertTrue(fixture.producers.usedBytes() <= fixture.producerBytes);
        leader = fixture.writable();
        for (int i = 1; i <= 300; i++) {
            AppendResult retry = leader.append(0, Batches.from(300L * i, 0, 0, "once"));
            assertTrue(retry.duplicate() || retry.error() == ErrorCode.OUT_OF_ORDER_SEQUENCE, retry::toString);
        }
        assertEquals(303, leader.appended(0, Batches.from(0, 0, 3, "active")));
        assertEquals(304, leader.appended(0, Batches.from(90_001, 0, 0, "new")));
    }

    @Test
    void truncationAndDeletionReleaseTheirShare() {
        LogFixture fixture = LogFixture.started(5);
        LogFixture.OpenLog log = fixture.writable();
        for (int i = 0; i < 5; i++) {
            log.appended(0, Batches.from(i, 0, 0, "v"));
        }
        log.truncated(2);
        assertEquals(2L * ProducerBudget.ENTRY_BYTES, fixture.producers.usedBytes());
        log.closed();
        fixture.store.delete(LogFixture.ID, () -> {});
        assertEquals(0, fixture.producers.usedBytes());
    }
}
