package io.lograft.compat.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.QueueWorker;
import io.lograft.junit.LograftCluster;
import java.io.IOException;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Makes a queue wait for each reason. */
class QueueDiagnosisTest extends QueueFixture {
    @Override
    LograftCluster newCluster() throws IOException {
        return LograftCluster.start(1, Map.of());
    }

    @Test
    void aHotKeyIsDiagnosed() {
        configure("share.key.order.enable=true", "share.partition.max.record.locks=100");
        send(IntStream.range(0, 150).mapToObj(i -> record("a" + i)));
        try (QueueWorker worker = worker(10)) {
            next(worker, "a0", 1);
            awaitCause("hot-key");
        }
    }

    @Test
    void aWindowFullOfHeldRecordsIsDiagnosed() {
        configure("share.partition.max.record.locks=100");
        send(IntStream.range(0, 150).mapToObj(i -> record("a" + i)));
        try (QueueWorker worker = worker(200)) {
            next(worker, "a0", 1);
            awaitCause("full-window");
        }
        awaitDiagnosis("no-members");
    }

    @Test
    void aQueueWhoseRecordsOnlyFailDoesNotKeepUp() {
        send("a");
        try (QueueWorker worker = worker(1)) {
            IntStream.rangeClosed(1, 3)
                    .forEach(attempt -> next(worker, "a", attempt).release().join());
            awaitDiagnosis("failing-records");
        }
    }

    @Test
    void aHotKeyInAWindowWithRoomIsDiagnosed() {
        configure("share.key.order.enable=true");
        send(IntStream.range(0, 150).mapToObj(i -> record("a" + i)));
        try (QueueWorker worker = worker(10)) {
            next(worker, "a0", 1);
            awaitCounts(149, 1, 0, 0);
            awaitDiagnosis("hot-key");
        }
    }

    @Test
    void aFewRecordsOfOneKeyAreNoHotKey() {
        configure("share.key.order.enable=true");
        send("a0", "a1", "a2");
        try (QueueWorker worker = worker(10)) {
            next(worker, "a0", 1);
            awaitCounts(2, 1, 0, 0);
            awaitDiagnosis("slow-consumers");
        }
    }

    @Test
    void keysThatAreSpreadNeedMoreWorkers() {
        configure("share.key.order.enable=true");
        send(IntStream.range(0, 150).mapToObj(i -> record(i % 10 + "")));
        try (QueueWorker worker = worker(1)) {
            next(worker, "0", 1);
            awaitCounts(149, 1, 0, 0);
            awaitDiagnosis("slow-consumers");
        }
    }

    @Test
    void anOpenTransactionHoldsBackOnlyAQueueThatReadsCommittedRecords() {
        send(Stream.of(record("later").withHeader("lograft-delay-ms", "3600000".getBytes(UTF_8))));
        try (Producer producer = cluster.client().producer(ProducerConfig.of(Map.of("transactional.id", topic)));
                QueueWorker worker = worker(1)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("open")).join();
            send("behind");
            awaitCounts(2, 0, 1, 0);
            awaitDiagnosis("open-transaction");

            configure("share.isolation.level=read_uncommitted");
            next(worker, "open", 1);
            awaitCounts(1, 1, 1, 0);
            awaitDiagnosis("slow-consumers");
        }
    }

    @Test
    void unwrittenDeadLettersAskForAWorker() {
        configure("errors.deadletterqueue.topic.name=absent");
        send("a");
        try (QueueWorker worker = worker(1)) {
            next(worker, "a", 1).reject().join();
            awaitDiagnosis("dead-letters-blocked");
        }
        awaitDiagnosis("no-members", "dead-letters-blocked");
    }
}
