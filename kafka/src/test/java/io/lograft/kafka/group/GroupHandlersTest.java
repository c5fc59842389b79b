package io.lograft.kafka.group;

import static io.lograft.kafka.ScriptedBroker.TOPIC;
import static io.lograft.kafka.ScriptedBroker.TOPIC_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.kafka.ScriptedBroker;
import io.lograft.kafka.ScriptedClient;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupHandlersTest {
    private static final String GROUP = "billing";

    private final ScriptedBroker broker = new ScriptedBroker();
    private final ScriptedClient client = broker.connect();

    /** Answers the coordinator's next request, and returns it. */
    private <R> R answer(Class<R> type, MemberResult<?> result) {
        ScriptedBroker.Call call = broker.next("serve");
        broker.run(() -> call.<GroupReply<MemberResult<?>>>callback().onReply(result));
        return call.argument(type);
    }

    private void fail(ErrorCode code) {
        broker.run(() -> broker.next("serve").<GroupReply<?>>callback().onError(code, "why", LeaderHint.UNKNOWN));
    }

    /** Partitions 0 and 1 of the topic, then its missing partition 2, then a missing topic. */
    private void commit() {
        var request = new OffsetCommitRequestData().setGroupId(GROUP);
        for (String topic : List.of(TOPIC, "absent")) {
            request.topics()
                    .add(new OffsetCommitRequestTopic()
                            .setName(topic)
                            .setPartitions(IntStream.range(0, topic.equals(TOPIC) ? 3 : 1)
                                    .mapToObj(index -> new OffsetCommitRequestPartition().setPartitionIndex(index))
                                    .toList()));
        }
        client.request(request, 9);
    }

    private List<Errors> commitErrors() {
        return client.response(new OffsetCommitResponseData()).topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> Errors.forCode(partition.errorCode()))
                .toList();
    }

    @Test
    void aCommitFailsPartitionByPartition() {
        commit();
        var tooLarge = new RefusedOffset(new TopicIdPartition(TOPIC_ID, 1), ErrorCode.INVALID_REQUEST, "metadata");

        assertEquals(
                2,
                answer(MemberRequest.Commit.class, MemberResult.of(List.of(tooLarge)))
                        .offsets()
                        .size());
        assertEquals(
                List.of(
                        Errors.NONE,
                        Errors.OFFSET_METADATA_TOO_LARGE,
                        Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        Errors.UNKNOWN_TOPIC_OR_PARTITION),
                commitErrors());
    }

    @Test
    void aDeniedCommitDoesNotShowWhatExists() {
        broker.denied.addAll(Resource.topics(List.of(TOPIC, "absent")));
        commit();
        assertEquals(Set.of(Errors.TOPIC_AUTHORIZATION_FAILED), Set.copyOf(commitErrors()));

        broker.denied.add(new Resource.Group(GROUP));
        commit();
        assertEquals(Set.of(Errors.GROUP_AUTHORIZATION_FAILED), Set.copyOf(commitErrors()));
        assertEquals(List.of(), broker.pendingCalls());
    }

    @ParameterizedTest
    @CsvSource({
        "REQUEST_TOO_LARGE, INVALID_COMMIT_OFFSET_SIZE",
        "UNKNOWN_OUTCOME, COORDINATOR_NOT_AVAILABLE",
        "NOT_ENOUGH_REPLICAS, COORDINATOR_NOT_AVAILABLE",
        "STORAGE_ERROR, NOT_COORDINATOR"
    })
    void aCommitThatMayNotBeStoredIsNeverASuccess(ErrorCode failure, Errors expected) {
        commit();
        fail(failure);

        assertEquals(List.of(expected, expected), commitErrors().subList(0, 2));
    }

    /** The Java client throws on any other error that is not about the member. */
    @Test
    void aPassingFailureOfAHeartbeatSendsTheMemberToFindItsCoordinator() {
        for (ErrorCode code : List.of(
                ErrorCode.NOT_READY,
                ErrorCode.TIMED_OUT,
                ErrorCode.UNKNOWN_OUTCOME,
                ErrorCode.THROTTLED,
                ErrorCode.SHUTTING_DOWN,
                ErrorCode.NO_LEADER)) {
            client.request(new HeartbeatRequestData().setGroupId(GROUP), 4);
            fail(code);
            Errors error =
                    Errors.forCode(client.response(new HeartbeatResponseData()).errorCode());
            assertTrue(
                    error == Errors.NOT_COORDINATOR || error == Errors.COORDINATOR_NOT_AVAILABLE, code + ": " + error);
        }
    }

    @Test
    void everyErrorOfTheCoordinatorReachesTheMemberUnderItsName() {
        for (MemberError error : MemberError.values()) {
            client.request(new HeartbeatRequestData().setGroupId(GROUP), 4);
            answer(MemberRequest.Heartbeat.class, MemberResult.status(error));
            assertEquals(
                    error.name(),
                    Errors.forCode(client.response(new HeartbeatResponseData()).errorCode())
                            .name());
        }
    }

    /** Version 4 brought the member ID before the join (KIP-394), and version 7 a protocol name that may be null. */
    @ParameterizedTest
    @CsvSource({"3, false, ''", "4, true, ''", "7, true,"})
    void aRefusedJoinHasTheFormOfItsVersion(int version, boolean memberIdRequired, String protocolName) {
        client.request(
                new JoinGroupRequestData().setGroupId(GROUP).setMemberId("m").setSessionTimeoutMs(9_000), version);

        MemberRequest.Join join = answer(MemberRequest.Join.class, MemberResult.status(MemberError.UNKNOWN_MEMBER_ID));

        assertEquals(memberIdRequired, join.memberIdRequired());
        JoinGroupResponseData response = client.response(new JoinGroupResponseData());
        assertEquals("m", response.memberId());
        assertEquals(protocolName, response.protocolName());
    }

    @Test
    void aLeaveReportsPerMemberFromVersionThree() {
        client.request(new LeaveGroupRequestData().setGroupId(GROUP).setMemberId("a"), 2);
        answer(MemberRequest.Leave.class, MemberResult.of(List.of(MemberError.UNKNOWN_MEMBER_ID)));
        assertEquals(
                Errors.UNKNOWN_MEMBER_ID.code(),
                client.response(new LeaveGroupResponseData()).errorCode());

        var members = Stream.of("a", "b")
                .map(id -> new LeaveGroupRequestData.MemberIdentity().setMemberId(id))
                .toList();
        client.request(new LeaveGroupRequestData().setGroupId(GROUP).setMembers(members), 3);
        answer(MemberRequest.Leave.class, MemberResult.of(List.of(MemberError.NONE, MemberError.UNKNOWN_MEMBER_ID)));
        LeaveGroupResponseData response = client.response(new LeaveGroupResponseData());
        assertEquals(0, response.errorCode());
        assertEquals(
                List.of("a NONE", "b UNKNOWN_MEMBER_ID"),
                response.members().stream()
                        .map(one -> one.memberId() + " " + Errors.forCode(one.errorCode()))
                        .toList());
    }

    private Errors refusal(Consumer<ConsumerGroupHeartbeatRequestData> change) {
        var join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId("m")
                .setRebalanceTimeoutMs(1_000)
                .setSubscribedTopicNames(List.of(TOPIC))
                .setTopicPartitions(List.of());
        change.accept(join);
        return Errors.forCode(
                client.call(join, 1, new ConsumerGroupHeartbeatResponseData()).errorCode());
    }

    @Test
    void aBadConsumerHeartbeatNeverReachesTheCoordinator() {
        assertEquals(Errors.INVALID_REQUEST, refusal(join -> join.setMemberId("")));
        assertEquals(Errors.INVALID_REQUEST, refusal(join -> join.setRackId(" ")));
        assertEquals(Errors.INVALID_REQUEST, refusal(join -> join.setMemberEpoch(-2)));
        assertEquals(Errors.INVALID_REQUEST, refusal(join -> join.setSubscribedTopicNames(null)));
        assertEquals(Errors.INVALID_REQUEST, refusal(join -> join.setRebalanceTimeoutMs(-1)));
        assertEquals(Errors.UNSUPPORTED_ASSIGNOR, refusal(join -> join.setServerAssignor("roundrobin")));
        broker.denied.add(new Resource.Topic(TOPIC));
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, refusal(join -> join.setMemberId("")));
        broker.denied.add(new Resource.Group(GROUP));
        assertEquals(Errors.GROUP_AUTHORIZATION_FAILED, refusal(join -> join.setMemberId("")));
        assertEquals(List.of(), broker.pendingCalls());
    }
}
