package io.lograft.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RequestChainTest {
    private static final Resource SECRET = new Resource.Topic("secret");

    private final EventLoop loop = new SimNode(new SimScheduler(1), "node").newLoop("data");
    private int charged;

    /** The events of a call on two topics, whose handler answers with {@code outcome}. */
    private List<String> run(Authorizer authorizer, boolean withinQuota, ErrorCode outcome) {
        RecordingChain recording = new RecordingChain(authorizer, (caller, kind, bytes) -> {
            charged++;
            return withinQuota;
        });
        List<String> events = recording.events;
        CreateTopicResponse.Builder response = CreateTopicResponse.newBuilder();
        response.getErrorBuilder().setCodeValue(outcome.number());
        Call<CreateTopicRequest, CreateTopicResponse> call = new Call<>(
                new CallType<>("test"),
                RequestKind.CREATE_TOPIC,
                message -> List.of(new Resource.Topic("open"), SECRET),
                CreateTopicResponse::getError,
                (message, request, reply) -> {
                    events.add("execute");
                    reply.reply(response.build());
                });
        recording.chain.run(
                call, RecordingChain.ALICE, CreateTopicRequest.getDefaultInstance(), loop, new CallReply<>() {
                    @Override
                    public void reply(CreateTopicResponse reply) {
                        events.add("reply");
                    }

                    @Override
                    public void fail(ErrorCode code, String message) {
                        events.add("fail " + code);
                    }
                });
        return events;
    }

    @Test
    void theOutcomeInAResponseIsAuditedAndMeasuredBeforeTheCallerHasIt() {
        assertEquals(
                List.of("execute", "audit INVALID_REQUEST", "measure INVALID_REQUEST", "reply"),
                run(Authorizer.ALLOW_ALL, true, ErrorCode.INVALID_REQUEST));
        assertEquals(1, charged);
    }

    @Test
    void oneDeniedResourceRefusesTheCallWithoutUsingQuota() {
        assertEquals(
                List.of("audit denial", "measure NOT_ALLOWED", "fail NOT_ALLOWED"),
                run(RecordingChain.denying(SECRET), true, ErrorCode.NONE));
        assertEquals(0, charged);
    }

    @Test
    void aNodeThatCannotDecideYetAuditsNoDenial() {
        assertEquals(
                List.of("measure NOT_READY", "fail NOT_READY"),
                run(RecordingChain.refusingWith(ErrorCode.NOT_READY), true, ErrorCode.NONE));
    }

    @Test
    void aCallFarOverItsQuotaDoesNotExecute() {
        assertEquals(List.of("measure THROTTLED", "fail THROTTLED"), run(Authorizer.ALLOW_ALL, false, ErrorCode.NONE));
    }

    @Test
    void filteringAListIsNotAudited() {
        RecordingChain recording = new RecordingChain(RecordingChain.denying(SECRET), Quotas.UNLIMITED);
        assertFalse(recording
                .chain
                .admit(RecordingChain.ALICE, RequestKind.DESCRIBE_TOPICS, List.of(), 0, loop)
                .allows(SECRET));
        assertEquals(List.of(), recording.events);
    }
}
