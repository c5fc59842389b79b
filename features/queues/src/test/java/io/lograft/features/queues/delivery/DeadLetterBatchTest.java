package io.lograft.features.queues.delivery;

import static io.lograft.base.sim.Refusals.assertMentions;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.TestLoop;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.features.queues.window.Taken;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordHeader;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue {@code jobs} reads partition 2 of {@code work}, and its dead-letter topic {@code dead} takes batches of 4,000 bytes. */
final class DeadLetterBatchTest {
    private static final String PREFIX = "__dlq.errors.";
    private static final Taken.Delivery REJECTED = new Taken.Delivery(0, 3, true);
    private static final Map<String, String> WITHOUT_COPY =
            Map.of("errors.deadletterqueue.copy.record.enable", "false");

    private static DeadLetterBatch deadLetters(String source, Map<String, String> settings) {
        TestCluster cluster = TestCluster.ofBrokers(1);
        TopicId target = cluster.createTopic("dead", 1, 1, Map.of("max.message.bytes", "4000"));
        QueueNode node = new QueueNode(
                null, null, null, null, new NodeMemory(1 << 20, 1 << 20, 1 << 20, 1 << 20), null, null, null, null);
        QueueLeadership led = new QueueLeadership(
                new LoopQueues(node, new TestLoop().loop), "jobs", new TopicIdPartition(new TopicId(1, 1), 2), 0);
        return new DeadLetterBatch(led, source, cluster.image().topic(target), QueueSettings.of(settings));
    }

    private static RecordBatch batch(int valueBytes, String... headers) {
        BatchBuilder builder = new BatchBuilder(128, 1 << 16);
        builder.tryAppend(
                777,
                new byte[] {1},
                new byte[valueBytes],
                Stream.of(headers)
                        .map(header -> header.split("=", 2))
                        .map(parts -> new RecordHeader(parts[0], parts[1].getBytes(UTF_8)))
                        .toList());
        return RecordBatch.of(builder.build(7, (short) 0, 0));
    }

    private static DeadLetterBatch add(DeadLetterBatch to, Taken.Delivery dead, RecordBatch batch) {
        QueueRecords.decode(new RecordCursor(), List.of(batch.buffer()), List.of(dead), to);
        return to;
    }

    private static DeadLetterBatch rejected(RecordBatch batch) {
        return add(deadLetters("work", Map.of()), REJECTED, batch);
    }

    private static RecordCursor first(DeadLetterBatch written) {
        RecordCursor cursor = new RecordCursor().reset(RecordBatch.of(written.build()));
        assertTrue(cursor.next());
        return cursor;
    }

    private static Map<String, String> headers(RecordCursor record) {
        return record.headers().stream()
                .collect(Collectors.toMap(
                        header -> header.key().replace(PREFIX, "dlq."), header -> new String(header.value(), UTF_8)));
    }

    @Test
    void aDeadLetterCopiesTheRecordWithoutItsDelayAndNamesIt() {
        RecordCursor written = first(rejected(batch(5, "trace=a", "lograft-delay-ms=100", PREFIX + "offset=99")));
        assertArrayEquals(new byte[] {1}, written.key());
        assertArrayEquals(new byte[5], written.value());
        assertEquals(
                Map.of(
                        "trace",
                        "a",
                        "dlq.topic",
                        "work",
                        "dlq.partition",
                        "2",
                        "dlq.offset",
                        "0",
                        "dlq.group",
                        "jobs",
                        "dlq.delivery.count",
                        "3",
                        "dlq.message",
                        "Offset rejected by client."),
                headers(written));
    }

    @Test
    void withoutACopyItHasOnlyTheTimestampOfARecordOfAnySize() {
        RecordCursor written = first(add(deadLetters("work", WITHOUT_COPY), REJECTED, batch(5_000, "secret=a")));
        assertNull(written.key());
        assertNull(written.value());
        assertNull(headers(written).get("secret"));
        assertEquals("777", headers(written).get("dlq.timestamp"));
    }

    @Test
    void aTransactionalRecordIsMarked() {
        RecordBatch transactional = batch(5);
        transactional.setTransactional();
        assertEquals("true", headers(first(rejected(transactional))).get("dlq.transactional"));
    }

    @ParameterizedTest
    @CsvSource({"-1,deleted from its topic", "4,deleted from its topic", "3,delivery count exceeded"})
    void aDeletedRecordGetsADeadLetterThatSaysWhy(String limit, String cause) {
        DeadLetterBatch written = deadLetters("work", Map.of("share.delivery.count.limit", limit));
        written.onAbsent(new Taken.Delivery(0, 3, false));
        assertMentions(cause, headers(first(written)).get("dlq.message"));
    }

    @Test
    void anOversizedCopyWaitsAndHoldsBackLaterOnes() {
        DeadLetterBatch written = add(rejected(batch(4_000)), REJECTED, batch(5));
        assertEquals(List.of(), written.included());
        assertMentions("raise that topic's max.message.bytes", written.problem());
    }

    @Test
    void aFullBatchLeavesTheNextRecordForAnother() {
        DeadLetterBatch written = add(rejected(batch(2_500)), REJECTED, batch(2_500));
        assertEquals(1, written.included().size());
        assertEquals("", written.problem());
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic=dead", "origins=first,dead"})
    void aDeadLetterNeverReturnsToATopicThatItCameFrom(String header) {
        DeadLetterBatch written = rejected(batch(5, PREFIX + header));
        assertEquals(List.of(REJECTED), written.circular());
        assertEquals(List.of(), written.included());
    }

    @Test
    void aDeadLetterThatDiesAgainRemembersItsTopics() {
        assertEquals(
                "second,first",
                headers(first(rejected(batch(5, PREFIX + "topic=second", PREFIX + "origins=first"))))
                        .get("dlq.origins"));
    }

    @Test
    void aQueueThatReadsItsOwnDeadLetterTopicDiscardsNothing() {
        DeadLetterBatch written = add(deadLetters("dead", Map.of()), REJECTED, batch(5, PREFIX + "topic=dead"));
        assertEquals(List.of(), written.included());
        assertEquals(List.of(), written.circular());
        assertMentions("its own dead-letter topic", written.problem());
    }
}
