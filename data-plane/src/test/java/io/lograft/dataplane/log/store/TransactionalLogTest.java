package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.transaction.TransactionIndex;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TransactionalLogTest {
    private static final LogConfig COMPACTED = new LogConfig(
            4_000,
            10_000_000,
            -1,
            -1,
            1 << 20,
            false,
            true,
            false,
            new LogConfig.Compaction(0, 0, Long.MAX_VALUE, 1_000_000));
    private static final LogConfig RETAINED = new LogConfig(4_000, 10_000_000, -1, -1, 1 << 20, false, false, true);

    private final LogFixture fixture = LogFixture.started(5);
    private final Map<Long, Integer> sequences = new HashMap<>();
    private LogFixture.OpenLog log;

    @Test
    void theLastStableOffsetWaitsForTheMarkerToBeReplicated() {
        open(RETAINED);
        write(1, "a=1");
        write(2, "b=1");
        end(1, true);
        assertEquals(0, log.log.lastStableOffset(2));
        assertEquals(1, log.log.lastStableOffset(3));
    }

    @Test
    void abortsAcrossSegmentsSurviveRestartsAndTheLossOfTheirFiles() throws IOException {
        open(RETAINED);
        write(1, "a=aborted");
        write(2, "b=kept");
        roll();
        write(1, "c=aborted");
        end(1, false);
        end(2, true);
        write(1, "d=kept");
        end(1, true);
        roll();
        for (String lost : List.of(".none", ".aborted", ".producers")) {
            assertEquals(List.of("b=kept", "d=kept"), committed(log));
            fixture.scheduler.runFor(2_000);
            List<String> files =
                    fixture.files().stream().filter(name -> name.endsWith(lost)).toList();
            assertEquals(lost.equals(".none"), files.isEmpty());
            for (String name : files) {
                fixture.disk.delete(fixture.directory().resolve(name));
            }
            fixture.killAndStart();
            open(RETAINED);
        }
        assertEquals(List.of("b=kept", "d=kept"), committed(log));
    }

    @Test
    void aTruncatedAbortIsForgotten() {
        open(RETAINED);
        write(1, "a=1");
        end(1, false);
        roll();
        log.truncated(1);
        assertEquals(0, log.log.lastStableOffset(1));
        end(1, true);
        assertEquals(List.of("a=1"), committed(log));
    }

    @Test
    void manyAbortsMoveToFiles() {
        open(LogFixture.CONFIG);
        for (int i = 0; i < TransactionIndex.PAGE_ENTRIES + 10; i++) {
            write(1, "a=" + i);
            end(1, i == 7);
        }
        log.synced();
        assertEquals(List.of("a=7"), committed(log));
        assertEquals(
                1,
                fixture.files().stream()
                        .filter(name -> name.endsWith(".aborted"))
                        .count());
    }

    @Test
    void loadedAbortsAreChargedToTheTailCacheAndKeepItsBound() {
        fixture.tailBytes = 1 << 20;
        List<LogFixture.OpenLog> logs = new ArrayList<>();
        for (int partition = 0; partition < 3; partition++) {
            sequences.clear();
            log = fixture.open(new TopicIdPartition(LogFixture.ID.topicId(), partition), LogFixture.CONFIG)
                    .writable();
            for (int i = 0; i < TransactionIndex.PAGE_ENTRIES; i++) {
                write(1, "a=" + i);
                end(1, false);
            }
            logs.add(log.synced());
        }
        logs.forEach(LogFixture.OpenLog::closed);
        fixture.stopAndStart();

        for (LogFixture.OpenLog closed : logs) {
            assertEquals(List.of(), committed(fixture.open(closed.log.id(), LogFixture.CONFIG)));
            long used = fixture.tailCache.usedBytes();
            assertTrue(used > 100_000 && used <= fixture.tailBytes / 4, used + " bytes");
        }
    }

    @Test
    void compactionKeepsTheCommittedValueAndStopsAtAnOpenTransaction() {
        open(COMPACTED);
        write(1, "a=old");
        end(1, true);
        write(1, "a=new");
        end(1, true);
        write(1, "a=aborted");
        end(1, false);
        roll();
        write(1, "a=open");
        roll();
        upkeep();
        end(1, false);
        assertEquals(List.of("a=new"), committed(log));
        assertEquals(2, batches(log).stream().filter(RecordBatch::isControl).count());
    }

    @Test
    void aReplicaThatMissedARemovedMarkerEndsTheTransaction() {
        open(COMPACTED);
        LogFixture.OpenLog follower = fixture.open(new TopicIdPartition(LogFixture.ID.topicId(), 1), RETAINED)
                .writable();
        write(1, "a=aborted");
        copyTo(follower);
        end(1, false);
        write(1, "b=kept");
        end(1, true);
        roll();
        upkeep();
        assertTrue(batches(log).stream().anyMatch(EmptyBatch::endsTransactions));
        copyTo(follower);
        assertEquals(List.of("b=kept"), committed(follower));
    }

    @Test
    void retentionAndExpirySpareAnOpenTransaction() {
        fixture.producerExpirationMs = 1_000;
        fixture.stopAndStart();
        open(new LogConfig(4_000, 10_000_000, -1, 1, 1 << 20, false, false, true));
        write(1, "a=1");
        roll();
        upkeep();
        assertEquals(0, log.log.logStartOffset());
        assertEquals(0, log.log.producers().stateOf(1).getTransactionStartOffset());
        end(1, false);
        roll();
        upkeep();
        assertTrue(log.log.logStartOffset() > 0);
        assertEquals(0, fixture.producers.usedBytes());
        assertFalse(fixture.files().toString().contains(".aborted"));
    }

    private void open(LogConfig config) {
        log = fixture.open(LogFixture.ID, config).writable();
    }

    private void upkeep() {
        fixture.scheduler.runFor(3 * LoopLogs.RETENTION_MS);
    }

    private static BatchBuilder record(String text) {
        BatchBuilder builder = new BatchBuilder(64, Integer.MAX_VALUE);
        builder.tryAppend(1_000, new byte[] {(byte) text.charAt(0)}, text.getBytes(StandardCharsets.UTF_8), List.of());
        return builder;
    }

    private void write(long producerId, String text) {
        ByteBuffer batch = record(text).build(producerId, (short) 0, sequences.merge(producerId, 1, Integer::sum) - 1);
        RecordBatch.of(batch).setTransactional();
        log.appended(1, batch);
    }

    private void end(long producerId, boolean commit) {
        log.appended(1, TransactionMarker.of(producerId, (short) 0, commit, 1, 1_000));
    }

    private void roll() {
        for (int i = 0; i < 2; i++) {
            log.appended(1, record("x".repeat(3_900)).build(-1, (short) -1, -1));
            fixture.scheduler.runFor(100);
        }
        log.synced().on(() -> log.log.noteHighWatermark(log.log.endOffset()));
    }

    private void copyTo(LogFixture.OpenLog follower) {
        while (follower.log.endOffset() < log.log.endOffset()) {
            log.read(follower.log.endOffset(), Long.MAX_VALUE, 1)
                    .batches
                    .forEach(batch ->
                            assertEquals(ErrorCode.NONE, follower.follow(batch).error()));
        }
    }

    private List<RecordBatch> batches(LogFixture.OpenLog from) {
        List<RecordBatch> batches = new ArrayList<>();
        long stable = from.log.lastStableOffset(from.log.endOffset());
        for (long next = from.log.logStartOffset(); next < stable; ) {
            long offset = next;
            LogFixture.Read read = new LogFixture.Read();
            from.on(() -> from.log.readCommitted(offset, stable, 1 << 20, read));
            fixture.scheduler.runUntil("the read ends", () -> read.next > offset, 10_000);
            for (ByteBuffer run : read.batches) {
                for (int at = run.position(); at < run.limit(); at += RecordBatch.sizeAt(run, at)) {
                    batches.add(new RecordBatch().wrap(run, at));
                }
            }
            next = read.next;
        }
        return batches;
    }

    private List<String> committed(LogFixture.OpenLog from) {
        return batches(from).stream()
                .filter(RecordBatch::hasTransactionalRecords)
                .map(batch -> new RecordCursor().reset(batch))
                .filter(RecordCursor::next)
                .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                .toList();
    }
}
