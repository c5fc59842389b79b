package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.DirectFile;
import io.lograft.base.ErrorCode;
import io.lograft.base.sim.SimRng;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.segment.DirectWrites;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.store.LogFixture.OpenLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A follower's large appends, which the sync writes past the page cache. */
final class DirectWritesTest {
    private static final int LARGE = 5_000;
    private static final int QUEUE_BYTES = 40_000;
    private static final long SEGMENT_BYTES = 100_000;

    private final List<String> expected = new ArrayList<>();
    private LogFixture fixture;
    private OpenLog log;
    private int serial;

    private void start(long seed) {
        fixture = new LogFixture(seed);
        fixture.tailBytes = 0;
        fixture.journalFileBytes = seed % 2 == 0 ? 256 << 10 : 0;
        fixture.directWrites = new DirectWrites(1_000, QUEUE_BYTES);
        fixture.start();
        open();
    }

    private void open() {
        log = fixture.open(LogFixture.ID, config(false)).writable();
    }

    private static LogConfig config(boolean flushAsync) {
        return new LogConfig((int) SEGMENT_BYTES, 1L << 40, -1, -1, 1 << 20, flushAsync, false, true);
    }

    /** Appends in one task of the loop, so that no sync runs in between. */
    private void follow(int... sizes) {
        log.on(() -> {
            for (int bytes : sizes) {
                String value = serial++ + "x".repeat(bytes);
                AppendResult result = log.log.appendAsFollower(Batches.stamped(Batches.of(value), expected.size(), 0));
                assertEquals(ErrorCode.NONE, result.error(), result.message());
                expected.add(value);
            }
        });
    }

    /** The next sync takes so long that what is appended meanwhile stays queued. */
    private Runnable holdUpSyncs() {
        Runnable repair = fixture.disk.faults().slowDown(path -> path.toString().endsWith(".log"), 500);
        follow(LARGE);
        fixture.scheduler.runFor(10);
        return repair;
    }

    private int fileBytes() {
        Path segment = fixture.directory().resolve(LogFiles.name(0, LogFiles.LOG_SUFFIX));
        return fixture.disk.files().get(segment);
    }

    @Test
    void aLargeAppendIsPaddedToABlockUntilTheLogCloses() {
        start(1);
        follow(LARGE, LARGE);
        log.synced();
        assertEquals(3 * DirectFile.BLOCK_BYTES, fileBytes());
        long bytes = log.log.size().bytes();
        log.closed();
        assertEquals(bytes, fileBytes());
    }

    @Test
    void queuedBatchesCountAgainstTheTailCacheAlsoWhenCommitted() {
        fixture = new LogFixture(1);
        fixture.tailBytes = 1 << 20;
        fixture.directWrites = new DirectWrites(1_000, QUEUE_BYTES);
        fixture.start();
        open();
        holdUpSyncs();
        follow(LARGE, LARGE);
        log.on(() -> log.log.noteHighWatermark(log.log.endOffset()));
        follow(LARGE);

        assertTrue(fixture.directWrites.queuedBytes() > 3 * LARGE);
        assertTrue(fixture.tailCache.usedBytes() >= fixture.directWrites.queuedBytes());
    }

    @Test
    void aLeadersAppendGoesThroughThePageCache() {
        start(2);
        log.appended(0, Batches.of("x".repeat(LARGE)));
        assertEquals(0, fixture.directWrites.queuedBytes());
        assertEquals(log.log.size().bytes(), fileBytes());
    }

    @Test
    void queuedBatchesAreReadable() {
        start(1);
        holdUpSyncs();
        follow(LARGE, 10, LARGE);
        assertNotEquals(0, fixture.directWrites.queuedBytes());
        assertEquals(expected, log.values());
    }

    @Test
    void theQueueIsBounded() {
        start(1);
        holdUpSyncs();
        for (int i = 0; i < 15; i++) {
            follow(LARGE);
            assertTrue(fixture.directWrites.queuedBytes() <= QUEUE_BYTES);
        }
        assertEquals(expected, log.synced().values());
        assertEquals(0, fixture.directWrites.queuedBytes());
    }

    @Test
    void whatFlushAsyncAcknowledgesSurvivesAKill() {
        start(1);
        holdUpSyncs();
        follow(LARGE);
        log.on(() -> log.log.updateConfig(config(true)));
        log.synced();
        assertEquals(0, fixture.directWrites.queuedBytes());
        fixture.scheduler.runFor(600);
        fixture.killAndStart();
        open();
        assertEquals(expected, log.values());
    }

    @Test
    void aFullDiskPostponesTheAcknowledgement() {
        start(1);
        fixture.disk.faults().capacity(fixture.disk.usedBytes() + 100);
        follow(LARGE);
        fixture.scheduler.runFor(3_000);
        assertEquals(0, log.log.positionOffset());
        assertTrue(log.full);
        fixture.disk.faults().capacity(1L << 40);
        log.synced();
        assertNull(log.failure);
        assertEquals(List.of(), fixture.diskFailures);
        fixture.powerCutAndStart();
        open();
        assertEquals(expected, log.values());
    }

