package io.lograft.server.service;

import static io.lograft.server.service.ServiceBench.partition;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.ErrorCode;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Acks;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import io.lograft.proto.v1.ProduceResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProduceServiceTest {
    private final ServiceBench bench = new ServiceBench();
    private final NodeMemory memory = new NodeMemory(1 << 20, 1 << 20, 1_000, 1 << 20);
    private final MemoryPool budget = memory.produce();

    @Test
    void handsTheVeryArrayOfTheBatchOverAndAnswersInOneMessagePerTurn() {
        ServiceBench.Conversation<ProduceRequest, ProduceResponse> client = open();
        byte[] first = new byte[300];
        byte[] second = new byte[400];
        client.say(request(7, Acks.ACKS_ALL)
                .addBatches(batch(0, first))
                .addBatches(batch(1, second))
                .build());
        assertSame(first, bench.dataPlane.produced.get(0).batch().array());
        assertSame(second, bench.dataPlane.produced.get(1).batch().array());
        assertEquals(partition(1), bench.dataPlane.produced.get(1).id());
        assertEquals(700, budget.usedBytes());
        bench.onNode(() -> {
            bench.dataPlane.produced.get(1).reply().onAppended(20);
            bench.dataPlane.produced.get(0).reply().onAppended(10);
        });
        assertEquals(1, client.heard.size());
        List<ProduceResult> results = client.heard.get(0).getResultsList();
        assertEquals(
                List.of(20L, 10L),
                results.stream().map(ProduceResult::getBaseOffset).toList());
        assertEquals(
                List.of(7L, 7L),
                results.stream().map(ProduceResult::getCorrelationId).toList());
        assertEquals(0, budget.usedBytes());
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE), bench.answered.get(RequestKind.PRODUCE));
    }

    @Test
    void aRefusalNamesTheLeaderThatTheNodeKnows() {
        ServiceBench.Conversation<ProduceRequest, ProduceResponse> client = open();
        client.say(
                request(1, Acks.ACKS_LEADER).addBatches(batch(3, new byte[10])).build());
        bench.onNode(() ->
                bench.dataPlane.produced.get(0).reply().onError(ErrorCode.NOT_LEADER, "not here", LeaderHint.UNKNOWN));
        ProduceResult result = client.heard.get(0).getResults(0);
        assertEquals(ErrorCode.NOT_LEADER.number(), result.getError().getCodeValue());
        assertEquals("not here", result.getError().getMessage());
        assertEquals(-1, result.getBaseOffset());
        assertEquals(2, result.getLeader().getLeader());
        assertEquals("host-2", result.getLeader().getAddress().getHost());
    }

    @Test
    void aBadTopicIdIsRefusedInBandAndTheRestGoesOn() {
        ServiceBench.Conversation<ProduceRequest, ProduceResponse> client = open();
        client.say(request(1, Acks.ACKS_ALL)
                .addBatches(batch(0, new byte[10]).toBuilder().setTopicId(ByteString.copyFromUtf8("short")))
                .addBatches(batch(0, new byte[10]))
                .build());
        assertEquals(1, bench.dataPlane.produced.size());
        assertEquals(
                ErrorCode.INVALID_REQUEST.number(),
                client.heard.get(0).getResults(0).getError().getCodeValue());
        assertEquals(256, budget.usedBytes());
    }

    @Test
    void withoutAcknowledgementsNothingIsSent() {
        ServiceBench.Conversation<ProduceRequest, ProduceResponse> client = open();
        client.say(request(1, Acks.ACKS_NONE).addBatches(batch(0, new byte[10])).build());
        bench.onNode(() -> bench.dataPlane.produced.get(0).reply().onAppended(0));
        assertTrue(client.heard.isEmpty());
        assertEquals(0, budget.usedBytes());
    }

    @Test
    void aTimeoutOutOfRangeEndsTheStream() {
        ServiceBench.Conversation<ProduceRequest, ProduceResponse> client = open();
        client.say(
                ProduceRequest.newBuilder().addBatches(batch(0, new byte[10])).build());
        assertEquals(ErrorCode.INVALID_REQUEST, client.closed.code());
        assertTrue(bench.dataPlane.produced.isEmpty());
    }

    @Test
    void aNodeThatHoldsTooMuchAppendsNoMoreUntilSomeIsAnswered() {
        ServiceBench.Conversation<ProduceRequest, ProduceResponse> client = open();
        for (int i = 0; i < 20; i++) {
            client.say(request(i, Acks.ACKS_ALL)
                    .addBatches(batch(0, new byte[300]))
                    .build());
        }
        int held = bench.dataPlane.produced.size();
        assertEquals(2, held);
        assertEquals(held * 300L, budget.usedBytes());
        for (int i = 0; i < 20; i++) {
            int next = i;
            bench.onNode(() -> bench.dataPlane.produced.get(next).reply().onAppended(next));
        }
        assertEquals(0, budget.usedBytes());
        assertEquals(
                20,
                client.heard.stream().mapToInt(ProduceResponse::getResultsCount).sum());
    }

    @Test
    void answersAfterTheEndOfTheStreamOnlyFreeTheirBytes() {
        ServiceBench.Conversation<ProduceRequest, ProduceResponse> client = open();
        client.say(request(1, Acks.ACKS_ALL).addBatches(batch(0, new byte[10])).build());
        client.close();
        bench.onNode(() -> bench.dataPlane.produced.get(0).reply().onAppended(0));
        assertEquals(0, budget.usedBytes());
        assertFalse(bench.answered.get(RequestKind.PRODUCE).isEmpty());
    }

    @Test
    void manyProducersTogetherStayWithinThePool() {
        open();
        for (int i = 0; i < 50; i++) {
            bench.open(Rpc.PRODUCE)
                    .say(request(i, Acks.ACKS_ALL)
                            .addBatches(batch(i, new byte[300]))
                            .build());
        }

        for (int i = 0; i < 50; i++) {
            assertEquals(Math.min(50, i + 2), bench.dataPlane.produced.size());
            FakeDataPlane.Produced next = bench.dataPlane.produced.get(i);
            assertEquals(partition(i), next.id());
            bench.onNode(() -> next.reply().onAppended(0));
        }
        assertEquals(0, budget.usedBytes());
    }

    private ServiceBench.Conversation<ProduceRequest, ProduceResponse> open() {
        bench.intake.execute(() -> bench.view.publish(new TestImages()
                .step(
                        TestImages.cluster(),
                        TestImages.broker(2, "b"),
                        TestImages.topic(ServiceBench.TOPIC, "t"),
                        TestImages.partitions(ServiceBench.TOPIC, 4, 2))));
        bench.serve(memory);
        return bench.open(Rpc.PRODUCE);
    }

    private static ProduceRequest.Builder request(long correlationId, Acks acks) {
        return ProduceRequest.newBuilder()
                .setCorrelationId(correlationId)
                .setAcks(acks)
                .setTimeoutMs(1_000);
    }

    private static PartitionBatch batch(int partition, byte[] bytes) {
        return PartitionBatch.newBuilder()
                .setTopicId(Messages.bytes(ServiceBench.TOPIC))
                .setPartition(partition)
                .setBatch(UnsafeByteOperations.unsafeWrap(bytes))
                .build();
    }
}
