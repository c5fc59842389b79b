package io.lograft.features.queues.grpc;

import static io.lograft.base.sim.Refusals.assertMentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.TopicId;
import io.lograft.base.sim.TestLoop;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RecordingChain;
import io.lograft.features.queues.delivery.Queues;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.v1.LeaseDecisions;
import io.lograft.proto.v1.LeaseFetch;
import io.lograft.proto.v1.LeasePartitions;
import io.lograft.proto.v1.LeaseRange;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueStart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules of queue.proto, on a node that has no topics. */
final class LeaseStreamTest implements Link<LeaseResponse> {
    private final TestLoop test = new TestLoop();
    private final List<LeaseResponse> responses = new ArrayList<>();
    private final List<String> closings = new ArrayList<>();
    private final LeaseStream stream = new LeaseStream(queues(), RecordingChain.ALICE, this, test.loop);
    private boolean ready = true;
    private boolean reading = true;

    private Queues queues() {
        MetadataView view = new MetadataView(test.loop);
        view.publish(new TestImages().step(TestImages.cluster(), TestImages.newestLevel()));
        return new Queues(new RecordingChain(RecordingChain.denying(), Quotas.UNLIMITED).chain, null, view, null, null);
    }

    private static LeaseRequest.Builder start(String queue) {
        return LeaseRequest.newBuilder().setStart(QueueStart.newBuilder().setQueue(queue));
    }

    private static LeaseRequest.Builder partitions(long topic, Integer... indexes) {
        return LeaseRequest.newBuilder()
                .setPartitions(LeasePartitions.newBuilder()
                        .setTopicId(TestImages.bytes(new TopicId(1, topic)))
                        .addAllPartitions(List.of(indexes)));
    }

    private static LeaseRequest.Builder decision(long offset, int length, int outcome) {
        return LeaseRequest.newBuilder()
                .addDecisions(LeaseDecisions.newBuilder()
                        .addRanges(LeaseRange.newBuilder()
                                .setOffset(offset)
                                .setLength(length)
                                .setOutcomeValue(outcome)));
    }

    private static LeaseRequest.Builder fetch(int records, boolean waits) {
        return LeaseRequest.newBuilder()
                .setFetch(LeaseFetch.newBuilder().setRecordsMax(records).setWait(waits));
    }

    private void receive(LeaseRequest.Builder... requests) {
        test.loop.execute(() -> Stream.of(requests).forEach(request -> stream.onMessage(request.build())));
        test.scheduler.runFor(1_000);
    }

    private void assertClosedAsInvalid(String why) {
        assertEquals(1, closings.size());
        assertMentions("INVALID_REQUEST", closings);
        assertMentions(why, closings);
    }

    static Stream<Arguments> invalidRequests() {
        int accept = QueueOutcome.QUEUE_OUTCOME_ACCEPT_VALUE;
        return Stream.of(
                Arguments.of("only that, must have a start", start("jobs")),
                Arguments.of("the same throughout a stream", partitions(2, 0)),
                Arguments.of("16 bytes", LeaseRequest.newBuilder().setPartitions(LeasePartitions.getDefaultInstance())),
                Arguments.of("below 2^31", partitions(1, -1)),
                Arguments.of("10000 acknowledgements", decision(0, 10_001, accept)),
                Arguments.of("10000 acknowledgements", decision(0, -1, accept)),
                Arguments.of(
                        "must have a range",
                        LeaseRequest.newBuilder().addDecisions(LeaseDecisions.getDefaultInstance())),
                Arguments.of("has 0 records", decision(0, 0, accept)),
                Arguments.of("below 2^63", decision(Long.MAX_VALUE, 2, accept)),
                Arguments.of("the outcome 0", decision(0, 1, 0)),
                Arguments.of("the outcome 99", decision(0, 1, 99)),
                Arguments.of("1 record or more", fetch(0, false)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("invalidRequests")
    void anInvalidRequestEndsTheStream(String why, LeaseRequest.Builder invalid) {
        receive(start("jobs"), partitions(1, 0), invalid, fetch(1, false));
        assertClosedAsInvalid(why);
        assertEquals(List.of(), responses);
    }

    @Test
    void theFirstRequestNeedsAStart() {
        receive(fetch(1, false));
        assertClosedAsInvalid("must have a start");
    }

    @Test
    void aQueueNeedsAName() {
        receive(start(""));
        assertMentions("INVALID_GROUP", closings);
    }

    @Test
    void decisionsNeedATopic() {
        receive(start("jobs"), decision(0, 1, QueueOutcome.QUEUE_OUTCOME_ACCEPT_VALUE));
        assertClosedAsInvalid("name the partitions first");
    }

    @Test
    void aSecondFetchIsRefusedWhileTheFirstIsHeldBack() {
        ready = false;
        receive(start("jobs"), fetch(1, true), fetch(1, true));
        assertClosedAsInvalid("one fetch at a time");
    }

    @Test
    void aWorkerThatIsBehindGetsItsCreditBack() {
        ready = false;
        receive(
                start("jobs"),
                fetch(1, false),
                fetch(1, true),
                LeaseRequest.newBuilder().setCancel(true));
        assertEquals(
                Collections.nCopies(
                        2,
                        LeaseResponse.newBuilder()
                                .setFetched(true)
                                .setTakesDetails(true)
                                .build()),
                responses);
        assertTrue(reading);
    }

    @Test
    void anUnknownTopicFailsTheFetchAndNotTheStream() {
        receive(start("jobs"), partitions(1, 0), fetch(1, false));
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC.number(), responses.get(0).getError().getCodeValue());
        assertEquals(List.of(), closings);
    }

    @Override
    public void send(LeaseResponse response) {
        responses.add(response);
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public void setReading(boolean reading) {
        this.reading = reading;
    }

    @Override
    public void close() {
        closings.add("normally");
    }

    @Override
    public void closeWithError(ErrorCode code, String message) {
        closings.add(code + ": " + message);
    }
}
