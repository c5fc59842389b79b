package io.lograft.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.client.core.PartitionView;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.DeliveryDelay;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishStatus;
import io.lograft.proto.v1.PublishStreamRequest;
import io.lograft.proto.v1.PublishStreamResponse;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Publish streams of one node that share a producer. */
class SmallStreamsTest {
    private final GatewayBench bench = new GatewayBench();
    private final TopicId topic = bench.createTopic("flights", 3);

    @Test
    void theyShareBatchesAndAnInvalidRecordFailsAlone() {
        List<Caller> callers = Stream.generate(Caller::new).limit(20).toList();
        callers.get(0)
                .send(record("bad")
                        .addHeaders(Header.newBuilder()
                                .setName(DeliveryDelay.HEADER)
                                .setValue(ByteString.copyFromUtf8("soon"))));
        callers.forEach(caller -> caller.send(record("good")));
        bench.settle();

        assertEquals(ErrorCode.INVALID_BATCH, callers.get(0).code(0));
        assertEquals(ErrorCode.NONE, callers.get(0).code(1));
        assertEquals(List.of("good"), bench.values(topic).stream().distinct().toList());
        assertEquals(20, bench.values(topic).size());
        assertTrue(batches().count() < 10, () -> batches().count() + " batches");
    }

    @Test
    void theirRecordsReachAllPartitions() {
        Caller caller = new Caller();
        for (int i = 0; i < 30; i++) {
            caller.send(record("a"));
            bench.settle();
        }
        assertTrue(partitions().allMatch(partition -> partition.end() > 0));
    }

    @Test
    void partitionsThatCannotTakeWritesAreSkipped() {
        List<Integer> all = List.of(1, 2, 3);
        List<PartitionView> partitions = List.of(
                new PartitionView(0, PartitionView.NO_LEADER, 1, 1, all, List.of(), List.of()),
                new PartitionView(1, 1, 1, 1, all, List.of(1), List.of(2)),
                new PartitionView(2, 1, 1, 1, all, all, List.of()),
                new PartitionView(3, 1, 1, 1, all, all, List.of()));
        assertEquals(2, SmallStreams.choose(partitions, 0, partition -> false));
        assertEquals(3, SmallStreams.choose(partitions, 0, partition -> partition == 2));
        assertEquals(2, SmallStreams.choose(partitions, 0, partition -> true));
    }

    @Test
    void recordsThatAskForOrderOrAreLargeHaveAProducerOfTheirOwn() {
        Stream.of(
                        record("shared"),
                        record("shared too"),
                        record("keyed").setKey(ByteString.copyFromUtf8("k")),
                        record("placed").setPartition(1),
                        record("timed").setTimestampMs(1),
                        record("x".repeat(40_000)))
                .forEach(record -> new Caller().send(record));
        bench.settle();
        assertEquals(5, batches().map(RecordBatch::producerId).distinct().count());
    }

    @Test
    void aStreamChangesItsProducerOnlyWhenItsSharedRecordsAreDecided() {
        Caller caller = new Caller();
        bench.swallowsAnswers = true;
        caller.send(record("first"));
        caller.send(record("second").setPartition(0));
        bench.settle();
        assertEquals(List.of("first"), bench.values(topic));

        recover();
        assertEquals(2, bench.values(topic).size());
        assertEquals(ErrorCode.NONE, caller.code(1));
    }

    @Test
    void aCancelledStreamFailsNoOtherAndLeavesNothingCharged() {
        Caller leaving = new Caller();
        Caller staying = new Caller();
        bench.swallowsAnswers = true;
        leaving.send(record("a"));
        leaving.send(record("never sent").setPartition(0));
        staying.send(record("b"));
        leaving.stream.close();

        recover();
        assertEquals(ErrorCode.NONE, staying.code(0));
        assertEquals(List.of("a", "b"), bench.values(topic).stream().sorted().toList());
        assertEquals(0, bench.node(1).gateway.publishedBytes());
    }

    @Test
    void aRecordDoesNotExpireWithAnOlderOneOfAnotherStream() {
        partitions().forEach(partition -> bench.moveLeader(partition, -1));
        Caller early = new Caller();
        for (int i = 0; i < 20; i++) {
            early.send(record("early"));
            bench.scheduler.runFor(25);
        }
        bench.scheduler.runFor(100_000);
        Caller late = new Caller();
        late.send(record("late"));
        bench.scheduler.runFor(25_000);
        assertEquals(ErrorCode.TIMED_OUT, early.code(0));
        assertTrue(late.stream.heard.isEmpty());

        recover();
        assertFalse(late.status(0).hasError());
    }

    /** New leaders, who answer. */
    private void recover() {
        bench.swallowsAnswers = false;
        partitions().forEach(partition -> bench.moveLeader(partition, Math.max(0, partition.leader) % 3 + 1));
        bench.scheduler.runFor(5_000);
    }

    private Stream<FakePartition> partitions() {
        return IntStream.range(0, 3).mapToObj(index -> bench.partition(topic, index));
    }

    private Stream<RecordBatch> batches() {
        return partitions().flatMap(partition -> partition.batches.stream()).map(RecordBatch::of);
    }

    private static PublishRecord.Builder record(String value) {
        return GatewayBench.record(null, value).toBuilder();
    }

    private final class Caller {
        private final GatewayBench.Conversation<PublishStreamRequest, PublishStreamResponse> stream =
                bench.open(1, Rpc.PUBLISH_STREAM);

        void send(PublishRecord.Builder record) {
            stream.send(PublishStreamRequest.newBuilder()
                    .setTopic("flights")
                    .addRecords(record)
                    .build());
        }

        PublishStatus status(int request) {
            return stream.heard.get(request).getStatuses(0);
        }

        ErrorCode code(int request) {
            return ErrorCode.of(status(request).getError().getCodeValue());
        }
    }
}
