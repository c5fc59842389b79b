package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Backoff;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.v1.Acks;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The end of a reassignment has a leader epoch of its own, and mostly the same leader: no reason for a pause. */
class SameLeaderAnewTest {
    private static final long PAUSE_MS = 30_000;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void whatWasOnItsWayIsSentAgainAtOnce(long seed) {
        SimScheduler scheduler = new SimScheduler(seed);
        FakeCluster cluster = new FakeCluster(scheduler);
        SimClient client = new SimClient(cluster, "client");
        ProducerCore producer = producer(client);
        TopicIdPartition id = new TopicIdPartition(cluster.createTopic("flights", 1), 0);
        CompletableFuture<TopicView> topic = client.metadata().topic("flights", 5_000);
        scheduler.runUntil("the topic is known", topic::isDone, 5_000);
        scheduler.runFor(1_000);
        send(producer, topic.join());
        scheduler.runUntil("a first record is written", () -> isDone(producer), PAUSE_MS / 2);
        for (int round = 0; round < 10; round++) {
            send(producer, topic.join());
            FakePartition partition = cluster.partition(id);
            partition.changeLeader(partition.leader(), scheduler.rng("election " + round));
            partition.commit(partition.epoch(), partition.end());
            cluster.changed();
            scheduler.runUntil("the next one is written", () -> isDone(producer), PAUSE_MS / 2);
            scheduler.runFor(1_000);
        }
    }

    /** It may lead again before long, and then no first connection shall hold records up. */
    @Test
    void aBrokerThatWasProducedToIsConnectedToWhenItIsBack() {
        SimScheduler scheduler = new SimScheduler(1);
        FakeCluster cluster = new FakeCluster(scheduler);
        SimClient client = new SimClient(cluster, "client");
        ProducerCore producer = producer(client);
        TopicIdPartition id = new TopicIdPartition(cluster.createTopic("flights", 1), 0);
        CompletableFuture<TopicView> topic = client.metadata().topic("flights", 5_000);
        scheduler.runUntil("the topic is known", topic::isDone, 5_000);
        send(producer, topic.join());
        scheduler.runUntil("a record is written", () -> isDone(producer), 5_000);

        FakeBroker former = cluster.broker(cluster.partition(id).leader());
        former.node().kill();
        cluster.moveLeader(cluster.partition(id));
        scheduler.runFor(1_000);
        former.node().restart();
        former.start();
        cluster.changed();
        scheduler.runUntil("it is connected to, and leads nothing", () -> former.producers() == 1, 2_000);
    }

    private static ProducerCore producer(SimClient client) {
        return client.producer(new ProducerSettings(
                400,
                0,
                1 << 20,
                1 << 20,
                120_000,
                60_000,
                5,
                Acks.ACKS_ALL,
                true,
                Compression.NONE,
                Compression.NONE.minLevel(),
                new Backoff(PAUSE_MS, PAUSE_MS)));
    }

    private static boolean isDone(ProducerCore producer) {
        return producer.accumulator().usedBytes() == 0;
    }

    private static void send(ProducerCore producer, TopicView topic) {
        assertTrue(producer.accumulator().tryAppend(topic, 0, 0, null, new byte[10], List.of(), new Ignored()));
    }

    private static final class Ignored implements RecordCallback {
        @Override
        public void onAcknowledged(TopicPartition partition, long offset) {}

        @Override
        public void onFailed(LograftException why) {
            throw why;
        }
    }
}
