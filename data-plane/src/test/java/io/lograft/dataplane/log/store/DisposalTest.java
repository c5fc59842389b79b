package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.base.DiskFile;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.disk.PartitionDirectory;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.store.LogFixture.OpenLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class DisposalTest {
    private static final LogConfig LARGE = new LogConfig(40 << 20, 1L << 40, -1, -1, 16 << 20, false, false, true);

    @Test
    void aDeletionGoesOnWhereItRanOutOfFileHandles() throws IOException {
        for (int n = 0; deletesWithoutHandle(n) > n; n++) {
            // The next one.
        }
    }

    /** Some disks answer nobody while they take back a gigabyte. */
    @Test
    void aLargeFileIsGivenBackInSteps() throws IOException {
        LogFixture fixture = new LogFixture(1);
        Path left = LogFixture.DIRECTORY.resolve("events-0" + PartitionDirectory.DELETED_MARK + "5");
        fixture.disk.createDirectories(left);
        Path segment = left.resolve("00000000000000000000.log");
        try (DiskFile file = fixture.disk.open(segment, true)) {
            file.append(new ByteBuffer[] {ByteBuffer.allocate(70 << 20)}, 1);
        }
        fixture.start();
        Set<Integer> sizes = new TreeSet<>();
        fixture.scheduler.runUntil(
                "the directory is deleted",
                () -> {
                    Integer size = fixture.disk.files().get(segment);
                    if (size != null) {
                        sizes.add(size >> 20);
                    }
                    return size == null;
                },
                1_000);
        assertEquals(Set.of(6, 38, 70), sizes);
        fixture.scheduler.runFor(100);
        assertFalse(fixture.disk.exists(left));
    }

    /** The whole segment leaves the partition at once, and with a kill in between the next start goes on with it. */
    @Test
    void aLargeSegmentThatIsGivenUpGoesInSteps() throws IOException {
        LogFixture fixture = new LogFixture(1);
        OpenLog log = withLargeSegment(fixture);
        log.on(() -> log.log.advanceStartOffset(5));
        fixture.scheduler.runUntil("it is set apart", () -> apart(fixture).size() == 1, 10_000);
        fixture.killAndStart();
        assertEquals(List.of(LogFixture.ID), List.copyOf(fixture.store.found()));
        assertEquals(1, apart(fixture).size());
        fixture.scheduler.runFor(1_000);
        assertEquals(List.of(), apart(fixture));
        assertEquals(5, fixture.open(LogFixture.ID, LARGE).log.logStartOffset());
    }

    /** It has no room for the directory that the segment would go to. */
    @Test
    void aFullDiskGetsItsSpaceBackAtOnce() throws IOException {
        LogFixture fixture = new LogFixture(1);
        withLargeSegment(fixture);
        LogFiles files = new LogFiles(
                fixture.disk, fixture.node.clock(), fixture.node.rng("files"), fixture.directory(), LogFixture.ID);
        fixture.disk.faults().capacity(0);
        assertEquals(Optional.empty(), files.setSegmentApart(0));
        assertFalse(fixture.disk.exists(files.log(0)));
    }

    /** Five batches of 8 MiB, and one in the segment after them. */
    private static OpenLog withLargeSegment(LogFixture fixture) {
        fixture.start();
        OpenLog log = fixture.open(LogFixture.ID, LARGE).writable();
        for (int i = 0; i < 5; i++) {
            log.appended(0, Batches.sized(8 << 20));
        }
        log.synced();
        fixture.scheduler.runFor(1_000);
        log.appended(0, Batches.of("in the next segment"));
        log.synced();
        return log;
    }

    private static List<String> apart(LogFixture fixture) {
        return fixture.disk.files().keySet().stream()
                .map(Path::toString)
                .filter(path -> path.contains(PartitionDirectory.DELETED_MARK))
                .toList();
    }

    /** Returns how many handles were asked for. */
    private static int deletesWithoutHandle(int n) throws IOException {
        LogFixture fixture = LogFixture.started(n);
        OpenLog log = fixture.writable();
        log.appended(0, Batches.of("a"));
        log.synced();
        fixture.scheduler.runFor(3_000);
        log.closed();
        fixture.failHandle(n);
        boolean[] done = new boolean[1];
        fixture.store.delete(LogFixture.ID, () -> done[0] = true);
        fixture.scheduler.runUntil("the partition is deleted", () -> done[0], 10_000);
        fixture.scheduler.runFor(5_000);
        int handles = fixture.handles();
        fixture.disk.faults().heal();
        assertEquals(
                List.of(),
                fixture.disk.list(LogFixture.DIRECTORY).stream()
                        .filter(name -> name.startsWith("events"))
                        .toList(),
                "without handle " + n);
        assertEquals(List.of(), fixture.diskFailures);
        fixture.killAndStart();
        assertEquals(List.of(), List.copyOf(fixture.store.found()));
        return handles;
    }
}
