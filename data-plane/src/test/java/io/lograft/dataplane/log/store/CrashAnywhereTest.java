package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.disk.WholeFile;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.segment.SegmentHeader;
import io.lograft.dataplane.log.store.LogFixture.OpenLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The process, or the power, ends before each write, renaming, deletion and sync in turn of all that makes a log smaller:
 * the next start finds every record that had to stay, and the work comes to its end.
 */
final class CrashAnywhereTest {
    private static final int RECORDS = 60;
    private static final int KEYS = 7;
    private static final int TARGET = 37;
    private static final int DAMAGED = 25;
    private static final long WORK_MS = LoopLogs.RETENTION_MS + 8_000;

    /** What is going on when the end comes. */
    private enum Work {
        COMPACTION {
            @Override
            void begin(LogFixture fixture, OpenLog log) {
                log.log.noteHighWatermark(RECORDS);
            }

            @Override
            boolean mustStay(int offset, long start) {
                return offset >= RECORDS - KEYS;
            }
        },
        RETENTION {
            @Override
            void begin(LogFixture fixture, OpenLog log) {
                log.log.noteHighWatermark(RECORDS);
            }
        },
        DELETED_RECORDS {
            @Override
            void begin(LogFixture fixture, OpenLog log) {
                log.log.advanceStartOffset(TARGET);
            }
        },
        TRUNCATION {
            @Override
            void begin(LogFixture fixture, OpenLog log) {
                log.log.truncateTo(TARGET, () -> {});
            }

            @Override
            boolean mustStay(int offset, long start) {
                return offset < TARGET;
            }
        },
        REPAIR {
            @Override
            void prepare(LogFixture fixture) {
                flip(fixture);
            }

            @Override
            void begin(LogFixture fixture, OpenLog log) {
                LogFixture.Read read = new LogFixture.Read() {
                    @Override
                    public void onError(ErrorCode code, String text) {
                        fixture.loop.execute(() -> log.log.close(() -> fixture.store.repair(LogFixture.ID, () -> {})));
                    }
                };
                log.log.read(DAMAGED, RECORDS, 1, read);
            }

            @Override
            OpenLog again(LogFixture fixture, OpenLog log) {
                // A replay of the journal overwrites the damage.
                boolean replayed =
                        fixture.journalFileBytes > 0 && log.read(DAMAGED, RECORDS, 1).error == ErrorCode.NONE;
                if (replayed || log.log.endOffset() < RECORDS) {
                    return log;
                }
                assertEquals(ErrorCode.STORAGE_ERROR, log.read(DAMAGED, RECORDS, 1).error);
                fixture.scheduler.runFor(100);
                log.closed();
                boolean[] repaired = new boolean[1];
                fixture.store.repair(LogFixture.ID, () -> repaired[0] = true);
                fixture.scheduler.runUntil("the log is repaired", () -> repaired[0], 5_000);
                return fixture.open(LogFixture.ID, config()).writable();
            }

            @Override
            boolean mustStay(int offset, long start) {
                return offset < DAMAGED;
            }
        };

        void prepare(LogFixture fixture) {}

        /** After the next start, where the end came before anything of the work was on the disk. */
        OpenLog again(LogFixture fixture, OpenLog log) {
            return log;
        }

        /** On the log's loop. */
        void begin(LogFixture fixture, OpenLog log) {}

        boolean mustStay(int offset, long start) {
            return offset >= start;
        }

        LogConfig config() {
            long retentionBytes = this == RETENTION ? 9_000 : -1;
            boolean compact = this == COMPACTION;
            LogConfig.Compaction always = new LogConfig.Compaction(0, 0, Long.MAX_VALUE, 1);
            return new LogConfig(4_000, 1L << 40, -1, retentionBytes, 1 << 20, false, compact, !compact, always);
        }
    }

    private static String value(int offset) {
        return offset + "z".repeat(300);
    }

