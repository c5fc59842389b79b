package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.UnsyncedFate;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.checkpoint.JournalStart;
import io.lograft.dataplane.log.checkpoint.StoreState;
import io.lograft.dataplane.log.disk.FileFormat;
import io.lograft.dataplane.log.disk.WholeFile;
import io.lograft.dataplane.log.journal.Journal;
import io.lograft.dataplane.log.journal.JournalFormat;
import io.lograft.dataplane.log.journal.JournalReplay;
import io.lograft.dataplane.log.journal.JournalRequest;
import io.lograft.dataplane.log.store.LogFixture.OpenLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class JournalTest {
    private static final int LOGS = 12;
    private static final Path FIRST_FILE = LogFixture.DIRECTORY.resolve(JournalFormat.FILES.get(0));

    private LogFixture fixture;

    private List<OpenLog> start(long seed, int fileBytes) {
        fixture = new LogFixture(seed);
        fixture.journalFileBytes = fileBytes;
        fixture.tailBytes = 0;
        fixture.start();
        return openAll();
    }

    private List<OpenLog> openAll() {
        List<OpenLog> logs = IntStream.range(0, LOGS)
                .mapToObj(partition -> fixture.open(id(partition), LogFixture.CONFIG))
                .toList();
        logs.get(0).on(() -> logs.forEach(log -> log.log.prepare()));
        logs.forEach(OpenLog::writable);
        return logs;
    }

    private static TopicIdPartition id(int partition) {
        return new TopicIdPartition(LogFixture.ID.topicId(), partition);
    }

    private static void appendToAll(List<OpenLog> logs, String value) {
        logs.get(0).on(() -> logs.forEach(log -> log.log.appendAsLeader(Batches.of(value), 1)));
        logs.forEach(OpenLog::synced);
    }

    private List<OpenLog> loseUnsyncedData() {
        fixture.disk.unsyncedFate(UnsyncedFate.DROPPED);
        fixture.powerCutAndStart();
        return openAll();
    }

    private long syncs() {
        return Arrays.stream(fixture.store.syncs().counts()).sum();
    }

    private JournalStart savedStart() throws IOException {
        return StoreState.read(fixture.disk, LogFixture.DIRECTORY).journal();
    }

    private static void assertAllHold(List<OpenLog> logs, String... values) {
        for (OpenLog log : logs) {
            assertEquals(List.of(values), log.values());
            assertEquals(LogStore.Health.GOOD, log.log.health().state());
        }
    }

    @Test
    void smallAppendsShareOneSyncAndSurviveAPowerCut() {
        appendToAll(start(1, 1 << 20), "a");
        assertEquals(1, syncs());
        assertAllHold(loseUnsyncedData(), "a");
    }

    @Test
    void replayTakesItsMemoryFromTheTailCache() {
        appendToAll(start(1, 1 << 20), "a");
        List<Long> charged = new ArrayList<>();
        fixture.disk.faults().failWrites(path -> {
            if (path.toString().endsWith(".log")) {
                charged.add(fixture.tailCache.usedBytes());
            }
            return false;
        });
        assertAllHold(loseUnsyncedData(), "a");
        assertEquals(JournalReplay.BUFFER_BYTES, charged.get(0));
        assertEquals(0, fixture.tailCache.usedBytes());
    }

    @Test
    void largeAppendsAreWrittenOnce() {
        String large = "x".repeat(JournalRequest.BYTES_MAX);
        appendToAll(start(1, 1 << 20), large);
        assertEquals(0, fixture.disk.files().get(FIRST_FILE));
        assertAllHold(loseUnsyncedData(), large);
    }

    @Test
    void aBusyLogLeavesLittleForTheRotationToSync() {
        List<OpenLog> busy = start(1, 8 << 20).subList(0, 1);
        String[] values = new String[60];
        Arrays.fill(values, "x".repeat(16 << 10));
        for (String value : values) {
            appendToAll(busy, value);
            assertTrue(unsyncedSegmentBytes() <= 256 << 10, () -> unsyncedSegmentBytes() + " bytes");
        }
        assertEquals(values.length, syncs());
        assertTrue(fixture.disk.files().get(FIRST_FILE) > 56 * (16 << 10), "the others are journaled");
        assertAllHold(loseUnsyncedData().subList(0, 1), values);
    }

    private long unsyncedSegmentBytes() {
        return fixture.disk.files().entrySet().stream()
                .filter(file -> file.getKey().toString().endsWith(".log"))
                .mapToLong(file -> file.getValue()
                        - fixture.disk
                                .durableFiles(file.getKey().getParent())
                                .getOrDefault(file.getKey().getFileName().toString(), ByteBuffer.allocate(0))
                                .remaining())
                .sum();
    }

    @Test
    void replayDoesNotUndoATruncation() {
        String large = "x".repeat(JournalRequest.BYTES_MAX);
        List<OpenLog> logs = start(1, 1 << 20);
        appendToAll(logs, "kept");
        appendToAll(logs, "truncated");
        logs.get(0).truncated(1);
        logs.get(1).truncated(1);
        logs.get(1).appended(2, Batches.of(large));
        logs.get(1).synced();

        List<OpenLog> after = loseUnsyncedData();
        assertAllHold(after.subList(0, 1), "kept");
        assertAllHold(after.subList(1, 2), "kept", large);
        assertAllHold(after.subList(2, LOGS), "kept", "truncated");
    }

    @Test
    void truncatesOnAFullDisk() {
        fixture = new LogFixture(1);
        fixture.journalFileBytes = 512;
        fixture.reserveFileBytes = 256 << 10;
        fixture.start();
        OpenLog log = fixture.writable();
        fixture.scheduler.runFor(100);
        log.appended(1, Batches.of("truncated"));
        log.synced();
        fixture.disk.faults().capacity(fixture.disk.usedBytes());
        log.truncated(0);
        fixture.disk.faults().capacity(1L << 40);
        assertAllHold(loseUnsyncedData().subList(0, 1));
    }

    @Test
    void replaySkipsAPartitionThatWasDeletedAndCreatedAgain() {
        OpenLog log = start(1, 1 << 20).get(0);
        appendToAll(List.of(log), "deleted");
        log.closed();
        fixture.store.delete(id(0), () -> {});
        fixture.writable();
        assertAllHold(loseUnsyncedData());
    }

    @Test
    void reusesItsFiles() {
        List<OpenLog> logs = start(1, 8_192);
        String[] values = IntStream.range(0, 100).mapToObj(Integer::toString).toArray(String[]::new);
        for (String value : values) {
            appendToAll(logs, value);
        }
        assertTrue(fixture.disk.files().get(FIRST_FILE) <= 2 * 8_192);
        assertAllHold(loseUnsyncedData(), values);
    }

    @Test
    void isTrimmedWhenIdle() throws IOException {
        appendToAll(start(1, 1 << 20), "a");
        assertEquals(0, savedStart().firstGroup());
        fixture.scheduler.runFor(Journal.ROTATION_MS + 1_000);
        assertEquals(1, savedStart().firstGroup());
        assertAllHold(loseUnsyncedData(), "a");
    }

    @Test
    void gracefulShutdownLeavesCompleteSegmentsAndNoJournal() throws IOException {
        List<OpenLog> logs = start(1, 1 << 20);
        appendToAll(logs, "a");
        logs.forEach(OpenLog::closed);
        fixture.stop();
        fixture.node.restart();
        assertNull(savedStart());
        assertAllHold(loseUnsyncedData(), "a");
    }

    @Test
    void releasesWithoutAJournalRefuseTheDirectory() throws IOException {
        start(1, 1 << 20);
        Path path = LogFixture.DIRECTORY.resolve(StoreState.FILE);
        ByteBuffer state = WholeFile.read(fixture.disk, path, 1 << 10);
        LograftException refusal =
                assertThrows(LograftException.class, () -> FileFormat.check(state, FileFormat.STATE_MAGIC, path));
        assertEquals(ErrorCode.UNSUPPORTED_VERSION, refusal.code());
    }

    @Test
    void damageBeforeTheLastGroupMakesReplicasLossy() throws IOException {
        List<OpenLog> logs = start(1, 1 << 20);
        appendToAll(logs, "a");
        appendToAll(logs, "b");
        fixture.disk.flipBit(FIRST_FILE, 8 * 100);
        for (OpenLog log : loseUnsyncedData()) {
            assertEquals(LogStore.Health.LOSSY, log.log.health().state());
        }
    }

    @Test
    void aMissingStateFileMakesReplicasLossy() throws IOException {
        appendToAll(start(1, 1 << 20), "a");
        fixture.disk.delete(LogFixture.DIRECTORY.resolve(StoreState.FILE));
        fixture.disk.syncDirectory(LogFixture.DIRECTORY);
        assertEquals(
                LogStore.Health.LOSSY, loseUnsyncedData().get(0).log.health().state());
    }

    @Test
    void replaysWhenTheStateFileIsDamaged() throws IOException {
        appendToAll(start(1, 1 << 20), "a");
        fixture.disk.flipBit(LogFixture.DIRECTORY.resolve(StoreState.FILE), 8 * 20);

        for (OpenLog log : loseUnsyncedData()) {
            assertEquals(List.of("a"), log.values());
            assertEquals(LogStore.Health.LOSSY, log.log.health().state());
        }
    }

    @Test
    void takesNoAppendUntilItsStartIsSaved() throws IOException {
        List<OpenLog> logs = start(1, 0);
        Runnable heal = fixture.disk.faults().failOpens(path -> path.toString().contains(StoreState.FILE));
        fixture.store.enableJournal(1 << 20);
        fixture.scheduler.runFor(500);
        appendToAll(logs, "a");
        assertEquals(0, fixture.disk.files().get(FIRST_FILE));

        heal.run();
        fixture.scheduler.runFor(2_000);
        appendToAll(logs, "b");
        assertEquals(0, savedStart().firstGroup());
        assertTrue(fixture.disk.files().get(FIRST_FILE) > 0);
        assertAllHold(loseUnsyncedData(), "a", "b");
    }

    /** A release without the copy would leave it stale after a rollback. */
    @Test
    void writesNoCopyOfItsStartUntilTheFeatureLevelAllowsIt() throws IOException {
        fixture = new LogFixture(1);
        fixture.journalFileBytes = 1 << 20;
        fixture.journalCopy = false;
        fixture.start();
        appendToAll(openAll(), "a");
        assertFalse(fixture.disk.exists(LogFixture.DIRECTORY.resolve(StoreState.COPY_FILE)));

        fixture.store.enableJournalCopy();
        fixture.scheduler.runFor(500);
        assertEquals(savedStart(), StoreState.readJournalCopy(fixture.disk, LogFixture.DIRECTORY));
    }

    @Test
    void aDamagedStateFileDoesNotRevertToTheJournalOfAnEarlierRun() throws IOException {
        appendToAll(start(1, 1 << 20), "truncated");
        fixture.journalFileBytes = 0;
        OpenLog log = loseUnsyncedData().get(0);
        log.truncated(0);
        appendToAll(List.of(log), "kept");
        fixture.disk.flipBit(LogFixture.DIRECTORY.resolve(StoreState.FILE), 8 * 20);

        assertEquals(List.of("kept"), loseUnsyncedData().get(0).values());
    }

    /** The kernel may forget a write-back error of a file that nobody has open. */
    @Test
    void aSegmentWithJournaledBytesIsSyncedBeforeItsFileIsClosed() {
        OpenLog log = start(1, 1 << 20).get(0);
        appendToAll(List.of(log), "a");
        fixture.disk.faults().failForces(path -> path.toString().endsWith(".log"));

        log.closed();
        fixture.scheduler.runFor(1_000);

        assertEquals(1, fixture.diskFailures.size());
    }

    @Test
    void replaysOnAFullDiskWithTheReserve() {
        fixture = new LogFixture(1);
        fixture.journalFileBytes = 1 << 20;
        fixture.reserveFileBytes = 256 << 10;
        fixture.start();
        appendToAll(openAll(), "a");
        fixture.disk.unsyncedFate(UnsyncedFate.DROPPED);
        fixture.node.crash();
        fixture.node.restart();
        fixture.disk.faults().capacity(fixture.disk.usedBytes());
        fixture.start();
        assertAllHold(List.of(fixture.open()), "a");
    }

    @Test
    void aFailedLogAddsNoEntries() {
        OpenLog log = start(1, 1 << 20).get(0);
        fixture.disk.faults().hesitate(path -> true, 1_000, 500);
        log.appended(2, Batches.of("x".repeat(JournalRequest.BYTES_MAX)));
        fixture.scheduler.runFor(1);
        log.appended(2, Batches.of("a"));
        log.on(() -> assertFalse(log.log.beginLeading(1)));
        fixture.scheduler.runFor(5_000);
        assertEquals(0, fixture.disk.files().get(FIRST_FILE));
    }

    @Test
    void failedSyncAcknowledgesNothingAndFailsTheDisk() {
        OpenLog log = start(1, 1 << 20).get(0);
        fixture.disk.faults().failForces(path -> true);
        log.appended(1, Batches.of("a"));
        fixture.scheduler.runFor(1_000);
        assertEquals(0, log.position);
        assertEquals(1, fixture.diskFailures.size());
    }

    /** Appends, truncations and power cuts, in the middle of groups, rotations and trims. */
    @Test
    void keepsWhatItAcknowledgedThroughPowerCuts() {
        for (long seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            List<OpenLog> logs = start(seed, 4_096);
            List<List<String>> written =
                    logs.stream().<List<String>>map(log -> new ArrayList<>()).toList();
            for (int life = 0; life < 3; life++) {
                for (int step = random.nextInt(150); step > 0; step--) {
                    int which = random.nextInt(LOGS);
                    change(logs.get(which), written.get(which), random);
                }
                long[] acknowledged =
                        logs.stream().mapToLong(log -> log.log.positionOffset()).toArray();
                fixture.powerCutAndStart();
                logs = openAll();
                for (int i = 0; i < LOGS; i++) {
                    List<String> found = logs.get(i).values();
                    assertTrue(found.size() >= acknowledged[i], "seed " + seed);
                    assertNotEquals(
                            LogStore.Health.LOSSY, logs.get(i).log.health().state(), "seed " + seed);
                    written.get(i).subList(found.size(), written.get(i).size()).clear();
                    assertEquals(written.get(i), found, "seed " + seed);
                }
            }
        }
    }

    private void change(OpenLog log, List<String> written, Random random) {
        if (random.nextInt(20) == 0) {
            int end = random.nextInt(written.size() + 1);
            log.truncated(end);
            written.subList(end, written.size()).clear();
        } else {
            String value = random.nextInt() + "v".repeat(random.nextInt(30) == 0 ? 40_000 : random.nextInt(200));
            log.appended(1, Batches.of(value));
            written.add(value);
            fixture.scheduler.runFor(random.nextInt(3));
        }
    }
}
