package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Backoff;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.v1.Acks;
import io.lograft.proto.v1.LeaderHint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What happens to one partition must not make the producer examine all the others. */
class ManyPartitionsTest {
    private static final int PARTITIONS = 600;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final FakeCluster cluster = new FakeCluster(scheduler);
    private final SimClient client = new SimClient(cluster, "client");
    private ProducerCore producer;
    private TopicView topic;
    private int acknowledged;

    @BeforeEach
    void connect() {
        producer = client.producer(new ProducerSettings(
                400,
                0,
                16 << 20,
                1 << 20,
                120_000,
                30_000,
                5,
                Acks.ACKS_ALL,
                true,
                Compression.NONE,
                Compression.NONE.minLevel(),
                new Backoff(20, 1_000)));
        cluster.createTopic("flights", PARTITIONS);
        CompletableFuture<TopicView> found = client.metadata().topic("flights", 5_000);
        scheduler.runUntil("the topic is known", found::isDone, 5_000);
        topic = found.join();
    }

    /** As with a new topic, whose leaders refuse until they have opened their partitions. */
    @Test
    void theEndOfABackoffWakesOnlyItsPartition() {
        cluster.faults().set(1_000, 0, 0, 10);
        sendToAll();
        scheduler.runFor(1_000);
        cluster.faults().set(0, 0, 0, 10);
        awaitAll();

        assertVisitsPerPartitionAtMost(80);
    }

    @Test
    void aNewLeaderEndsTheBackoffFromTheFormerOne() {
        cluster.faults().set(1_000, 0, 0, 10);
        sendToAll();
        scheduler.runFor(3_000);
        cluster.faults().set(0, 0, 0, 10);

        cluster.partitions()
                .forEach(partition -> partition.changeLeader(partition.leader() % 3 + 1, scheduler.rng("election")));
        cluster.changed();

        scheduler.runUntil("all records are acknowledged", () -> acknowledged == PARTITIONS, 400);
    }

    @Test
    void aLeaderHintWakesOnlyItsPartition() {
        sendToAll();
        client.loop().execute(() -> {
            for (FakePartition partition : cluster.partitions()) {
                partition.changeLeader(partition.leader(), scheduler.rng("election"));
                LeaderHint hint = LeaderHint.newBuilder()
                        .setLeader(partition.leader())
                        .setLeaderEpoch(partition.epoch())
                        .build();
                client.metadata().onHint(partition.id(), hint);
            }
            cluster.changed();
        });
        awaitAll();

        assertVisitsPerPartitionAtMost(20);
    }

    private void assertVisitsPerPartitionAtMost(int limit) {
        long visits = producer.partitionVisits() / PARTITIONS;
        assertTrue(visits <= limit, "each partition was examined " + visits + " times");
    }

    private void sendToAll() {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertTrue(producer.accumulator()
                    .tryAppend(topic, partition, 0, null, new byte[10], List.of(), new Acknowledged()));
        }
    }

    private void awaitAll() {
        scheduler.runUntil(
                "all records are answered", () -> producer.accumulator().usedBytes() == 0, 10_000);
        assertEquals(PARTITIONS, acknowledged);
    }

    private final class Acknowledged implements RecordCallback {
        @Override
        public void onAcknowledged(TopicPartition partition, long offset) {
            acknowledged++;
        }

        @Override
        public void onFailed(LograftException why) {}
    }
}