    private static void flip(LogFixture fixture) {
        try {
            LogFiles files = new LogFiles(
                    fixture.disk, fixture.node.clock(), fixture.node.rng("flip"), fixture.directory(), LogFixture.ID);
            long base = files.segments().stream()
                    .filter(offset -> offset <= DAMAGED)
                    .reduce((a, b) -> b)
                    .orElseThrow();
            int batch = Batches.keyed("key", value(DAMAGED)).remaining();
            fixture.disk.flipBit(files.log(base), 8 * (SegmentHeader.BYTES + (DAMAGED - base) * batch + 100));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static LogFixture written(Work work, boolean journal) {
        LogFixture fixture = new LogFixture(9);
        fixture.journalFileBytes = journal ? 1 << 20 : 0;
        fixture.tailBytes = 0;
        fixture.start();
        OpenLog log = fixture.open(LogFixture.ID, work.config()).writable();
        for (int i = 0; i < RECORDS; i++) {
            ByteBuffer batch = Batches.keyed("k" + i % KEYS, value(i));
            log.appended(1, batch);
            fixture.scheduler.runFor(20);
        }
        log.synced();
        fixture.scheduler.runFor(1_500);
        work.prepare(fixture);
        fixture.loop.execute(() -> work.begin(fixture, log));
        return fixture;
    }

    /** The process ends before the n-th operation that changes the disk; false if there are not so many. */
    private static boolean dieBefore(int n, boolean power, LogFixture fixture) {
        int[] operations = new int[1];
        Predicate<Path> deadly = path -> {
            if (operations[0]++ == n) {
                if (power) {
                    fixture.node.crash();
                }
                fixture.node.fatal("the test ends it", null);
            }
            return false;
        };
        fixture.disk.faults().failWrites(deadly);
        fixture.disk.faults().failForces(deadly);
        fixture.scheduler.runFor(WORK_MS);
        fixture.disk.faults().heal();
        return !fixture.node.isAlive();
    }

    @ParameterizedTest
    @EnumSource(Work.class)
    void losesNothingWhereverItEnds(Work work) {
        endEverywhere(work, false);
    }

    @ParameterizedTest
    @EnumSource(Work.class)
    void losesNothingWithAJournal(Work work) {
        endEverywhere(work, true);
    }

    private static void endEverywhere(Work work, boolean journal) {
        for (boolean power : new boolean[] {false, true}) {
            boolean died = true;
            int n = 0;
            for (; died; n++) {
                LogFixture fixture = written(work, journal);
                died = dieBefore(n, power, fixture);
                fixture.node.kill();
                fixture.node.restart();
                fixture.start();
                String what = work + (power ? ", power cut" : ", killed") + " before operation " + n;
                OpenLog log = work.again(
                        fixture, fixture.open(LogFixture.ID, work.config()).writable());
                check(work, log, what);
                log.on(() -> log.log.noteHighWatermark(log.log.endOffset()));
                fixture.scheduler.runFor(2 * WORK_MS);
                check(work, log, what + ", later");
                assertEquals(List.of(), unfinished(fixture), what);
                assertEquals(List.of(), fixture.diskFailures, what);
            }
            assertTrue(n > 8 && n < 1_000, work + " took " + n + " operations");
        }
    }

    private static List<String> unfinished(LogFixture fixture) {
        return fixture.files().stream()
                .filter(name -> name.endsWith(LogFiles.STAGED_SUFFIX)
                        || name.endsWith(LogFiles.REPLACING_SUFFIX)
                        || name.endsWith(WholeFile.TEMPORARY_SUFFIX))
                .toList();
    }

    /** What is there is what was written, in its order, and nothing is missing that had to stay. */
    private static void check(Work work, OpenLog log, String what) {
        List<String> found = log.values(10_000);
        long start = log.log.logStartOffset();
        List<String> written = IntStream.range(0, RECORDS)
                .mapToObj(CrashAnywhereTest::value)
                .filter(found::contains)
                .toList();
        assertEquals(written, found, what);
        List<String> missing = new ArrayList<>();
        for (int offset = 0; offset < RECORDS; offset++) {
            if (work.mustStay(offset, start) && !found.contains(value(offset))) {
                missing.add(Integer.toString(offset));
            }
        }
        assertEquals(List.of(), missing, what + " begins at " + start + " and lacks these offsets");
    }
}
