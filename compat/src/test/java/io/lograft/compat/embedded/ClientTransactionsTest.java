package io.lograft.compat.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.Admin;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerGroupMetadata;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.PreparedTransaction;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerDescription;
import io.lograft.client.ProducerRecord;
import io.lograft.client.TransactionDescription;
import io.lograft.client.TransactionState;
import io.lograft.client.core.Failures;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The Java client's transactions against a real cluster. */
class ClientTransactionsTest extends TransactionFixture {
    @Test
    void readCommittedSeesOnlyCommittedRecords() {
        try (Producer producer = begun();
                Consumer consumer = cluster.client().consumer(readCommitted().with("auto.offset.reset", "latest"))) {
            send(producer, 0, "a");
            send(producer, 1, "b");
            producer.commitTransaction();
            producer.beginTransaction();
            send(producer, 0, "aborted");
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, 0, "open");

            assertEquals(List.of("a", "b"), read(topic, readCommitted()));
            assertEquals(
                    List.of("a", "aborted", "b", "open"),
                    read(topic, readCommitted().with("isolation.level", "read_uncommitted")));
            assertEquals(Map.of(first, 4L), consumer.endOffsets(List.of(first)));
            consumer.assign(List.of(first));
            assertEquals(4, consumer.position(first));
            consumer.seekToEnd(List.of(first));
            assertEquals(4, consumer.position(first));

            producer.commitTransaction();
            assertEquals(List.of("open"), pollUntil(consumer, () -> consumer.position(first) == 6));
            assertEquals(0, consumer.currentLag(first).orElseThrow());
        }
    }

    @Test
    void aLookupByTimeStopsAtAnOpenTransaction() {
        try (Producer producer = begun();
                Consumer consumer = cluster.client().consumer(readCommitted())) {
            send(producer, 0, "a");
            assertEquals(Map.of(), consumer.offsetsForTimes(Map.of(first, 0L)));
            producer.commitTransaction();
            awaitMarkers();
            assertEquals(
                    0, consumer.offsetsForTimes(Map.of(first, 0L)).get(first).offset());
        }
    }

    @Test
    void misuseChangesNothing() {
        try (Producer producer = cluster.client().producer(config())) {
            assertCode(ErrorCode.INVALID_TRANSACTION_STATE, producer::beginTransaction);
            producer.initTransactions();
            assertCode(ErrorCode.INVALID_TRANSACTION_STATE, producer::commitTransaction);
            assertCode(ErrorCode.INVALID_TRANSACTION_STATE, producer::abortTransaction);
            assertCode(ErrorCode.INVALID_TRANSACTION_STATE, () -> send(producer, 0, "outside"));
            producer.beginTransaction();
            send(producer, 0, "a");
            assertCode(ErrorCode.INVALID_TRANSACTION_STATE, producer::beginTransaction);
            assertCode(ErrorCode.INVALID_TRANSACTION_STATE, producer::initTransactions);
            try (Producer slow = cluster.client().producer(config().with("transaction.timeout.ms", Integer.MAX_VALUE));
                    Producer plain = cluster.client().producer()) {
                assertCode(ErrorCode.INVALID_TRANSACTION_TIMEOUT, slow::initTransactions);
                assertCode(ErrorCode.INVALID_CONFIG, plain::initTransactions);
            }
            assertCode(ErrorCode.INVALID_CONFIG, () -> config().with("acks", 1));
            producer.commitTransaction();
        }
        assertEquals(List.of("a"), committed(topic));
    }

    @Test
    void aFailedSendAllowsOnlyAnAbort() {
        try (Producer producer = begun()) {
            send(producer, 0, "partial");
            assertCode(ErrorCode.UNKNOWN_PARTITION, () -> send(producer, 9, "rejected"));
            assertCode(ErrorCode.TRANSACTION_ABORTED, producer::commitTransaction);
            assertRecovers(producer);
        }
    }

    @Test
    void aProducerContinuesAfterAnOperatorsAbort() {
        Admin admin = cluster.admin();
        try (Producer producer = begun()) {
            send(producer, 0, "aborted");
            TransactionDescription open = admin.describeTransaction(topic).join();
            assertEquals(TransactionState.ONGOING, open.state());
            assertEquals(List.of(first), open.partitions());
            assertEquals(
                    List.of(topic),
                    admin.listTransactions(List.of(open.producerId())).join().stream()
                            .map(TransactionDescription::transactionalId)
                            .toList());
            ProducerDescription state = admin.describeProducers(first).join().get(0);
            assertEquals(0, state.transactionStartOffset());
            assertTrue(admin.describeOldestTransactions().join().contains(state));

            admin.abortTransaction(topic).join();
            awaitMarkers();
            assertThrows(CompletionException.class, () -> send(producer, 0, "late"));
            assertCode(ErrorCode.TRANSACTION_ABORTED, producer::commitTransaction);
            assertRecovers(producer);
        }
    }

    @Test
    void aNewProducerFencesTheOldOne() {
        try (Producer old = begun()) {
            send(old, 0, "old");
            try (Producer next = begun()) {
                send(next, 0, "new");
                assertCode(ErrorCode.FENCED_PRODUCER, () -> send(old, 0, "late"));
                assertCode(ErrorCode.FENCED_PRODUCER, old::commitTransaction);
                assertCode(ErrorCode.FENCED_PRODUCER, old::initTransactions);
                next.commitTransaction();
            }
        }
        assertEquals(List.of("new"), committed(topic));
    }

    @Test
    void closeAbortsUnlessPreparedAndAResumedCommitIsIdempotent() {
        try (Producer producer = begun()) {
            send(producer, 0, "open");
        }
        assertNotEquals(
                TransactionState.ONGOING,
                cluster.admin().describeTransaction(topic).join().state());
        PreparedTransaction prepared;
        try (Producer producer = begun()) {
            send(producer, 0, "prepared");
            prepared = producer.prepareTransaction();
        }
        try (Producer producer = cluster.client().producer(config())) {
            producer.resumeTransaction(prepared);
            producer.commitTransaction();
            producer.resumeTransaction(prepared);
            assertCode(ErrorCode.INVALID_TRANSACTION_STATE, producer::abortTransaction);
            producer.commitTransaction();
            assertCode(ErrorCode.INVALID_TRANSACTION_STATE, producer::beginTransaction);
        }
        assertEquals(List.of("prepared"), committed(topic));
    }

    @Test
    void offsetsFollowTheOutcomeAndNeedACurrentMember() {
        try (Producer producer = begun();
                Consumer consumer = cluster.client().consumer(readCommitted().with("group.id", topic))) {
            consumer.subscribe(List.of(topic));
            pollUntil(consumer, () -> !consumer.assignment().isEmpty());
            ConsumerGroupMetadata member = consumer.groupMetadata();
            producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(3)), member);
            producer.commitTransaction();
            assertEquals(3, consumer.committed(List.of(first)).get(first).offset());
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(5)), member);
            producer.abortTransaction();
            assertEquals(3, consumer.committed(List.of(first)).get(first).offset());

            consumer.unsubscribe();
            await().atMost(LIMIT)
                    .until(() -> cluster.admin()
                            .describeGroup(topic)
                            .join()
                            .members()
                            .isEmpty());
            producer.beginTransaction();
            assertCode(
                    ErrorCode.UNKNOWN_MEMBER,
                    () -> producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(7)), member));
            assertCode(ErrorCode.TRANSACTION_ABORTED, producer::commitTransaction);
        }
    }

    @Test
    void autoCommitIsRejectedWithoutSkippingInput() {
        try (Producer producer = cluster.client().producer()) {
            send(producer, 0, "a");
        }
        ConsumerConfig member = readCommitted().with("group.id", topic);
        try (Consumer consumer = cluster.client().consumer(member.with("enable.auto.commit", true))) {
            consumer.assign(List.of(first));
            assertEquals(1, consumer.poll(LIMIT).size());
            assertCode(ErrorCode.INVALID_CONFIG, consumer::groupMetadata);
        }
        assertEquals(List.of("a"), read(topic, member));
    }

    @Test
    void aPositionAfterTheMarkerOfANewLeaderIsNotADivergence() {
        ConsumerConfig member = readCommitted().with("group.id", topic);
        try (Producer producer = begun()) {
            send(producer, 0, "a");
            int leader = cluster.admin()
                    .describeTopic(topic)
                    .join()
                    .partitions()
                    .get(0)
                    .leader();
            cluster.stopBroker(leader);
            producer.commitTransaction();
            cluster.startBroker(leader);
            try (Consumer consumer = cluster.client().consumer(member)) {
                consumer.assign(List.of(first));
                assertEquals(List.of("a"), pollUntil(consumer, () -> consumer.position(first) >= 2));
                consumer.commitSync();
            }
            producer.beginTransaction();
            send(producer, 0, "b");
            producer.commitTransaction();
        }
        try (Consumer consumer = cluster.client().consumer(member.with("auto.offset.reset", "none"))) {
            consumer.assign(List.of(first));
            assertEquals("b", new String(consumer.poll(LIMIT).get(0).value(), UTF_8));
        }
    }

    @Test
    void anAbortInOnePartitionReleasesItsConsumers() {
        try (Producer producer = begun();
                Producer plain = cluster.client().producer()) {
            send(producer, 0, "hanging");
            send(plain, 0, "later");
            assertEquals(List.of(), read(topic, readCommitted()));
            cluster.admin()
                    .abortHangingTransaction(
                            cluster.admin().describeProducers(first).join().get(0))
                    .join();
            assertEquals(List.of("later"), read(topic, readCommitted()));
        }
    }

    private void assertRecovers(Producer producer) {
        producer.abortTransaction();
        producer.beginTransaction();
        send(producer, 0, "next");
        producer.commitTransaction();
        assertEquals(List.of("next"), committed(topic));
    }

    private ProducerConfig config() {
        return ProducerConfig.of(Map.of("transactional.id", topic, "compression.type", "gzip"));
    }

    private Producer begun() {
        Producer producer = cluster.client().producer(config());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private void send(Producer producer, int partition, String value) {
        producer.send(new ProducerRecord(topic, value.getBytes(UTF_8)).withPartition(partition))
                .join();
    }

    private static void assertCode(ErrorCode expected, Executable call) {
        LograftException error = Failures.of(assertThrows(RuntimeException.class, call));
        assertEquals(expected, error.code(), error::getMessage);
    }
}
