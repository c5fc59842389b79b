package io.lograft.dataplane.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.CheckedProduce;
import io.lograft.dataplane.api.KeyReply;
import io.lograft.dataplane.index.IdPages;
import io.lograft.dataplane.index.IndexResources;
import io.lograft.dataplane.index.ReplicaIndexes;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.Indexing;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.store.SimulatedLog;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.MessageIds;
import io.lograft.proto.batch.RecordCompressor;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.AppendChecks;
import io.lograft.proto.v1.AppendCondition;
import io.lograft.proto.v1.AppendVerdict;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReadKeyResponse;
import io.lograft.proto.v1.ReceivedRecord;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads by key and conditions on a log whose reads can be held up, as in an outage of the object store. */
class IndexTasksTest {
    private final SimulatedLog stored = new SimulatedLog();
    private final List<Runnable> heldReads = new ArrayList<>();
    private long heldOffset = -1;

    private final ReplicaLog log = (ReplicaLog) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ReplicaLog.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("readCommitted") && arguments[0].equals(heldOffset)) {
                    heldReads.add(() -> stored.log()
                            .readCommitted(heldOffset, (long) arguments[1], 1, (ReplicaLog.ReadCallback) arguments[3]));
                    return null;
                }
                return method.invoke(stored.log(), arguments);
            });

    private final ReplicaIndexes indexes =
            new ReplicaIndexes(log, new IndexResources(stored.loop(), new IdPages(1 << 20), 1 << 18));
    private final IndexTasks tasks = new IndexTasks(stored.loop(), log, indexes);

    @Test
    void aBatchWithMoreKeysThanFitInMemoryIsIndexedWholly() {
        stored.commit(batch(
                Compression.ZSTD,
                Stream.concat(Collections.nCopies(70_000, "").stream(), Stream.of("late"))
                        .toList()));
        stored.commit(batch(Compression.NONE, List.of("next")));
        enableIndex();

        assertEquals(List.of(70_000L), read("late", 1_000).offsets());
    }

    @Test
    void aSlowReadReturnsWhatItHasAndTakesNoMemoryAfterwards() {
        for (int i = 0; i < 3; i++) {
            stored.commit(batch(Compression.NONE, List.of("key", "other".repeat(100))));
        }
        enableIndex();
        heldOffset = 4;

        Reading reading = read("key", 2_100);
        assertEquals(List.of(0L, 2L), reading.offsets());
        assertEquals(3, reading.result.getNextOffset());
        assertTrue(reading.result.getSkippedBytes() > 800, reading.result::toString);

        long reserved = reading.reserved;
        stored.run(heldReads.get(0), 100);
        assertEquals(reserved, reading.reserved);
    }

    @Test
    void aConditionThatCannotBeCheckedRefusesOnlyItsOwnRequest() {
        stored.commit(batch(Compression.NONE, List.of("cold")));
        stored.commit(batch(Compression.NONE, List.of("warm")));
        enableIndex();
        heldOffset = 0;

        AppendChecks checks = AppendChecks.newBuilder()
                .setPartitionCount(1)
                .addAllUnitRecords(List.of(1, 1, 1))
                .addConditions(AppendCondition.newBuilder().setRecord(0).setExpectedKeyOffset(0))
                .addConditions(AppendCondition.newBuilder().setRecord(1).setExpectedKeyOffset(1))
                .build();
        AppendVerdict verdict = append(checks, List.of("cold", "warm", "plain"));

        assertEquals(List.of(-1L, 2L, 3L), verdict.getOffsetsList());
        assertTrue(verdict.getRefusals(0).getError().getRetriable());
        assertEquals(4, log.endOffset());
    }

    @Test
    void aTruncationForgetsIdsAndKeys() {
        stored.commit(batch(Compression.NONE, List.of("kept")));
        enableIndex();
        AppendChecks unconditional =
                AppendChecks.newBuilder().setPartitionCount(1).addUnitRecords(1).build();
        assertEquals(List.of(1L), append(unconditional, List.of("lost")).getOffsetsList());
        stored.run(indexes::catchUp, 100);

        stored.truncate(1);
        stored.run(indexes::onCut, 100);
        stored.commit(batch(Compression.NONE, List.of("other")));

        assertEquals(List.of(1L), read("other", 100).offsets());
        assertEquals(List.of(2L), append(unconditional, List.of("lost")).getOffsetsList());
    }

    private AppendVerdict append(AppendChecks checks, List<String> keys) {
        Appending appending = new Appending(checks);
        PendingProduce produce = new PendingProduce(Acks.ALL, Long.MAX_VALUE, batch(Compression.NONE, keys), null);
        stored.run(() -> new CheckedAppend(tasks, appending, produce, appending).start(), 4_100);
        return appending.verdict;
    }

    private void enableIndex() {
        LogConfig c = new LogConfig(1 << 20, 1_000, -1, -1, 1 << 20, false, false, true);
        stored.run(
                () -> indexes.configure(new LogConfig(
                        c.segmentBytes(),
                        c.segmentMs(),
                        -1,
                        -1,
                        c.maxMessageBytes(),
                        false,
                        false,
                        true,
                        c.compaction(),
                        c.timestamps(),
                        c.compression(),
                        0,
                        c.flushMessages(),
                        c.flushMs(),
                        c.tiering(),
                        new Indexing(60_000, true))),
                5_000);
    }

    private Reading read(String key, long ms) {
        Reading reading = new Reading();
        ReadKeyRequest query = ReadKeyRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setLimit(10)
                .setTimeoutMs(30_000)
                .build();
        stored.run(() -> new KeyRead(tasks, query, reading).start(), ms);
        return reading;
    }

    /** Each key is also its record's message ID. */
    private static ByteBuffer batch(Compression compression, List<String> keys) {
        BatchBuilder builder = new BatchBuilder(1_024, Integer.MAX_VALUE);
        for (String key : keys) {
            byte[] bytes = key.getBytes(UTF_8);
            builder.tryAppend(
                    1,
                    bytes,
                    null,
                    compression == Compression.NONE ? List.of(new RecordHeader(MessageIds.HEADER, bytes)) : List.of());
        }
        if (compression != Compression.NONE) {
            try (RecordCompressor compressor = RecordCompressor.of(compression)) {
                builder.compress(compressor);
            }
        }
        return builder.build(BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE);
    }

    private static final class Reading implements KeyReply {
        ReadKeyResponse result;
        long reserved;

        List<Long> offsets() {
            return result.getRecordsList().stream()
                    .map(ReceivedRecord::getOffset)
                    .toList();
        }

        @Override
        public boolean reserve(long bytes) {
            reserved = bytes;
            return true;
        }

        @Override
        public void onRecords(ReadKeyResponse response) {
            result = response;
        }

        @Override
        public void onError(ErrorCode code, String message) {
            throw new AssertionError(message);
        }
    }

    private static final class Appending implements CheckedAppend.Leader, CheckedProduce {
        private final AppendChecks checks;
        AppendVerdict verdict;

        Appending(AppendChecks checks) {
            this.checks = checks;
        }

        @Override
        public AppendChecks checks() {
            return checks;
        }

        @Override
        public int partitionCount() {
            return 1;
        }

        @Override
        public void onVerdict(AppendVerdict decided) {
            verdict = decided;
        }

        @Override
        public int epoch() {
            return 0;
        }

        @Override
        public boolean mayBeReplaced() {
            return false;
        }

        @Override
        public void append(PendingProduce produce, Function<ByteBuffer, AppendResult> write) {
            conclude(produce, write.apply(produce.batch()));
        }

        @Override
        public void conclude(PendingProduce produce, AppendResult result) {
            assertEquals(ErrorCode.NONE, result.error(), result.message());
        }
    }
}
