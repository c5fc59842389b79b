package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Backoff;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.Acks;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A partition with a backlog sends its waiting batches as one, and no record fares worse for it. */
class MergedBatchesTest {
    private static final int RECORD_BYTES = 1_000;
    private static final int BATCH_BYTES = 64 << 10;
    private static final int MERGED_BYTES = ProducerSettings.MERGED_BYTES_DEFAULT;
    private static final int BATCH_RECORDS = 64;
    private static final int BACKLOG = 8_000;
    private static final long DELIVERY_MS = 120_000;

    @ParameterizedTest
    @EnumSource(Compression.class)
    void aBacklogTravelsInLargeBatches(Compression codec) {
        Run run = new Run(MERGED_BYTES, true, codec, 1);
        run.send(BACKLOG);
        run.awaitAll();

        run.assertAllWritten();
        assertTrue(run.largest() >= 7 * BATCH_RECORDS, run.counts().toString());
        assertTrue(run.largest() * RECORD_BYTES <= MERGED_BYTES);
        assertTrue(
                run.counts().size() < BACKLOG / BATCH_RECORDS / 2, run.counts().toString());
        assertTrue(run.log().stream().allMatch(batch -> batch.header().compression() == codec));
    }

    @Test
    void atLowRatesBatchesAndLatenciesAreTheSame() {
        List<Run> runs =
                List.of(new Run(MERGED_BYTES, true, Compression.NONE, 1), new Run(0, true, Compression.NONE, 1));
        for (Run run : runs) {
            for (int i = 0; i < 500; i++) {
                run.send(i == 400 ? 5 * BATCH_RECORDS : i % 3);
                run.scheduler.runFor(i % 17);
            }
            run.awaitAll();
        }

        assertEquals(runs.get(1).counts(), runs.get(0).counts());
        assertEquals(runs.get(1).acknowledgedMs, runs.get(0).acknowledgedMs);
    }

    @ParameterizedTest
    @CsvSource({"0, true", MERGED_BYTES + ", false"})
    void aChosenBatchSizeOrNoIdempotenceMergesNothing(int mergedBytesMax, boolean idempotent) {
        Run run = new Run(mergedBytesMax, idempotent, Compression.NONE, 1);
        run.send(BACKLOG);
        run.awaitAll();

        assertEquals(BATCH_RECORDS, run.largest());
    }

    /** A larger window would only wait longer at a quota or on a slow link, until its requests time out. */
    @Test
    void aSlowPartitionKeepsSmallBatches() {
        Run run = new Run(MERGED_BYTES, true, Compression.NONE, 1);
        run.cluster.faults().set(0, 0, 0, 9_000);
        run.send(BACKLOG / 4);
        run.awaitAll();

        run.assertAllWritten();
        assertEquals(BATCH_RECORDS, run.largest());
    }

    @Test
    void aKnownLimitOfTheTopicIsKept() {
        Run run = new Run(MERGED_BYTES, true, Compression.NONE, 1);
        run.cluster.configureTopics(Map.of("max.message.bytes", "200000"));
        // The fake brokers report a topic when its partitions change.
        run.cluster.addPartition("flights", 1);
        run.scheduler.runFor(5_000);
        run.send(1);
        run.scheduler.runFor(1_000);
        run.refuse(ErrorCode.BATCH_TOO_LARGE, batch -> batch.sizeInBytes() > 200_000);
        run.send(BACKLOG);
        run.awaitAll();

        assertEquals(3 * BATCH_RECORDS, run.largest());
        assertEquals(0, run.refusals);
    }

