package io.lograft.compat.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupState;
import io.lograft.client.LograftClient;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.RebalanceListener;
import io.lograft.junit.LograftCluster;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client's groups against whole brokers. */
@Tag("integration")
class GroupsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int PARTITIONS = 6;

    private final Map<String, Integer> read = new ConcurrentHashMap<>();
    private final AtomicInteger rebalances = new AtomicInteger();

    @Test
    void membersShareATopicAndRestartsOfBrokersMoveNothing() throws Exception {
        try (LograftCluster cluster = LograftCluster.start(3, Map.of())) {
            cluster.createTopic("flights", PARTITIONS);
            List<Member> members = List.of(new Member(cluster), new Member(cluster), new Member(cluster));
            await().atMost(PATIENCE).until(() -> members.stream().allMatch(member -> member.partitions == 2));
            int before = rebalances.get();
            for (int broker = 1; broker <= 3; broker++) {
                send(cluster, broker * 100);
                cluster.stopBroker(broker);
                send(cluster, broker * 100 + 50);
                cluster.startBroker(broker);
            }
            await().atMost(PATIENCE).until(() -> read.size() == 300);
            assertEquals(before, rebalances.get(), "partitions moved");
            for (Member member : members) {
                member.close();
            }
            assertEquals(Set.of(1), Set.copyOf(read.values()), "something was read twice");
            assertEquals(300, committed(cluster));
        }
    }

    @Test
    void theAdminSeesAGroupAndSetsItsOffsets() throws Exception {
        try (LograftCluster cluster = LograftCluster.start()) {
            cluster.createTopic("flights", PARTITIONS);
            Member member = new Member(cluster);
            send(cluster, 0);
            await().atMost(PATIENCE).until(() -> read.size() == 50);
            GroupDescription group = cluster.admin().describeGroup("tower").join();
            assertEquals(GroupState.STABLE, group.state());
            assertEquals(PARTITIONS, group.members().get(0).assigned().size());
            member.close();
            assertEquals(50, committed(cluster));
            cluster.admin()
                    .alterGroupOffsets(
                            "tower", Map.of(new TopicPartition("flights", 0), new OffsetAndMetadata(0, -1, "again")))
                    .join();
            cluster.admin()
                    .deleteGroupOffsets("tower", List.of(new TopicPartition("flights", 1)))
                    .join();
            Map<TopicPartition, OffsetAndMetadata> offsets =
                    cluster.admin().listGroupOffsets("tower").join();
            assertEquals("again", offsets.get(new TopicPartition("flights", 0)).metadata());
            assertEquals(PARTITIONS - 1, offsets.size());
            cluster.admin().deleteGroup("tower").join();
            assertEquals(List.of(), cluster.admin().listGroups().join());
        }
    }

    private static long committed(LograftCluster cluster) {
        return cluster.admin().listGroupOffsets("tower").join().values().stream()
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    private static void send(LograftCluster cluster, int first) {
        try (Producer producer = cluster.client().producer()) {
            for (int i = first; i < first + 50; i++) {
                byte[] value = ("flight " + i).getBytes(UTF_8);
                producer.send(
                        new ProducerRecord("flights", i % PARTITIONS, ProducerRecord.NOW, null, value, List.of()));
            }
        }
    }

    /** An application with a client and a thread of its own. */
    private final class Member implements RebalanceListener {
        private final LograftClient client;
        private final CountDownLatch closed = new CountDownLatch(1);
        private volatile int partitions;
        private volatile boolean running = true;

        private Member(LograftCluster cluster) {
            client = LograftClient.connect(cluster.bootstrapServers());
            new Thread(this::run, "member").start();
        }

        private void run() {
            ConsumerConfig config = ConsumerConfig.defaults()
                    .with(ConsumerConfig.GROUP_ID, "tower")
                    .with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest");
            try (Consumer consumer = client.consumer(config)) {
                consumer.subscribe(List.of("flights"), this);
                while (running) {
                    consumer.poll(Duration.ofMillis(100))
                            .forEach(record -> read.merge(new String(record.value(), UTF_8), 1, Integer::sum));
                    partitions = consumer.assignment().size();
                }
            } finally {
                client.close();
                closed.countDown();
            }
        }

        void close() throws InterruptedException {
            running = false;
            closed.await();
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> taken) {
            rebalances.incrementAndGet();
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> given) {
            rebalances.incrementAndGet();
        }
    }
}
