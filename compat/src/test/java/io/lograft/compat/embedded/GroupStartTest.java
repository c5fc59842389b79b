package io.lograft.compat.embedded;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerInterceptor;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.Deserializer;
import io.lograft.client.GroupSummary;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.RebalanceListener;
import io.lograft.client.Serdes;
import io.lograft.client.TypedConsumer;
import io.lograft.junit.LograftCluster;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.SubscribeGroup;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where groups start and resume, against a whole broker. */
class GroupStartTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(20);
    private static LograftCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LograftCluster.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void theStartPositionIsCommittedBeforeTheFirstInterval() {
        cluster.createTopic("early", 2);
        send("early", 0, 3);
        try (Consumer consumer = consumer("early")) {
            consumer.subscribe(List.of("early"));
            pollUntil(() -> consumer.poll(POLL).isEmpty() && offsets("early").size() == 2);
            assertEquals(List.of(3L, 0L), offsets("early"));
        }
    }

    @Test
    void aConsumerThatClosesRightAfterItsAssignmentCommitsItsStart() {
        cluster.createTopic("brief", 1);
        send("brief", 0, 3);
        try (Consumer consumer = consumer("brief")) {
            consumer.subscribe(List.of("brief"));
            pollUntil(() -> consumer.poll(Duration.ZERO).isEmpty()
                    && !consumer.assignment().isEmpty());
        }
        assertEquals(List.of(3L), offsets("brief"));
    }

    @Test
    void anOffsetThatWasCommittedBeyondTheLogSkipsNothing() {
        cluster.createTopic("beyond", 1);
        send("beyond", 0, 2);
        TopicPartition partition = new TopicPartition("beyond", 0);
        try (Consumer consumer = consumer("beyond")) {
            consumer.assign(List.of(partition));
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(9)));
        }
        try (Consumer consumer = consumer("beyond")) {
            consumer.assign(List.of(partition));
            assertEquals(
                    List.of(0L, 1L),
                    take(consumer, 2).stream().map(ConsumerRecord::offset).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"subscribed", "assigned"})
    void anAddedPartitionStartsAtItsFirstRemainingRecord(String name) {
        cluster.createTopic(name, 1);
        set(name, name, 0);
        cluster.admin().addPartitions(name, 2).join();
        TopicPartition added = new TopicPartition(name, 1);
        send(name, 1, 4);
        cluster.admin().deleteRecords(added, 2).join();
        List<Long> read = new ArrayList<>();
        try (Consumer consumer = consumer(name)) {
            if (name.equals("subscribed")) {
                consumer.subscribe(List.of(name));
            } else {
                consumer.assign(List.of(added));
            }
            pollUntil(() -> {
                consumer.poll(POLL).forEach(record -> read.add(record.offset()));
                return read.size() >= 2;
            });
        }
        assertEquals(List.of(2L, 3L), read);
    }

    @ParameterizedTest
    @ValueSource(strings = {"closed", "unsubscribed", "listened"})
    void theEndOfAConsumerCommitsNothingOfItsLastPoll(String name) {
        cluster.createTopic(name, 1);
        set(name, name, 0);
        send(name, 0, 2);
        try (Consumer consumer = consumer(name)) {
            consumer.subscribe(List.of(name), new RebalanceListener() {
                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                    if (name.equals("listened")) {
                        consumer.commitSync();
                    }
                }
            });
            take(consumer, 2);
            send(name, 0, 3);
            take(consumer, 1);
            if (name.equals("unsubscribed")) {
                consumer.unsubscribe();
            }
        }
        assertEquals(List.of(2L), offsets(name));
    }

    @Test
    void aTopicThatIsCreatedAgainUnderARunningGroupStartsAtItsFirstRecord() {
        cluster.createTopic("again", 1);
        try (Consumer consumer = consumer("again")) {
            consumer.subscribe(List.of("again"));
            pollUntil(() -> consumer.poll(POLL).isEmpty() && offsets("again").size() == 1);
            cluster.admin().deleteTopic("again").join();
            cluster.createTopic("again", 1);
            send("again", 0, 5);
            assertEquals(0, take(consumer, 5).get(0).offset());
        }
    }

    @Test
    void closingDoesNotTakeBackACommitOfTheLastPoll() {
        cluster.createTopic("finished", 1);
        set("finished", "finished", 0);
        send("finished", 0, 3);
        try (Consumer consumer = consumer("finished")) {
            consumer.subscribe(List.of("finished"));
            take(consumer, 3);
            consumer.commitSync();
        }
        assertEquals(List.of(3L), offsets("finished"));
    }

    @Test
    void closingAfterARecordThatCannotBeDeserializedCommitsNeitherItNorThoseBefore() {
        cluster.createTopic("typed", 1);
        set("typed", "typed", 0);
        send("typed", 0, 3);
        for (int good : List.of(0, 1)) {
            AtomicInteger seen = new AtomicInteger();
            Deserializer<byte[]> values = (topic, bytes) -> {
                if (seen.getAndIncrement() == good) {
                    throw new IllegalArgumentException("unreadable");
                }
                return bytes;
            };
            assertThrows(RuntimeException.class, () -> {
                try (var typed = new TypedConsumer<>(consumer("typed"), Serdes.bytes(), values)) {
                    typed.consumer().subscribe(List.of("typed"));
                    pollUntil(() -> !typed.poll(POLL).isEmpty());
                    throw new ArithmeticException("the handler fails");
                }
            });
            assertTrue(seen.get() > good);
            assertEquals(List.of(0L), offsets("typed"));
        }
    }

    @Test
    void aPositionBelowTheLogStartResumesThereAndReportsTheGap() throws Exception {
        cluster.createTopic("overtaken", 1);
        TopicPartition partition = new TopicPartition("overtaken", 0);
        send("overtaken", 0, 6);
        set("overtaken", "overtaken", 1);
        set("overtaken-stub", "overtaken", 1);
        cluster.admin().deleteRecords(partition, 4).join();

        List<String> gaps = new ArrayList<>();
        ConsumerConfig config = ConsumerConfig.defaults()
                .with(ConsumerConfig.GROUP_ID, "overtaken")
                .with(ConsumerConfig.AUTO_OFFSET_RESET, "latest")
                .withInterceptor(new ConsumerInterceptor() {
                    @Override
                    public List<ConsumerRecord> onPoll(List<ConsumerRecord> records) {
                        return records;
                    }

                    @Override
                    public void onPositionLost(TopicPartition lost, long position, long resumesAt) {
                        gaps.add(lost + " " + position + " " + resumesAt);
                    }
                });
        try (Consumer consumer = cluster.client().consumer(config)) {
            consumer.subscribe(List.of("overtaken"));
            ConsumerRecord first = take(consumer, 2).get(0);
            assertEquals(4, first.offset());
            assertEquals(consumer.groupEpoch(), first.groupEpoch());
        }
        assertEquals(List.of("overtaken-0 1 4"), gaps);

        ManagedChannel channel = ManagedChannelBuilder.forTarget(cluster.bootstrapServers())
                .usePlaintext()
                .build();
        try {
            var stream = MessagingServiceGrpc.newBlockingV2Stub(channel)
                    .withDeadlineAfter(PATIENCE)
                    .subscribe();
            stream.write(SubscribeRequest.newBuilder()
                    .setStart(SubscribeStart.newBuilder()
                            .setTopic("overtaken")
                            .setGroup(SubscribeGroup.newBuilder().setName("overtaken-stub")))
                    .build());
            assertTrue(stream.read().hasStarted() && stream.read().hasGiven());
            assertEquals(3, stream.read().getGone().getCount());
            assertEquals(4, stream.read().getRecords().getRecords(0).getOffset());
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void anOffsetThatIsSetWithoutALeaderEpochIsStoredWithOne() {
        cluster.createTopic("reset", 1);
        set("reset", "reset", 0);
        assertEquals(
                0,
                cluster.admin()
                        .listGroupOffsets("reset")
                        .join()
                        .get(new TopicPartition("reset", 0))
                        .leaderEpoch());
    }

    /** Polls until there are at least so many records, and no more often. */
    private static List<ConsumerRecord> take(Consumer consumer, int count) {
        List<ConsumerRecord> taken = new ArrayList<>();
        pollUntil(() -> {
            taken.addAll(consumer.poll(POLL));
            return taken.size() >= count;
        });
        return taken;
    }

    @Test
    void generatedGroupNamesKeepTheirOffsetsThroughARestart() {
        cluster.createTopic("names", 1);
        int[] alphabet = "aZ0 .,;:/\\\"'%=#{}$*-_ü中😀".codePoints().toArray();
        Random random = new Random(23);
        Set<String> names = new TreeSet<>(List.of(".", "..", "..x", "__consumer_offsets", "中".repeat(249)));
        while (names.size() < 60) {
            int[] name = random.ints(1 + random.nextInt(12), 0, alphabet.length)
                    .map(i -> alphabet[i])
                    .toArray();
            names.add(new String(name, 0, name.length));
        }
        names.forEach(name -> set(name, "names", Integer.toUnsignedLong(name.hashCode())));
        cluster.stopBroker(1);
        cluster.startBroker(1);
        names.forEach(name -> assertEquals(List.of(Integer.toUnsignedLong(name.hashCode())), offsets(name), name));
        assertTrue(cluster.admin().listGroups().join().stream()
                .map(GroupSummary::group)
                .toList()
                .containsAll(names));
    }

    private static void pollUntil(Callable<Boolean> condition) {
        await().pollInSameThread().pollInterval(POLL).atMost(PATIENCE).until(condition);
    }

    private static Consumer consumer(String group) {
        return cluster.client()
                .consumer(ConsumerConfig.defaults()
                        .with(ConsumerConfig.GROUP_ID, group)
                        .with(ConsumerConfig.AUTO_COMMIT_INTERVAL_MS, 3_600_000));
    }

    private static void set(String group, String topic, long offset) {
        cluster.admin()
                .alterGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .join();
    }

    private static List<Long> offsets(String group) {
        return new TreeMap<>(cluster.admin().listGroupOffsets(group).join())
                .values().stream().map(OffsetAndMetadata::offset).toList();
    }

    private static void send(String topic, int partition, int count) {
        try (Producer producer = cluster.client().producer()) {
            IntStream.range(0, count)
                    .mapToObj(i -> producer.send(
                            new ProducerRecord(topic, partition, ProducerRecord.NOW, null, new byte[1], List.of())))
                    .forEach(CompletableFuture::join);
        }
    }
}
