package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Backoff;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.LograftClient;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.v1.Acks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every response takes longer than the first attempt of a call waits. */
class SlowClusterTest {
    private static final long RESPONSE_MS = 4_500;
    private static final long LIMIT_MS = 120_000;

    private final SimScheduler scheduler = new SimScheduler(7);
    private final FakeCluster cluster = new FakeCluster(scheduler);
    private final SimClient machine = new SimClient(cluster, "client");
    private final LograftClient client = LograftClient.over(
            cluster.network().net(machine.node()),
            machine.loop(),
            machine.node().rng("client"),
            cluster.addresses(),
            WaitListener.NONE);

    @BeforeEach
    void createTopics() {
        cluster.createTopic("flights", 1);
        cluster.createGroups();
        // The kernel accepts connections on time, however busy the broker is.
        cluster.network().connectTimeoutMs(LIMIT_MS);
    }

    private void slowDown() {
        cluster.brokers().forEach(broker -> cluster.network().slowDown(broker.node(), machine.node(), RESPONSE_MS));
    }

    /** Completes with the record's offset. */
    private CompletableFuture<Long> produce() {
        TopicView topic = await(machine.metadata().topic("flights", 60_000));
        ProducerCore producer = machine.producer(new ProducerSettings(
                16_384,
                0,
                1 << 20,
                1 << 20,
                120_000,
                30_000,
                5,
                Acks.ACKS_ALL,
                true,
                Compression.NONE,
                Compression.NONE.minLevel(),
                new Backoff(20, 500)));
        CompletableFuture<Long> result = new CompletableFuture<>();
        producer.accumulator().tryAppend(topic, 0, 0, null, new byte[1], List.of(), new RecordCallback() {
            @Override
            public void onAcknowledged(TopicPartition partition, long offset) {
                result.complete(offset);
            }

            @Override
            public void onFailed(LograftException why) {
                result.completeExceptionally(why);
            }
        });
        return result;
    }

    private <T> T await(CompletableFuture<T> result) {
        scheduler.runUntil("a result", result::isDone, LIMIT_MS);
        return result.join();
    }

    @Test
    void aProducerGetsItsId() {
        slowDown();
        assertEquals(0, await(produce()));
    }

    @Test
    void aMemberJoinsItsGroupAndFindsItsOffsets() {
        await(produce());
        slowDown();
        Consumer consumer = client.consumer(ConsumerConfig.defaults()
                .with(ConsumerConfig.GROUP_ID, "boards")
                .with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest"));
        consumer.subscribe(List.of("flights"));
        int records = 0;
        for (long ms = 0; ms < LIMIT_MS && records == 0; ms += 100) {
            scheduler.runFor(100);
            records = consumer.poll(Duration.ZERO).size();
        }
        assertEquals(1, records);
    }

    @Test
    void recordsAreDeleted() {
        slowDown();
        assertEquals(0, await(machine.deletion().delete(new TopicPartition("flights", 0), 0, 60_000)));
    }

    @Test
    void groupsAreListed() {
        slowDown();
        GroupListing listing = new GroupListing(
                cluster.network().net(machine.node()),
                machine.loop(),
                machine.metadata(),
                new Backoff(20, 250),
                machine.node().rng("listing"));
        assertEquals(List.of(), await(listing.list(60_000)));
    }
}
