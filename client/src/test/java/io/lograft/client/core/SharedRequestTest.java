package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Backoff;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.v1.Acks;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Batches of several partitions go to their common leader in one request. */
class SharedRequestTest {
    private static final int PARTITIONS = 6;
    private static final int LINGER_MS = 5;
    private static final int DELIVERY_MS = 120_000;
    private static final int REQUEST_MS = 30_000;
    private static final int LARGE_BYTES = 700 << 10;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final FakeCluster cluster = new FakeCluster(scheduler);
    private final SimClient client = new SimClient(cluster, "client");
    private ProducerCore producer;
    private TopicId id;
    private TopicView topic;

    @BeforeEach
    void connect() {
        producer = client.producer(new ProducerSettings(
                400,
                LINGER_MS,
                16 << 20,
                1 << 20,
                DELIVERY_MS,
                REQUEST_MS,
                5,
                Acks.ACKS_ALL,
                true,
                Compression.NONE,
                Compression.NONE.minLevel(),
                new Backoff(20, 20)));
        id = cluster.createTopic("flights", PARTITIONS);
        CompletableFuture<TopicView> found = client.metadata().topic("flights", 5_000);
        scheduler.runUntil("the topic is known", found::isDone, 5_000);
        topic = found.join();
        sendToAll(10);
        awaitAll();
    }

    @Test
    void whatIsDueTogetherGoesTogether() {
        int before = requests();
        sendToAll(10);
        awaitAll();
        assertEquals(cluster.brokers().size(), requests() - before);
    }

    @Test
    void aRequestStaysSmallEnoughForAnyNode() {
        int before = requests();
        sendToAll(LARGE_BYTES);
        awaitAll();
        assertEquals(PARTITIONS, requests() - before);
    }

    @Test
    void smallBatchesArePipelinedUntilAnAnswerIsLate() {
        cluster.faults().set(0, 0, 0, 9_000);
        int before = requests();
        for (int pauseMs : new int[] {20, 200}) {
            send(0, 10);
            scheduler.runFor(pauseMs);
        }
        assertEquals(2, requests() - before);

        for (int i = 0; i < 3; i++) {
            send(0, 10);
            scheduler.runFor(20);
        }
        assertEquals(2, requests() - before);

        cluster.faults().set(0, 0, 0, 1);
        awaitAll();
        assertEquals(3, requests() - before);
    }

    @Test
    void aLateAnswerHoldsBackNeitherFullBatchesNorFlushesNorOtherPartitions() {
        cluster.faults().set(0, 0, 0, 9_000);
        send(0, 10);
        scheduler.runFor(200);
        int before = requests();

        send(0, 400);
        scheduler.runFor(20);
        assertEquals(1, requests() - before);

        send(0, 10);
        assertFalse(producer.accumulator().flush().isDone());
        scheduler.runFor(20);
        assertEquals(2, requests() - before);

        send(3, 10);
        scheduler.runFor(20);
        assertEquals(3, requests() - before);
    }

    /** Partitions 0 and 3 have one leader, and get it back at the same time; only the first has waited for long. */
    @Test
    void aBatchThatHasWaitedForLongTakesNoTimeFromOthers() {
        FakePartition old = cluster.partition(new TopicIdPartition(id, 0));
        FakePartition fresh = cluster.partition(new TopicIdPartition(id, 3));
        int leader = old.leader();
        assertEquals(leader, fresh.leader());
        lead(old, PartitionView.NO_LEADER);
        lead(fresh, PartitionView.NO_LEADER);
        scheduler.runFor(1_000);
        send(0, 10);
        scheduler.runFor(DELIVERY_MS - 5_000);
        send(3, 10);
        scheduler.runFor(1_000);
        old.changeLeader(leader, scheduler.rng("old"));
        lead(fresh, leader);
        awaitAll();
        assertEquals(2, cluster.broker(leader).latestProduce().getBatchesCount());
        assertEquals(REQUEST_MS, cluster.broker(leader).latestProduce().getTimeoutMs());
    }

    private void lead(FakePartition partition, int leader) {
        partition.changeLeader(leader, scheduler.rng("election"));
        cluster.changed();
    }

    private int requests() {
        return cluster.brokers().stream().mapToInt(FakeBroker::produceRequests).sum();
    }

    private void sendToAll(int bytes) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            send(partition, bytes);
        }
    }

    private void send(int partition, int bytes) {
        assertTrue(producer.accumulator()
                .tryAppend(topic, partition, 0, null, new byte[bytes], List.of(), new Acknowledged()));
    }

    private void awaitAll() {
        scheduler.runUntil(
                "all records are acknowledged", () -> producer.accumulator().usedBytes() == 0, 10_000);
    }

    private static final class Acknowledged implements RecordCallback {
        @Override
        public void onAcknowledged(TopicPartition partition, long offset) {}

        @Override
        public void onFailed(LograftException why) {
            throw why;
        }
    }
}
