package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.UpkeepFigures;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retention and compaction depend neither on further writes nor on sane producer timestamps. */
class IdleUpkeepTest {
    private static final long HOUR_MS = 3_600_000;

    private final LogFixture fixture = LogFixture.started(1);

    @ParameterizedTest
    @CsvSource({
        "1798000000000000, false",
        "1798000000000000, true",
        "9223372036854775807, true",
        "-1, false",
        "-7, true"
    })
    void recordsWithUnusableTimestampsExpireByTheTimeOfTheirAppend(long timestampMs, boolean restart) {
        LogConfig config = new LogConfig(500, Long.MAX_VALUE, HOUR_MS, -1, 1 << 20, false, false, true);
        LogFixture.OpenLog log = write(
                config,
                Stream.generate(() -> Batches.at(timestampMs, "v")).limit(20).toList());
        assertTrue(log.log.size().segments() > 1);
        fixture.scheduler.runFor(HOUR_MS * 9 / 10);
        assertEquals(0, log.log.logStartOffset());
        if (restart) {
            fixture.killAndStart();
            log = fixture.open(LogFixture.ID, config);
        }
        fixture.scheduler.runFor(HOUR_MS / 5);
        assertEquals(20, log.log.logStartOffset());
    }

    @ParameterizedTest
    @CsvSource({"1000, false", "1000, true", "1798000000000000, false", "1798000000000000, true"})
    void anIdleLogLosesOverwrittenValuesAndLaterItsTombstones(long timestampMs, boolean restart) {
        LogConfig config = new LogConfig(
                1 << 20,
                Long.MAX_VALUE,
                -1,
                -1,
                1 << 20,
                false,
                true,
                false,
                new LogConfig.Compaction(1, 1_000, 60_000, HOUR_MS));
        LogFixture.OpenLog log = write(
                config,
                List.of(
                        record(timestampMs, 1, new byte[1]),
                        record(timestampMs, 2, new byte[1]),
                        record(timestampMs, 1, new byte[1]),
                        record(timestampMs, 2, null)));
        for (List<Long> expected : List.of(List.of(2L, 3L), List.of(2L, 3L), List.of(2L))) {
            if (restart) {
                log.closed();
                fixture.stopAndStart();
                log = fixture.open(LogFixture.ID, config);
            }
            fixture.scheduler.runFor(HOUR_MS * 2 / 5);
            assertEquals(expected, offsets(log));
        }
        UpkeepFigures done = fixture.store.upkeep();
        fixture.scheduler.runFor(HOUR_MS);
        assertEquals(done, fixture.store.upkeep(), "no further pass runs");
    }

    private LogFixture.OpenLog write(LogConfig config, List<ByteBuffer> batches) {
        LogFixture.OpenLog log = fixture.open(LogFixture.ID, config).writable();
        for (ByteBuffer batch : batches) {
            log.appended(0, batch);
            fixture.scheduler.runFor(10);
        }
        log.synced().on(() -> log.log.noteHighWatermark(batches.size()));
        return log;
    }

    private static ByteBuffer record(long timestampMs, int key, byte[] value) {
        BatchBuilder builder = new BatchBuilder(64, 1_000);
        builder.tryAppend(timestampMs, new byte[] {(byte) key}, value, List.of());
        return builder.build(-1, (short) -1, -1);
    }

    private static List<Long> offsets(LogFixture.OpenLog log) {
        List<Long> offsets = new ArrayList<>();
        long next = 0;
        while (next < log.log.endOffset()) {
            LogFixture.Read read = log.read(next, log.log.endOffset(), 1);
            RecordCursor cursor = new RecordCursor().reset(RecordBatch.of(read.batches.get(0)));
            while (cursor.next()) {
                offsets.add(cursor.offset());
            }
            next = read.next;
        }
        return offsets;
    }
}
