package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.DiskFile;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.producer.EvictedFiles;
import io.lograft.dataplane.log.producer.ProducerBudget;
import io.lograft.proto.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log recognizes the retries of Kafka producers whose state it has evicted, whatever became of their batches. */
class EvictedStateTest {
    private static final LogConfig SMALL =
            new LogConfig(1_024, Long.MAX_VALUE / 2, -1, -1, 1 << 20, false, false, true);
    private static final int ENTRIES = 4;

    private LogFixture fixture;
    private LogFixture.OpenLog log;
    private long nextOther = 100;

    private record Sent(long producerId, int sequence) {}

    private void start(long seed, boolean levelNine) {
        fixture = new LogFixture(seed);
        fixture.producerBytes = (long) ENTRIES * ProducerBudget.ENTRY_BYTES;
        fixture.producerExpirationMs = 1_800_000;
        fixture.evictedFiles = levelNine;
        fixture.start();
        open();
    }

    private void open() {
        log = fixture.open(LogFixture.ID, SMALL).writable();
    }

    @Test
    void aLateRetryOfADeletedBatchIsRecognizedAfterAPowerCut() {
        start(1, true);
        send(5, 0);
        send(5, 1);
        evictAll();
        deleteSealed();
        assertTrue(log.log.logStartOffset() > 1);
        fixture.scheduler.runFor(1_200_000);
        fixture.evictedFiles = false;
        fixture.powerCutAndStart();
        open();

        assertDuplicate(0, send(5, 0));
        assertDuplicate(1, send(5, 1));
        assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE, send(5, 3).error());
        assertAppended(send(5, 2));
    }

    @Test
    void aPromotedFollowerJoinsWhatItEvictedWithWhatCameLater() {
        start(2, true);
        List<Long> offsets = new ArrayList<>();
        for (int sequence = 0; sequence < 3; sequence++) {
            evictAll();
            offsets.add(log.log.endOffset());
            follow(5, sequence);
        }

        assertDuplicate(offsets.get(0), send(5, 0));
        assertDuplicate(offsets.get(1), send(5, 1));
        assertDuplicate(offsets.get(2), send(5, 2));
    }

    @Test
    void aTruncatedBatchIsNoDuplicate() {
        start(3, true);
        send(5, 0);
        send(5, 1);
        evictAll();
        log.truncated(1);
        evictAll();

        assertDuplicate(0, send(5, 0));
        assertAppended(send(5, 1));
    }

    @Test
    void aResetLogKnowsNoProducer() {
        start(4, true);
        send(105, 0);
        nextOther = 106;
        evictAll();
        log.reset(1_000);
        assertEquals(List.of(), evictedFiles());
    }

    @Test
    void aBatchIsNotTakenForNewIfItsStateIsEvictedAfterTheGate() {
        start(5, true);
        send(5, 0);
        evictAll();
        assertEquals(ErrorCode.THROTTLED, log.append(0, fromKafka(5, 0)).error());
    }

    @Test
    void aNewProducerBetweenEvictedOnesStartsAtOnce() {
        start(6, true);
        send(5, 0);
        evictAll();
        assertTrue(log.log.producers().needsRestore(RecordBatch.of(fromKafka(50, 7))));
        assertAppended(send(50, 7));
    }

    @Test
    void stateStaysInMemoryWhileItCannotBeWrittenAndNewProducersWait() {
        start(7, true);
        Runnable heal = fixture.disk.faults().failOpens(path -> path.toString().endsWith(EvictedFiles.SUFFIX));
        for (int producerId = 0; producerId < ENTRIES; producerId++) {
            assertAppended(send(producerId, 0));
        }
        assertEquals(ErrorCode.THROTTLED, sendOnce(9, 0).error());
        assertEquals(1, fixture.producers.refusals());
        assertDuplicate(0, send(0, 0));
        assertAppended(send(0, 1));

        heal.run();
        fixture.scheduler.runFor(2_000);
        assertAppended(send(9, 0));
        assertTrue(fixture.producers.usedBytes() <= fixture.producerBytes);
        assertDuplicate(1, send(1, 0));
    }

    @Test
    void aFollowerThatCannotEvictExceedsTheBoundByAQuarterAndThenFails() {
        start(11, true);
        fixture.disk.faults().failOpens(path -> path.toString().endsWith(EvictedFiles.SUFFIX));
        for (int producerId = 0; producerId <= ENTRIES; producerId++) {
            follow(producerId, 0);
            fixture.scheduler.runFor(20);
        }
        ByteBuffer next = Batches.stamped(Batches.from(9, 0, 0, "v"), log.log.endOffset(), 0);
        assertEquals(ErrorCode.STORAGE_ERROR, log.follow(next).error());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotForWhichTheDiskWasFullIsWrittenWhenItsSegmentsAreDeleted(boolean reopened) throws IOException {
        start(12, true);
        send(5, 0);
        while (!fixture.files().contains(StoredFiles.NEXT)) {
            log.appended(0, Batches.of("v"));
            fixture.scheduler.runFor(20);
        }
        log.appended(0, Batches.sized(1_000));
        fixture.disk.faults().capacity(0);
        fixture.scheduler.runFor(100);
        assertTrue(fixture.files().stream().noneMatch(name -> name.endsWith(StoredFiles.PRODUCERS_SUFFIX)));

        fixture.disk.faults().capacity(Long.MAX_VALUE);
        if (reopened) {
            fixture.killAndStart();
            open();
            deleteSnapshots();
        }
        deleteSealed();
        fixture.killAndStart();
        open();
        assertDuplicate(0, send(5, 0));
    }

    @Test
    void aFileFromTheFutureExpiresByTheMonotonicClock() throws IOException {
        start(13, true);
        log.closed();
        fixture.stop();
        fixture.node.restart();
        long nextYearMs = fixture.node.clock().wallMs() + 365 * 86_400_000L;
        fixture.disk
                .open(fixture.directory().resolve(nextYearMs + EvictedFiles.SUFFIX), true)
                .close();
        fixture.start();
        open();
        fixture.scheduler.runFor(fixture.producerExpirationMs);
        assertEquals(1, evictedFiles().size(), "the clock may be wrong now, and have been right then");
        fixture.scheduler.runFor(7_300_000);
        assertEquals(List.of(), evictedFiles());
    }

    @Test
    void theFilesAreReadPastADamagedRecordAndWithoutASnapshot() throws IOException {
        start(8, true);
        send(5, 0);
        evictAll();
        deleteSealed();
        log.closed();
        fixture.stop();
        fixture.node.restart();
        try (DiskFile file =
                fixture.disk.open(fixture.directory().resolve(evictedFiles().get(0)), false)) {
            file.write(ByteBuffer.allocate(10), 130);
        }
        deleteSnapshots();
        fixture.start();
        open();

        assertDuplicate(0, send(5, 0));
    }

    @Test
    void theFilesExpireWithTheirProducers() {
        start(9, true);
        send(5, 0);
        evictAll();
        assertFalse(evictedFiles().isEmpty());
        fixture.scheduler.runFor(5_500_000);
        assertEquals(List.of(), evictedFiles());
    }

    @Test
    void nothingIsStoredWhileARollbackIsPossible() {
        start(10, false);
        send(5, 0);
        evictAll();
        assertEquals(List.of(), evictedFiles());
        assertAppended(send(5, 1));
    }

    /** The model is the list of batches by offset. Each producer's last five must be duplicates, and its next one new. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 75, 220, 227, 258})
    void everyRetryIsRecognizedUnderFaults(long seed) {
        start(seed, true);
        Random random = new Random(seed);
        List<Sent> model = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            long producerId = random.nextInt(5 * ENTRIES);
            int next = (int) model.stream()
                    .filter(sent -> sent.producerId() == producerId)
                    .count();
            int action = random.nextInt(100);
            if (action < 30) {
                assertAppended(send(producerId, next));
                model.add(new Sent(producerId, next));
            } else if (action < 55) {
                follow(producerId, next);
                model.add(new Sent(producerId, next));
            } else if (action < 90 && next > 0) {
                int sequence = next - 1 - random.nextInt(Math.min(next, 5));
                assertDuplicate(model.indexOf(new Sent(producerId, sequence)), send(producerId, sequence));
            } else if (action >= 90) {
                injectFault(random);
                model.subList((int) log.log.endOffset(), model.size()).clear();
            }
            assertEquals(model.size(), log.log.endOffset());
            fixture.scheduler.runFor(random.nextInt(20));
        }
    }

    private void injectFault(Random random) {
        switch (random.nextInt(5)) {
            case 0 -> {
                deleteSealed();
                return;
            }
            case 1 -> {
                log.truncated(Math.max(log.log.highWatermark(), log.log.endOffset() - random.nextInt(10)));
                return;
            }
            case 2 -> fixture.killAndStart();
            case 3 -> fixture.powerCutAndStart();
            default -> {
                log.closed();
                fixture.stopAndStart();
            }
        }
        open();
    }

    private void deleteSnapshots() throws IOException {
        for (String name : fixture.files()) {
            if (name.endsWith(StoredFiles.PRODUCERS_SUFFIX)) {
                fixture.disk.delete(fixture.directory().resolve(name));
            }
        }
    }

    private void evictAll() {
        for (int i = 0; i < 10 * ENTRIES; i++) {
            fixture.scheduler.runFor(20);
            assertAppended(send(nextOther++, 0));
        }
        assertEquals(-1, log.log.producers().epochOf(5));
    }

    private void deleteSealed() {
        log.synced().on(() -> {
            log.log.noteHighWatermark(log.log.endOffset());
            log.log.advanceStartOffset(log.log.endOffset());
        });
        fixture.scheduler.runFor(2_000);
    }

    private List<String> evictedFiles() {
        return fixture.files().stream()
                .filter(name -> name.endsWith(EvictedFiles.SUFFIX))
                .toList();
    }

    private AppendResult send(long producerId, int sequence) {
        return fixture.untilNotThrottled(() -> sendOnce(producerId, sequence));
    }

    private void follow(long producerId, int sequence) {
        ByteBuffer batch = Batches.stamped(Batches.from(producerId, 0, sequence, "v"), log.log.endOffset(), 0);
        assertAppended(fixture.untilNotThrottled(() -> log.follow(batch)));
    }

    /** Does what a leader does with a Kafka batch. */
    private AppendResult sendOnce(long producerId, int sequence) {
        ByteBuffer batch = fromKafka(producerId, sequence);
        List<AppendResult> result = new ArrayList<>();
        ReplicaLog.RestoreCallback append = new ReplicaLog.RestoreCallback() {
            @Override
            public boolean isWanted() {
                return true;
            }

            @Override
            public void onRestored() {
                result.add(log.log.appendAsLeader(batch, 0));
            }

            @Override
            public void onFailed(String why) {
                throw new AssertionError(why);
            }
        };
        log.on(() -> {
            if (log.log.producers().needsRestore(RecordBatch.of(batch))) {
                log.log.restoreProducer(producerId, append);
            } else {
                append.onRestored();
            }
        });
        fixture.scheduler.runUntil("the batch is answered", () -> !result.isEmpty(), 60_000);
        return result.get(0);
    }

    private static ByteBuffer fromKafka(long producerId, int sequence) {
        ByteBuffer batch = Batches.from(producerId, 0, sequence, "v");
        RecordBatch.of(batch).markStarting();
        return batch;
    }

    private static void assertDuplicate(long offset, AppendResult result) {
        assertTrue(result.duplicate(), result::toString);
        assertEquals(offset, result.baseOffset());
    }

    private static void assertAppended(AppendResult result) {
        assertEquals(ErrorCode.NONE, result.error(), result.message());
        assertFalse(result.duplicate());
    }
}
