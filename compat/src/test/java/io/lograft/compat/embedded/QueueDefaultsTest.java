package io.lograft.compat.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.QueueDelivery;
import io.lograft.client.QueueWorker;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A queue skips and discards nothing that the user has not asked for, whichever client works in it. */
@NullMarked
class QueueDefaultsTest extends QueueFixture {
    @Test
    void kafkasConsumerBeginsAtTheFirstRecordAndSeesNoAbortedOne() {
        try (Producer producer = cluster.client().producer(ProducerConfig.of(Map.of("transactional.id", topic)))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("aborted")).join();
            producer.abortTransaction();
        }
        send("early");
        try (var consumer = shareConsumer(Map.of())) {
            assertEquals("early", consumer.poll(LIMIT).iterator().next().value());
        }
    }

    @Test
    void aRecordOutlastsManyFailures() {
        configure("share.retry.backoff.ms=0");
        send("a");
        try (QueueWorker worker = worker(1)) {
            IntStream.rangeClosed(1, 20)
                    .forEach(attempt -> next(worker, "a", attempt).release().join());
            next(worker, "a", 21).accept().join();
        }
        awaitCounts(0, 0, 0, 0);
    }

    @Test
    void aStartAtTheEndIsStoredForAllPartitionsAtOnceAndAnAddedOneIsReadWhole() {
        configure("share.auto.offset.reset=latest");
        send(Stream.of(0, 1).map(record("old")::withPartition));
        try (QueueWorker worker = worker(1)) {
            int partitions = await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(
                            () -> cluster.admin()
                                    .queues()
                                    .describe(topic)
                                    .join()
                                    .partitions()
                                    .size(),
                            count -> count > 0);
            assertEquals(2, partitions);
            send("first");
            next(worker, "first", 1).accept().join();
        }
        cluster.admin().addPartitions(topic, 3).join();
        send(Stream.of(1, 2).map(partition -> record("new" + partition).withPartition(partition)));
        try (QueueWorker worker = worker(2)) {
            List<QueueDelivery> both =
                    List.of(worker.poll(LIMIT).orElseThrow(), worker.poll(LIMIT).orElseThrow());
            assertEquals(
                    List.of("new1", "new2"),
                    both.stream()
                            .map(one -> new String(one.record().value(), UTF_8))
                            .sorted()
                            .toList());
        }
    }

    @Test
    void aRecordThatEndsKafkasConsumerTakesNoOtherToTheLimit() {
        configure("share.delivery.count.limit=1");
        send(IntStream.range(0, 12).mapToObj(i -> record(Integer.toString(i)).withPartition(i % 2)));
        Set<String> handled = new HashSet<>();
        await().atMost(LIMIT).pollInSameThread().until(() -> {
            try (var consumer =
                    shareConsumer(Map.of("share.acknowledgement.mode", "explicit", "fetch.max.wait.ms", "50"))) {
                await().atMost(LIMIT).pollInSameThread().until(() -> crashes(consumer, handled) || isDone(handled));
            }
            return isDone(handled);
        });
        awaitCounts(0, 0, 0, 1);
    }

    private boolean isDone(Set<String> handled) {
        return handled.size() == 11
                && cluster.admin().queues().describe(topic).join().dead() > 0;
    }

    private static boolean crashes(KafkaShareConsumer<String, String> consumer, Set<String> handled) {
        for (var received : consumer.poll(Duration.ofMillis(100))) {
            if (received.value().equals("2")) {
                return true;
            }
            handled.add(received.value());
            consumer.acknowledge(received, AcknowledgeType.ACCEPT);
        }
        consumer.commitSync();
        return false;
    }
}
