package io.lograft.compat.group;

import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.junit.LograftCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A consumer on its own thread. Its group is named after its topic. */
final class RunningMember {
    private static final Duration POLL = Duration.ofMillis(50);

    enum Kind {
        EAGER,
        COOPERATIVE,
        CONSUMER,
        REGEX,
        GRPC
    }

    final Queue<String> values = new ConcurrentLinkedQueue<>();
    final AtomicInteger revoked = new AtomicInteger();
    private final CompletableFuture<Void> done;
    private volatile List<Integer> partitions = List.of();
    private volatile boolean running = true;

    RunningMember(LograftCluster cluster, String topic, Kind kind, Map<String, Object> settings) {
        done = CompletableFuture.runAsync(
                kind == Kind.GRPC ? () -> runGrpc(cluster, topic) : () -> runKafka(cluster, topic, kind, settings),
                task -> new Thread(task, "member").start());
    }

    /** Throws if the consumer has failed. */
    List<Integer> partitions() {
        if (done.isDone()) {
            done.join();
        }
        return partitions;
    }

    void stop() {
        running = false;
        done.join();
        partitions = List.of();
    }

    private void runGrpc(LograftCluster cluster, String topic) {
        try (Consumer consumer = cluster.client()
                .consumer(ConsumerConfig.defaults()
                        .with(ConsumerConfig.GROUP_ID, topic)
                        .with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest"))) {
            consumer.subscribe(List.of(topic));
            while (running) {
                consumer.poll(POLL).forEach(record -> values.add(new String(record.value(), StandardCharsets.UTF_8)));
                partitions = consumer.assignment().stream()
                        .map(assigned -> assigned.partition())
                        .sorted()
                        .toList();
            }
        }
    }

    private void runKafka(LograftCluster cluster, String topic, Kind kind, Map<String, Object> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.putAll(Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "group.id",
                topic,
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                50));
        config.putAll(
                switch (kind) {
                    case EAGER -> Map.of("heartbeat.interval.ms", "100");
                    case COOPERATIVE ->
                        Map.of(
                                "heartbeat.interval.ms",
                                "100",
                                "partition.assignment.strategy",
                                CooperativeStickyAssignor.class.getName());
                    default -> Map.of("group.protocol", "consumer");
                });
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            ConsumerRebalanceListener listener = new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> lost) {
                    revoked.addAndGet(lost.size());
                }

                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> added) {}
            };
            if (kind == Kind.REGEX) {
                consumer.subscribe(new SubscriptionPattern(topic + ".*"), listener);
            } else {
                consumer.subscribe(List.of(topic), listener);
            }
            while (running) {
                consumer.poll(POLL).forEach(record -> values.add(record.value()));
                partitions = consumer.assignment().stream()
                        .map(TopicPartition::partition)
                        .sorted()
                        .toList();
            }
        }
    }
}