    @ParameterizedTest
    @CsvSource({"BATCH_TOO_LARGE, NONE", "BATCH_TOO_LARGE, ZSTD", "THROTTLED, NONE"})
    void aMergedBatchThatIsRefusedForItsSizeIsSentInItsParts(ErrorCode refusal, Compression codec) {
        Run run = new Run(MERGED_BYTES, true, codec, 1);
        run.send(BACKLOG);
        run.scheduler.runUntil("batches are merged", () -> run.largest() > 4 * BATCH_RECORDS, 10_000);
        run.refuse(refusal, batch -> batch.recordCount() > BATCH_RECORDS);
        run.awaitAll();

        run.assertAllWritten();
        assertTrue(run.refusals > 0);
        assertTrue(run.log().stream().allMatch(batch -> batch.header().compression() == codec));
        assertEquals(
                1,
                run.log().stream()
                        .map(batch -> batch.header().producerId())
                        .distinct()
                        .count(),
                "a transaction could not continue under another producer ID");
    }

    @Test
    void anInvalidRecordFailsTheSameRecordsAsWithoutMerging() {
        List<Run> runs =
                List.of(new Run(MERGED_BYTES, true, Compression.NONE, 1), new Run(0, true, Compression.NONE, 1));
        for (Run run : runs) {
            run.refuse(ErrorCode.INVALID_BATCH, batch -> numbers(batch).contains(BACKLOG - 1_000));
            run.send(BACKLOG);
            run.awaitAll();
        }

        assertEquals(2, runs.get(0).refusals);
        assertEquals(BATCH_RECORDS, runs.get(0).failed.size());
        assertEquals(runs.get(1).failed, runs.get(0).failed);
        assertEquals(runs.get(1).written(), runs.get(0).written());
    }

    @Test
    void aFlushWaitsForEveryPart() {
        Run run = new Run(MERGED_BYTES, true, Compression.NONE, 1);
        run.send(BACKLOG + 1);
        CompletableFuture<Integer> flushed = run.producer.accumulator().flush().thenApply(done -> run.offsets.size());
        run.awaitAll();

        assertEquals(BACKLOG + 1, flushed.getNow(0));
    }

    @Test
    void recordsWithoutAKeyGoWhereTheyWouldWithoutMerging() {
        List<Run> runs =
                List.of(new Run(MERGED_BYTES, true, Compression.NONE, 9), new Run(0, true, Compression.NONE, 9));
        for (Run run : runs) {
            run.partition = -1;
            run.send(3 * BACKLOG);
            run.awaitAll();
        }

        assertTrue(runs.get(0).largest() > BATCH_RECORDS);
        assertEquals(runs.get(1).written(), runs.get(0).written());
    }

    @Test
    void mergingMakesNoRecordExpireEarlyAndNoneMuchLater() {
        Run run = new Run(MERGED_BYTES, true, Compression.NONE, 1);
        Accumulator accumulator =
                new Accumulator(run.settings, null, run.client.loop().clock(), run.scheduler.rng("sticky"), () -> {});
        long startMs = run.client.loop().clock().monotonicMs();
        for (int pauseMs : new int[] {0, 60, 60, 0}) {
            run.send(accumulator, BATCH_RECORDS);
            run.scheduler.runFor(pauseMs);
        }
        CompletableFuture<Void> flushed = accumulator.flush();
        PartitionQueue queue = accumulator.takeSignalled().get(0);

        List<String> batches = new ArrayList<>();
        while (!flushed.isDone()) {
            ProducerBatch batch = accumulator.poll(queue, startMs, false, MERGED_BYTES);
            batches.add(batch.parts().size() + " at " + (batch.createdMs() - startMs));
            accumulator.release(batch);
        }
        assertEquals(List.of("1 at 0", "2 at 60", "1 at 120"), batches);
    }

    /** The number of each record, which its timestamp and value must agree on. */
    private static List<Integer> numbers(RecordBatch batch) {
        List<Integer> numbers = new ArrayList<>();
        RecordCursor cursor = new RecordCursor().reset(batch);
        while (cursor.next()) {
            int number = ByteBuffer.wrap(cursor.value()).getInt();
            assertEquals(timestampMs(number), cursor.timestamp());
            assertArrayEquals(value(number), cursor.value());
            assertEquals("h", cursor.headers().get(0).key());
            numbers.add(number);
        }
        return numbers;
    }