    @Test
    void aFullDiskDoesNotHoldUpClosing() {
        start(1);
        follow(LARGE);
        log.synced();
        fixture.disk.faults().capacity(fixture.disk.usedBytes());
        follow(LARGE);
        log.closed();
        assertEquals(0, fixture.directWrites.queuedBytes());
        fixture.disk.faults().capacity(1L << 40);
        fixture.stopAndStart();
        assertNotEquals(LogStore.Health.LOSSY, fixture.store.health(LogFixture.ID));
        open();
        assertEquals(expected.subList(0, 1), log.values());
    }

    @Test
    void aTruncationOnAFullDiskDropsWhatWasNotWrittenAndLosesNothing() {
        start(1);
        follow(LARGE);
        log.synced();
        fixture.disk.faults().capacity(fixture.disk.usedBytes());
        follow(LARGE, LARGE);
        fixture.scheduler.runFor(100);
        log.on(() -> log.log.truncateTo(2, () -> {}));
        fixture.scheduler.runFor(100);
        fixture.disk.faults().capacity(1L << 40);
        log.writable();
        assertEquals(LogStore.Health.GOOD, log.log.health().state());
        assertEquals(expected.subList(0, 1), log.values());
    }

    @Test
    void aLogThatStartsAmongUnwrittenBatchesIsResetByATruncation() {
        start(1);
        follow(LARGE);
        log.synced();
        fixture.disk.faults().capacity(fixture.disk.usedBytes() + 1_000);
        follow(LARGE, LARGE, LARGE);
        log.on(() -> log.log.advanceStartOffset(2));
        fixture.scheduler.runFor(100);
        log.on(() -> log.log.truncateTo(3, () -> {}));
        fixture.scheduler.runFor(100);
        fixture.disk.faults().capacity(1L << 40);
        log.writable();
        assertEquals(LogStore.Health.GOOD, log.log.health().state());
        assertEquals(2, log.log.endOffset());
    }

    @Test
    void flushAsyncTakesEffectOnceAFullDiskHasRoom() {
        start(1);
        fixture.disk.faults().capacity(fixture.disk.usedBytes() + 1_000);
        follow(LARGE);
        log.on(() -> log.log.updateConfig(config(true)));
        fixture.scheduler.runFor(100);
        fixture.disk.faults().capacity(1L << 40);
        fixture.scheduler.runFor(3_000);
        holdUpSyncs();
        assertEquals(2, log.log.positionOffset());
    }

    @Test
    void aFailedWriteFailsTheDiskAndAcknowledgesNothing() {
        start(1);
        fixture.disk.faults().failWrites(path -> path.toString().endsWith(".log"));
        follow(LARGE);
        fixture.scheduler.runFor(100);
        assertFalse(fixture.diskFailures.isEmpty());
        assertEquals(0, log.position);
        assertEquals(0, fixture.directWrites.queuedBytes());
    }

    @Test
    void withoutAFileDescriptorTheWriteGoesThroughThePageCache() {
        start(1);
        fixture.disk.faults().failOpens(path -> true);
        follow(LARGE);
        log.synced();
        assertEquals(log.log.size().bytes(), fileBytes());
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void whatWasAcknowledgedSurvives(long seed) {
        start(seed);
        SimRng rng = fixture.scheduler.rng("history");
        for (int step = 0; step < 150; step++) {
            switch (rng.nextInt(16)) {
                case 0 -> restart(rng.chance(500));
                case 1 -> truncate(rng.nextInt(Math.min(expected.size(), 4) + 1));
                case 2 -> assertEquals(expected, log.values());
                case 3, 4, 5 -> fixture.scheduler.runFor(rng.between(0, rng.chance(100) ? 1_500 : 3));
                case 6, 7, 8 -> follow(rng.nextInt(200));
                default -> follow(rng.nextInt(2 * LARGE), rng.nextInt(LARGE));
            }
        }
        log.closed();
        fixture.stopAndStart();
        open();
        assertEquals(expected, log.values());
        assertEquals(0, fixture.directWrites.queuedBytes());
    }

    private void truncate(int batches) {
        log.truncated(expected.size() - batches);
        expected.subList(expected.size() - batches, expected.size()).clear();
    }

    private void restart(boolean powerCut) {
        long acknowledged = log.log.positionOffset();
        fixture.directWrites = new DirectWrites(1_000, QUEUE_BYTES);
        if (powerCut) {
            fixture.powerCutAndStart();
        } else {
            fixture.killAndStart();
        }
        assertNotEquals(LogStore.Health.LOSSY, fixture.store.health(LogFixture.ID));
        open();
        assertTrue(log.log.endOffset() >= acknowledged, log.log.endOffset() + " < " + acknowledged);
        expected.subList((int) log.log.endOffset(), expected.size()).clear();
        assertEquals(expected, log.values());
    }
}
