package io.lograft.compat.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.lograft.base.real.SystemClock;
import io.lograft.client.ConfigTarget;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.QueueDelivery;
import io.lograft.client.QueueDescription;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import io.lograft.diagnostics.lag.LagCheck;
import io.lograft.diagnostics.lag.QueueCauses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A queue with the name of the test's topic. */
abstract class QueueFixture extends TransactionFixture {
    void configure(String... settings) {
        Map<String, String> set = new HashMap<>();
        for (String setting : settings) {
            set.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        cluster.admin().alterConfig(ConfigTarget.group(topic), set, List.of()).join();
    }

    ProducerRecord record(String value) {
        return new ProducerRecord(topic, value.substring(0, 1).getBytes(UTF_8), value.getBytes(UTF_8)).withPartition(0);
    }

    void send(String... values) {
        send(Stream.of(values).map(this::record));
    }

    void send(Stream<ProducerRecord> records) {
        try (Producer producer = cluster.client().producer()) {
            records.map(producer::send).toList().forEach(CompletableFuture::join);
        }
    }

    QueueWorker worker(int recordsMax) {
        return cluster.client().worker(WorkerConfig.of(topic, topic).withRecordsMax(recordsMax));
    }

    KafkaShareConsumer<String, String> shareConsumer(Map<String, String> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", topic));
        KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    static QueueDelivery next(QueueWorker worker, String value, int count) {
        QueueDelivery delivery = worker.poll(LIMIT).orElseThrow();
        assertEquals(
                value + " " + count, new String(delivery.record().value(), UTF_8) + " " + delivery.deliveryCount());
        return delivery;
    }

    /** Waiting, in flight, delayed and dead. */
    void awaitCounts(long... expected) {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
            QueueDescription queue = cluster.admin().queues().describe(topic).join();
            assertArrayEquals(expected, new long[] {queue.waiting(), queue.inFlight(), queue.delayed(), queue.dead()});
        });
    }

    /** The causes that two samples in quick succession show. */
    void awaitDiagnosis(String... names) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertEquals(
                        List.of(names),
                        new LagCheck(cluster.admin(), new SystemClock())
                                .run(topic, Runnable::run).join().causes().stream()
                                        .map(cause -> cause.cause())
                                        .toList()));
    }

    void awaitCause(String name) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertEquals(
                        List.of(name),
                        QueueCauses.of(cluster.admin().queues().describe(topic).join()).stream()
                                .map(cause -> cause.cause())
                                .toList()));
    }

    ManagedChannel channelTo(int broker) {
        return ManagedChannelBuilder.forTarget(cluster.bootstrapServers().split(",", -1)[broker - 1])
                .usePlaintext()
                .build();
    }
}
