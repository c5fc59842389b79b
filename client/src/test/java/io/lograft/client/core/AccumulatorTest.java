package io.lograft.client.core;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.lograft.base.Backoff;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.v1.Acks;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AccumulatorTest {
    private static final int RECORD_BYTES = 1_000;
    private static final long CHARGE = Accumulator.charge(null, new byte[RECORD_BYTES], List.of());
    private static final long LINGER_MS = 60_000;
    private static final RecordCallback NOBODY = new RecordCallback() {
        @Override
        public void onAcknowledged(TopicPartition partition, long offset) {}

        @Override
        public void onFailed(LograftException why) {}
    };

    private final TopicView topic =
            new TopicView(new TopicId(1, 2), "flights", List.of(StickyPartitionsTest.view(0, true)), Map.of(), 1);

    /** Room for six records, in batches of four. */
    private final Accumulator accumulator = accumulator(6 * CHARGE);

    private static Accumulator accumulator(long bufferBytes) {
        return new Accumulator(
                new ProducerSettings(
                        4 * RECORD_BYTES + 200,
                        LINGER_MS,
                        bufferBytes,
                        1 << 20,
                        120_000,
                        30_000,
                        5,
                        Acks.ACKS_ALL,
                        true,
                        Compression.NONE,
                        0,
                        new Backoff(20, 1_000)),
                null,
                new SimNode(new SimScheduler(1), "client").clock(),
                new SimScheduler(1).rng("accumulator"),
                () -> {});
    }

    private boolean append() {
        return accumulator.tryAppend(topic, 0, 1, null, new byte[RECORD_BYTES], List.of(), NOBODY);
    }

    @Test
    void aBatchIsFilledFurtherOnceTheOneBeforeItMadeRoom() throws InterruptedException {
        for (int i = 0; i < 6; i++) {
            assertTrue(append());
        }
        assertFalse(append());
        PartitionQueue queue = accumulator.takeSignalled().get(0);
        ProducerBatch first = accumulator.poll(queue, 0, false, 0);
        assertEquals(4, first.recordCount());

        accumulator.release(first);
        accumulator.awaitSpace(CHARGE, TimeUnit.SECONDS.toNanos(10));
        assertTrue(append());
        assertTrue(append());
        assertEquals(4, queue.open.recordCount());
    }

    @Test
    void theNextBatchIsCompressedWhileTheOnlyOneIsInFlight() {
        ProducerSettings settings = new ProducerSettings(
                RECORD_BYTES,
                LINGER_MS,
                1 << 20,
                1 << 20,
                120_000,
                30_000,
                1,
                Acks.ACKS_ALL,
                true,
                Compression.GZIP,
                Compression.GZIP.minLevel(),
                new Backoff(20, 1_000),
                ProducerSettings.MERGED_BYTES_DEFAULT);
        List<Runnable> work = new ArrayList<>();
        BatchCompressors compressors =
                new BatchCompressors(settings.compression(), settings.compressionLevel(), work::add);
        SimNode node = new SimNode(new SimScheduler(1), "client");
        Accumulator compressing = new Accumulator(settings, compressors, node.clock(), node.rng("sticky"), () -> {});
        for (int i = 0; i < 20; i++) {
            assertTrue(compressing.tryAppend(topic, 0, 1, null, new byte[RECORD_BYTES], List.of(), NOBODY));
        }
        PartitionQueue queue = compressing.takeSignalled().get(0);

        for (int roundTrip = 0; roundTrip < 5; roundTrip++) {
            work.forEach(Runnable::run);
            work.clear();
            assertNotNull(compressing.poll(queue, 0, false, 3 * RECORD_BYTES), "round trip " + roundTrip);
        }
        compressors.close();
    }

    /** Senders of many topics take turns, and topics may have thousands of partitions. */
    @Test
    void aChangeOfTopicCostsNothingPerPartition() {
        int partitions = 10_000;
        List<TopicView> topics = List.of(wide("flights", 1, partitions), wide("weather", 2, partitions));
        Accumulator roomy = accumulator(1 << 20);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        int records = 0;
        while (records < 1_000) {
            TopicView next = topics.get(records++ % 2);
            assertTrue(roomy.tryAppend(next, 7, 1, null, new byte[1], List.of(), NOBODY));
        }
        long perRecord = (threads.getCurrentThreadAllocatedBytes() - before) / records;
        assertTrue(perRecord < partitions, perRecord + " bytes for each record");
    }

    private static TopicView wide(String name, long id, int partitions) {
        return new TopicView(
                new TopicId(1, id),
                name,
                Collections.nCopies(partitions, StickyPartitionsTest.view(0, true)),
                Map.of(),
                1);
    }

    @Test
    void whoeverWaitsInVainSendsWhatIsBeingFilled() throws InterruptedException {
        for (int i = 0; i < 6; i++) {
            append();
        }
        PartitionQueue queue = accumulator.takeSignalled().get(0);
        ProducerBatch first = accumulator.poll(queue, 0, false, 0);
        assertNull(accumulator.poll(queue, 0, false, 0), "the second one lingers");

        Thread sender = new Thread(() -> {
            try {
                accumulator.awaitSpace(CHARGE, TimeUnit.SECONDS.toNanos(60));
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        });
        sender.start();
        await().until(() -> !accumulator.takeSignalled().isEmpty());
        ProducerBatch second = accumulator.poll(queue, 0, false, 0);
        assertEquals(2, second.recordCount());
        accumulator.release(first);
        sender.join();
    }
}
