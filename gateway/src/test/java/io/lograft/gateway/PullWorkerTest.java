package io.lograft.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.CallHandler;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.LinkHandler;
import io.lograft.base.NetServer;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AcknowledgeRequest;
import io.lograft.proto.v1.AcknowledgeResponse;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.LeaseResult;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The workers behind {@code Acknowledge}, with a leader that answers when the test says so. */
final class PullWorkerTest implements GatewayBench.Groups {
    private final List<Runnable> answers = new ArrayList<>();
    private final List<ErrorCode> outcomes = new ArrayList<>();
    private final GatewayBench bench = new GatewayBench(this);
    private final Gateway gateway = bench.node(1).gateway;

    PullWorkerTest() {
        bench.createTopic("jobs", 1);
    }

    @Override
    public void serve(NetServer nodePort, FakeNode first) {
        nodePort.serve(Rpc.LEASE, (link, peer, loop) -> new LinkHandler<LeaseRequest>() {
            @Override
            public void onMessage(LeaseRequest request) {
                LeaseResponse.Builder response = LeaseResponse.newBuilder();
                request.getDecisionsList()
                        .forEach(one ->
                                response.addResults(LeaseResult.newBuilder().setId(one.getId())));
                answers.add(() -> loop.execute(() -> link.send(response.build())));
            }

            @Override
            public void onClosed(Closed cause) {}
        });
    }

    private void acknowledge(int queue) {
        AcknowledgeRequest request = AcknowledgeRequest.newBuilder()
                .setQueue("queue-" + queue)
                .setTopic("jobs")
                .addAcknowledgements(QueueAcknowledgement.newBuilder().setOutcome(QueueOutcome.QUEUE_OUTCOME_ACCEPT))
                .build();
        CallHandler<AcknowledgeResponse> handler = new CallHandler<>() {
            @Override
            public void onReply(AcknowledgeResponse reply) {
                outcomes.add(ErrorCode.NONE);
            }

            @Override
            public void onFailure(Closed cause) {
                outcomes.add(cause.code());
            }
        };
        bench.callerLoop.execute(() -> bench.network
                .net(bench.caller)
                .call(bench.node(1).clientPort, Rpc.ACKNOWLEDGE, request, 30_000, bench.callerLoop, handler));
    }

    private void answer() {
        bench.settle();
        answers.forEach(Runnable::run);
        answers.clear();
        bench.settle();
    }

    @Test
    void oneIdentityHoldsALimitedNumberOfWorkers() {
        IntStream.range(0, 65).forEach(this::acknowledge);
        bench.settle();
        assertEquals(List.of(ErrorCode.THROTTLED), outcomes);
        answer();
        outcomes.clear();
        IntStream.range(100, 164).forEach(this::acknowledge);
        answer();
        assertEquals(Collections.nCopies(64, ErrorCode.NONE), outcomes);
        assertEquals(64 * (32 << 10), gateway.publishedBytes());
    }

    @Test
    void publishersThatUseMostOfThePoolDoNotKeepAWorkerFromOpening() {
        gateway.published().take(gateway.published().bytesMax() / 4 * 3);
        acknowledge(0);
        answer();
        assertEquals(List.of(ErrorCode.NONE), outcomes);
    }

    @Test
    void aNodeThatStopsWaitsForTheLeaders() {
        acknowledge(0);
        bench.settle();
        CompletableFuture<Void> drained = gateway.drain();
        bench.settle();
        assertFalse(drained.isDone());
        answer();
        assertEquals(List.of(ErrorCode.NONE), outcomes);
        assertTrue(drained.isDone());
        assertEquals(0, gateway.publishedBytes());
    }
}
