package io.lograft.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.HeaderFilter;
import io.lograft.proto.v1.PartitionPosition;
import io.lograft.proto.v1.PartitionStart;
import io.lograft.proto.v1.PartitionStarted;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.RecordFilter;
import io.lograft.proto.v1.RecordsSkipped;
import io.lograft.proto.v1.SubscribeCredit;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import io.lograft.proto.v1.SubscribeStart;
import io.lograft.proto.v1.SubscribeStarted;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Subscriptions with a filter or several topics, without a group. */
class SubscribeSelectionTest {
    private static final Position LATEST = Position.newBuilder().setLatest(true).build();
    private static final RecordFilter EU = RecordFilter.newBuilder()
            .setKeyPrefix(ByteString.copyFromUtf8("eu"))
            .build();

    private final GatewayBench bench = new GatewayBench();
    private final TopicId orders = bench.createTopic("orders", 1);
    private final TopicId payments = bench.createTopic("payments", 2);

    @Test
    void onlyMatchingRecordsAreDeliveredAndUseCredit() {
        write(orders, 0, "us1", "eu1", "us2", "us3", "eu2", "eu3");

        var subscriber =
                subscribe(filtered().setCredit(SubscribeCredit.newBuilder().setRecords(2)));

        assertTrue(subscriber.heard.get(0).getStarted().getFiltered());
        assertEquals(List.of("orders/eu1", "orders/eu2"), keys(subscriber));
        subscriber.say(SubscribeRequest.newBuilder()
                .setCredit(SubscribeCredit.newBuilder().setRecords(1))
                .build());
        assertEquals(List.of("orders/eu1", "orders/eu2", "orders/eu3"), keys(subscriber));
    }

    @Test
    void headersSelectToo() {
        write(orders, 0, "us1", "eu1", "eu2");
        HeaderFilter.Builder header = HeaderFilter.newBuilder()
                .setName("copy")
                .addValues(ByteString.copyFromUtf8("us1"))
                .addValues(ByteString.copyFromUtf8("eu2"));

        assertEquals(
                List.of("orders/eu2"),
                keys(subscribe(filtered().setFilter(EU.toBuilder().addHeaders(header)))));
    }

    @Test
    void aSubscriberResumesAfterWhatWasSkipped() {
        write(orders, 0, "eu1", "us1", "us2");
        var first = subscribe(filtered());
        bench.scheduler.runFor(Skips.REPORT_MS);

        PartitionPosition position = skips(first).get(0).getPartitions(0);
        assertEquals(3, position.getNextOffset());

        write(orders, 0, "eu2");
        var second = subscribe(filtered()
                .addPartitions(PartitionStart.newBuilder()
                        .setTopic(position.getTopic())
                        .setLeaderEpoch(position.getLeaderEpoch())
                        .setStart(Position.newBuilder().setOffset(position.getNextOffset()))));
        bench.scheduler.runFor(5 * Skips.REPORT_MS);
        assertEquals(List.of("orders/eu2"), keys(second));
        assertEquals(List.of(), skips(second));
        assertEquals(1, skips(first).size());
    }

    @Test
    void aSkippedRecordStopsASubscriptionAsAnyOtherDoes() {
        write(orders, 0, "eu1", "us1", "us2", "eu2");

        for (Position.Builder stop : List.of(
                Position.newBuilder().setOffset(2), Position.newBuilder().setTimestampMs(2))) {
            var subscriber = subscribe(filtered().setStop(stop));

            assertEquals(List.of("orders/eu1"), keys(subscriber));
            assertEquals(2, subscriber.heard.get(2).getEnded().getNextOffset());
            assertTrue(skips(subscriber).get(0).getBytes() > 0, "the quota is charged before the end");
            assertEquals(ErrorCode.NONE, subscriber.closed.code());
        }
    }

    @Test
    void aLongRunOfSkippedRecordsIsReportedInPartsAndLosesNoMatch() {
        String[] batch = new String[2_000];
        Arrays.fill(batch, "us" + "x".repeat(100));
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            write(orders, 0, batch);
            write(orders, 0, "eu" + i);
            expected.add("orders/eu" + i);
        }

        var subscriber = subscribe(filtered().setStop(LATEST));