    private static byte[] value(int number) {
        return ByteBuffer.allocate(RECORD_BYTES).putInt(number).array();
    }

    private static long timestampMs(int number) {
        return 1_000_000L + number / 10;
    }

    /** One producer, and what it was told of each record. */
    private static final class Run {
        private final SimScheduler scheduler = new SimScheduler(1);
        private final FakeCluster cluster = new FakeCluster(scheduler);
        private final SimClient client = new SimClient(cluster, "client");
        private final ProducerSettings settings;
        private final ProducerCore producer;
        private final Map<Integer, Long> offsets = new HashMap<>();
        private final List<Long> acknowledgedMs = new ArrayList<>();
        private final Map<Integer, ErrorCode> failed = new HashMap<>();
        private int partition;
        private int sent;
        private int refusals;

        Run(int mergedBytesMax, boolean idempotent, Compression codec, int partitions) {
            cluster.createTopic("flights", partitions);
            settings = new ProducerSettings(
                    BATCH_BYTES,
                    5,
                    32 << 20,
                    1 << 20,
                    DELIVERY_MS,
                    30_000,
                    5,
                    Acks.ACKS_ALL,
                    idempotent,
                    codec,
                    codec.minLevel(),
                    new Backoff(20, 1_000),
                    mergedBytesMax);
            producer = client.producer(settings);
            CompletableFuture<TopicView> found = client.metadata().topic("flights", 5_000);
            scheduler.runUntil("the topic is known", found::isDone, 5_000);
            cluster.faults().validateWith(batch -> {
                assertTrue(batch.sizeInBytes() <= MERGED_BYTES);
                return ErrorCode.NONE;
            });
        }

        void refuse(ErrorCode code, Predicate<RecordBatch> which) {
            cluster.faults().validateWith(batch -> {
                boolean refused = which.test(batch);
                refusals += refused ? 1 : 0;
                return refused ? code : ErrorCode.NONE;
            });
        }

        void send(int records) {
            send(producer.accumulator(), records);
        }

        void send(Accumulator accumulator, int records) {
            TopicView topic = client.metadata().view().topic("flights");
            for (int i = 0; i < records; i++) {
                int number = sent++;
                assertTrue(accumulator.tryAppend(
                        topic,
                        partition,
                        timestampMs(number),
                        null,
                        value(number),
                        List.of(new RecordHeader("h", null)),
                        new Outcome(number)));
            }
        }

        void awaitAll() {
            scheduler.runUntil(
                    "the buffer is empty", () -> producer.accumulator().usedBytes() == 0, DELIVERY_MS);
            assertEquals(sent, offsets.size() + failed.size());
        }

        void assertAllWritten() {
            assertEquals(IntStream.range(0, sent).boxed().toList(), written());
            assertEquals(Map.of(), failed);
            offsets.forEach((number, offset) -> assertEquals((long) number, offset));
        }

        List<StoredBatch> log() {
            return cluster.partitions().stream()
                    .flatMap(each -> each.log().stream())
                    .toList();
        }

        List<Integer> written() {
            return log().stream()
                    .flatMap(batch -> numbers(batch.header()).stream())
                    .toList();
        }

        List<Integer> counts() {
            return log().stream().map(batch -> batch.header().recordCount()).toList();
        }

        int largest() {
            return counts().stream().max(Integer::compare).orElse(0);
        }

        private final class Outcome implements RecordCallback {
            private final int number;

            Outcome(int number) {
                this.number = number;
            }

            @Override
            public void onAcknowledged(TopicPartition where, long offset) {
                offsets.put(number, offset);
                acknowledgedMs.add(scheduler.nowMs());
            }

            @Override
            public void onFailed(LograftException why) {
                failed.put(number, why.code());
            }
        }
    }
}
