package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.DiskFile;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.LogHealth;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.segment.IndexFile;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.segment.SegmentHeader;
import io.lograft.dataplane.log.segment.SegmentIndex;
import io.lograft.dataplane.log.segment.SegmentWalker;
import io.lograft.dataplane.log.store.LogFixture.OpenLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The zeros that small appends write ahead of themselves: fewer writes for a sync, and nobody takes them for damage. */
class SpareRoomTest {
    private static final LogConfig ROLLING = new LogConfig(9_000, 1L << 40, -1, -1, 1 << 20, false, false, true);

    private static long size(LogFixture fixture, long base) throws IOException {
        try (DiskFile file =
                fixture.disk.openForRead(fixture.directory().resolve(LogFiles.name(base, LogFiles.LOG_SUFFIX)))) {
            return file.size();
        }
    }

    private static Path first(LogFixture fixture, String suffix) {
        return fixture.directory().resolve(LogFiles.name(0, suffix));
    }

    private static List<String> append(OpenLog log, int count) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            values.add(i + "s".repeat(400));
            log.appended(0, Batches.of(values.get(i)));
            log.synced();
        }
        return values;
    }

    @Test
    void theFileOfSmallAppendsSeldomGrows() throws IOException {
        LogFixture fixture = LogFixture.started(1);
        OpenLog log = fixture.writable();
        int grown = 0;
        long before = 0;
        for (int i = 0; i < 200; i++) {
            append(log, 1);
            long now = size(fixture, 0);
            grown += now > before ? 1 : 0;
            before = now;
            assertTrue(now >= log.log.size().bytes(), "the file holds the log");
            assertTrue(now <= log.log.size().bytes() * 5 / 4 + 4_096, "a quarter more at most, up to a block's end");
        }
        assertTrue(grown <= 12, "the file grew " + grown + " times");
    }

    @Test
    void largeAppendsAndThoseThatNobodySyncsHaveNone() throws IOException {
        LogFixture fixture = LogFixture.started(2);
        OpenLog log = fixture.writable();
        log.appended(0, Batches.of("l".repeat(20_000)));
        log.synced();
        assertEquals(log.log.size().bytes(), size(fixture, 0));
        LogConfig async = new LogConfig(1 << 20, 1L << 40, -1, -1, 1 << 20, true, false, true);
        log.closed();
        fixture.stopAndStart();
        log = fixture.open(LogFixture.ID, async).writable();
        log.appended(0, Batches.of("small"));
        assertEquals(log.log.size().bytes(), size(fixture, 0));
    }

    @Test
    void afterAPowerCutTheLogIsWholeAndGoesOn() throws IOException {
        LogFixture fixture = LogFixture.started(3);
        List<String> values = append(fixture.writable(), 30);
        long size = size(fixture, 0);
        assertTrue(size % 4_096 == 0, "the room ends with a block");
        fixture.powerCutAndStart();
        OpenLog log = fixture.open();
        assertEquals(LogHealth.GOOD, log.log.health());
        log.writable();
        values.addAll(append(log, 1));
        assertEquals(size, size(fixture, 0), "the room is used on");
        values.addAll(append(log, 4));
        assertEquals(values, log.values());
    }

    /** Older releases take the room for damage, and a node may go back to one. */
    @Test
    void segmentsThatWereRolledAndLogsThatWereClosedHaveNone() throws IOException {
        LogFixture fixture = LogFixture.started(4);
        OpenLog log = fixture.open(LogFixture.ID, ROLLING).writable();
        append(log, 60);
        fixture.scheduler.runFor(2_000);
        assertTrue(log.log.size().segments() > 2);
        long bytes = log.log.size().bytes();
        log.closed();
        long files = 0;
        for (String name : fixture.files()) {
            if (name.endsWith(LogFiles.LOG_SUFFIX)) {
                files += size(fixture, Long.parseLong(name.substring(0, name.indexOf('.'))));
            }
        }
        assertEquals(bytes, files);
    }

    /** A crash may leave it in a rolled segment, and writes that were under way in it. */
    @Test
    void nobodyMindsWhatIsInTheRoomOfARolledSegment() throws IOException {
        for (boolean indexed : new boolean[] {false, true}) {
            LogFixture fixture = LogFixture.started(4);
            List<String> values = rolledAndKilled(fixture);
            long size = size(fixture, 0);
            try (DiskFile file = fixture.disk.open(first(fixture, LogFiles.LOG_SUFFIX), false)) {
                file.write(ByteBuffer.allocate(1_000).put(999, (byte) 1), file.size());
            }
            if (!indexed) {
                fixture.disk.delete(first(fixture, LogFiles.INDEX_SUFFIX));
            }
            assertWhole(fixture, values);
            assertEquals(size, size(fixture, 0), "recovery cuts it off");
        }
    }

    /** A segment whose successor was lost in a crash grows on, and its index may still say where it ended before. */
    @Test
    void anIndexThatEndsBeforeTheNextSegmentIsNotBelieved() throws IOException {
        LogFixture fixture = LogFixture.started(6);
        List<String> values = rolledAndKilled(fixture);
        endIndexOneBatchEarlier(fixture);
        assertWhole(fixture, values);
    }

    /** Writes several segments and ends the process; returns the values. */
    private static List<String> rolledAndKilled(LogFixture fixture) {
        List<String> values = append(fixture.open(LogFixture.ID, ROLLING).writable(), 60);
        fixture.scheduler.runFor(2_000);
        fixture.node.kill();
        fixture.node.restart();
        return values;
    }

    private static void assertWhole(LogFixture fixture, List<String> values) {
        fixture.start();
        OpenLog log = fixture.open(LogFixture.ID, ROLLING);
        assertEquals(LogHealth.GOOD, log.log.health());
        assertEquals(values, log.values());
    }

    private static void endIndexOneBatchEarlier(LogFixture fixture) throws IOException {
        LogFiles files = new LogFiles(
                fixture.disk, fixture.loop.clock(), fixture.node.rng("files"), fixture.directory(), LogFixture.ID);
        SegmentIndex earlier = new SegmentIndex(0);
        try (DiskFile file = fixture.disk.openForRead(files.log(0))) {
            SegmentWalker whole = new SegmentWalker(file, SegmentHeader.BYTES, file.size(), 0, -1);
            while (whole.next()) {
                continue;
            }
            SegmentWalker walker = new SegmentWalker(file, SegmentHeader.BYTES, file.size(), 0, -1);
            while (walker.next() && walker.batch().nextOffset() < whole.endOffset()) {
                earlier.add(walker.batch());
            }
            earlier.closeBlock();
            ByteBuffer frames = IndexFile.encodeFrames(earlier, 0, earlier.blocks(), earlier.largestTimestamp(), true);
            files.writeIndex(0, files.readHeader(file, files.log(0)).uuid(), frames, true, true);
        }
    }

    /** Zeros where batches were durable are no spare room. */
    @Test
    void zerosInThePlaceOfBatchesAreFound() throws IOException {
        LogFixture fixture = LogFixture.started(5);
        OpenLog log = fixture.writable();
        append(log, 10);
        fixture.scheduler.runFor(3_000);
        long end = log.log.size().bytes();
        fixture.node.kill();
        fixture.node.restart();
        try (DiskFile file =
                fixture.disk.open(fixture.directory().resolve(LogFiles.name(0, LogFiles.LOG_SUFFIX)), false)) {
            file.write(ByteBuffer.allocate(1_000), end - 1_000);
        }
        fixture.start();
        OpenLog damaged = fixture.open();
        assertEquals(LogStore.Health.LOSSY, damaged.log.health().state());
    }
}