        assertEquals(expected, keys(subscriber));
        assertTrue(skips(subscriber).size() >= 5);
        assertTrue(
                skips(subscriber).stream().mapToLong(RecordsSkipped::getBytes).sum() > 20 * 2_000 * 200);
        assertEquals(0, bench.node(2).gateway.fetchedBytes());
    }

    @Test
    void subscribersWithAndWithoutAFilterShareATailButNoMessages() {
        var subscribers = List.of(
                subscribe(filtered()),
                subscribe(filtered().clearFilter()),
                subscribe(filtered()),
                subscribe(filtered().clearFilter()));
        for (int i = 0; i < 4; i++) {
            write(orders, 0, "us" + i, "eu" + i);
        }

        assertEquals(1, bench.nodes.stream().mapToInt(FakeNode::subscriptions).sum());
        for (int i = 0; i < subscribers.size(); i += 2) {
            assertEquals(List.of("orders/eu0", "orders/eu1", "orders/eu2", "orders/eu3"), keys(subscribers.get(i)));
            assertEquals(8, keys(subscribers.get(i + 1)).size());
        }
    }

    @Test
    void oneStreamReadsSeveralTopics() {
        write(orders, 0, "a");
        write(payments, 0, "b");
        write(payments, 1, "c");

        var all = subscribe(both().setStop(LATEST));
        var some = subscribe(both().addPartitions(
                        PartitionStart.newBuilder().setTopic("payments").setPartition(1)));

        SubscribeStarted started = all.heard.get(0).getStarted();
        assertEquals(
                List.of("orders", "payments", "payments"),
                started.getPartitionsList().stream()
                        .map(PartitionStarted::getTopic)
                        .toList());
        assertEquals(ByteString.copyFrom(payments.toBytes()), started.getTopicIdsOrThrow("payments"));
        assertEquals(Set.of("orders/a", "payments/b", "payments/c"), Set.copyOf(keys(all)));
        assertEquals(ErrorCode.NONE, all.closed.code());
        assertEquals(Set.of("orders/a", "payments/c"), Set.copyOf(keys(some)));
    }

    @Test
    void eachTopicOfAStreamHasItsOwnTails() {
        var subscribers = List.of(subscribe(both()), subscribe(both()));
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            write(orders, 0, "o" + i);
            write(payments, 0, "p" + i);
            expected.addAll(List.of("orders/o" + i, "payments/p" + i));
        }

        subscribers.forEach(subscriber -> assertEquals(expected, keys(subscriber)));
        subscribers.forEach(GatewayBench.Conversation::close);
        assertEquals(0, bench.nodes.stream().mapToInt(FakeNode::subscriptions).sum());
    }

    @Test
    void ambiguousOrOversizedStartsAreRefused() {
        for (SubscribeStart.Builder start : List.of(
                both().setTopic("orders"),
                both().addTopics("orders"),
                both().addAllTopics(
                                IntStream.range(0, 99).mapToObj(i -> "t" + i).toList()),
                both().addPartitions(PartitionStart.newBuilder()),
                both().addPartitions(PartitionStart.newBuilder().setTopic("other")),
                filtered()
                        .addPartitions(PartitionStart.newBuilder())
                        .addPartitions(PartitionStart.newBuilder().setTopic("orders")),
                filtered().setFilter(RecordFilter.newBuilder().addHeaders(HeaderFilter.newBuilder())))) {
            assertEquals(ErrorCode.INVALID_REQUEST, subscribe(start).closed.code(), start::toString);
        }
        var missing = subscribe(both().addTopics("missing"));
        bench.scheduler.runUntil(() -> missing.closed != null, 20_000);
        assertEquals(ErrorCode.UNKNOWN_TOPIC, missing.closed.code());
    }

    private static SubscribeStart.Builder filtered() {
        return both().clearTopics().setTopic("orders").setFilter(EU);
    }

    private static SubscribeStart.Builder both() {
        return SubscribeStart.newBuilder()
                .addTopics("payments")
                .addTopics("orders")
                .setStart(Position.newBuilder().setEarliest(true));
    }

    private GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscribe(SubscribeStart.Builder start) {
        GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscriber = bench.open(2, Rpc.SUBSCRIBE);
        subscriber.say(SubscribeRequest.newBuilder().setStart(start).build());
        return subscriber;
    }

    /** One batch. A record's time is its place in it, and its header "copy" repeats its key. */
    private void write(TopicId topic, int partition, String... keys) {
        BatchBuilder builder = new BatchBuilder(100, 1 << 20);
        for (int i = 0; i < keys.length; i++) {
            byte[] key = keys[i].getBytes(StandardCharsets.UTF_8);
            assertTrue(builder.tryAppend(i, key, null, List.of(new RecordHeader("copy", key))));
        }
        bench.partition(topic, partition).append(builder.build(-1, (short) -1, -1));
        bench.nodes.forEach(FakeNode::onCommit);
        bench.settle();
    }

    private static List<String> keys(GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscriber) {
        return subscriber.heard.stream()
                .map(SubscribeResponse::getRecords)
                .flatMap(records -> records.getRecordsList().stream()
                        .map(record ->
                                records.getTopic() + "/" + record.getKey().toStringUtf8()))
                .toList();
    }

    private static List<RecordsSkipped> skips(
            GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscriber) {
        return subscriber.heard.stream()
                .filter(SubscribeResponse::hasSkipped)
                .map(SubscribeResponse::getSkipped)
                .toList();
    }
}
