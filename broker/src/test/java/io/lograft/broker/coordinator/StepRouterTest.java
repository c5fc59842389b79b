package io.lograft.broker.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.base.TopicId;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.ControllerChanges;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.proto.internal.v1.PartitionMarker;
import io.lograft.proto.internal.v1.RunStepsRequest;
import io.lograft.proto.internal.v1.RunStepsResponse;
import io.lograft.proto.internal.v1.StepResult;
import io.lograft.proto.internal.v1.TransactionStep;
import io.lograft.proto.metadata.v1.BrokerRegistrationRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.NewPartition;
import io.lograft.proto.metadata.v1.PartitionsRecord;
import io.lograft.proto.metadata.v1.TopicRecord;
import io.lograft.proto.v1.EndTransactionRequest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The router of node 1, whose coordinator is node 2. */
final class StepRouterTest {
    private static final TransactionStep DESCRIBE =
            TransactionStep.newBuilder().setDescribe("id").build();
    private static final TransactionStep END = TransactionStep.newBuilder()
            .setEnd(EndTransactionRequest.getDefaultInstance())
            .build();

    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "node").newLoop("data");
    private final MetadataView view = new MetadataView(loop);
    private final Coordinator coordinator = new Coordinator();
    private final List<ErrorCode> results = new ArrayList<>();
    private final StepRouter router;

    /** The network, and the newest stream on it. */
    private static final class Coordinator implements Net, Link<RunStepsRequest> {
        final List<TransactionStep> received = new ArrayList<>();
        LinkHandler<RunStepsResponse> stream;
        boolean reachable = true;
        int closes;

        @Override
        @SuppressWarnings("unchecked") // The router opens one type of stream.
        public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
            stream = (LinkHandler<RunStepsResponse>) handler;
            return (Link<Q>) this;
        }

        @Override
        public void send(RunStepsRequest message) {
            received.addAll(message.getStepsList());
        }

        @Override
        public boolean isReady() {
            return reachable;
        }

        @Override
        public void close() {
            closes++;
        }

        @Override
        public <Q, P> void call(
                Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop loop, CallHandler<P> handler) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setReading(boolean reading) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void closeWithError(ErrorCode code, String message) {
            throw new UnsupportedOperationException();
        }
    }

    StepRouterTest() {
        ByteString topic = ByteString.copyFrom(new TopicId(1, 1).toBytes());
        BrokerRegistrationRecord.Builder broker =
                BrokerRegistrationRecord.newBuilder().setBrokerId(2);
        broker.getClientEndpointBuilder().setHost("two").setPort(9092);
        broker.getNodeEndpointBuilder().setHost("two").setPort(9093);
        NewPartition.Builder partition =
                NewPartition.newBuilder().addReplicas(2).addIsr(2).setLeader(2);
        List<MetadataRecord> records = List.of(
                MetadataRecord.newBuilder().setBrokerRegistration(broker).build(),
                MetadataRecord.newBuilder()
                        .setTopic(TopicRecord.newBuilder().setTopicId(topic).setName(TransactionCoordinator.TOPIC))
                        .build(),
                MetadataRecord.newBuilder()
                        .setPartitions(
                                PartitionsRecord.newBuilder().setTopicId(topic).addPartitions(partition))
                        .build());
        view.publish(ImageDelta.between(view.image(), view.image().apply(records, 1, 1)));

        DataPlane dataPlane =
                answering(DataPlane.class, "transactions", answering(TransactionCoordinator.class, "brokerId", 1));
        ControllerAccess controller = (request, timeoutMs, on, handler) -> handler.onFailure(ErrorCode.UNREACHABLE, "");
        router = new StepRouter(
                loop,
                new LocalSteps(dataPlane, view),
                coordinator,
                new InternalTopicCreation(new ControllerChanges(controller, new Barrier(controller, view)), List::of));
    }

    /** Refuses every other method. */
    private static <T> T answering(Class<T> type, String name, Object answer) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    assertEquals(name, method.getName());
                    return answer;
                }));
    }

    private void onLoop(Runnable step) {
        loop.execute(step);
        scheduler.runFor(100);
    }

    private void send(TransactionStep step) {
        onLoop(() -> router.send(step, response -> results.add(TransactionResponses.code(response))));
    }

    private void answer(int attempt, ErrorCode code) {
        StepResult.Builder result = StepResult.newBuilder()
                .setCorrelationId(coordinator.received.get(attempt).getCorrelationId())
                .setResponse(TransactionResponses.refused(code, ""));
        onLoop(() -> coordinator.stream.onMessage(
                RunStepsResponse.newBuilder().addResults(result).build()));
    }

    @ParameterizedTest
    @CsvSource({"NOT_COORDINATOR", "NOT_READY"})
    void aStepThatDidNotRunIsRepeatedAndOnlyItsLastAttemptCounts(ErrorCode first) {
        send(END);
        answer(0, first);
        answer(0, ErrorCode.INVALID_REQUEST);
        answer(1, ErrorCode.NONE);
        scheduler.run();
        assertEquals(List.of(ErrorCode.NONE), results);
        assertEquals(2, coordinator.received.size());
    }

    @Test
    void afterALostConnectionAReadIsRepeatedAndAnEndHasAnUnknownOutcome() {
        send(END);
        send(DESCRIBE);
        onLoop(() -> coordinator.stream.onClosed(Closed.normally()));
        assertEquals(List.of(ErrorCode.UNKNOWN_OUTCOME), results);
        assertEquals(
                List.of(true, false, false),
                coordinator.received.stream().map(TransactionStep::hasEnd).toList());
    }

    @ParameterizedTest
    @CsvSource({"true, UNKNOWN_OUTCOME", "false, NO_LEADER"})
    void aTimeoutSaysWhetherTheStepWasSentAndClosesTheSilentStream(boolean reachable, ErrorCode result) {
        coordinator.reachable = reachable;
        send(END);
        scheduler.run();
        assertEquals(List.of(result), results);
        assertEquals(1, coordinator.closes);
    }

    @Test
    void aNodeFullOfWaitingStepsStillCompletesTheMarkerOfADeletedTopic() {
        send(TransactionStep.newBuilder().setDescribe("x".repeat(9 << 20)).build());
        send(DESCRIBE);
        send(TransactionStep.newBuilder()
                .setPartitionMarker(
                        PartitionMarker.newBuilder().setTopicId(ByteString.copyFrom(new TopicId(2, 2).toBytes())))
                .build());
        assertEquals(List.of(ErrorCode.THROTTLED, ErrorCode.NONE), results);
    }
}
