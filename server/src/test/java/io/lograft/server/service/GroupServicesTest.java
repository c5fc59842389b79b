package io.lograft.server.service;

import static io.lograft.metadata.image.TestImages.broker;
import static io.lograft.metadata.image.TestImages.cluster;
import static io.lograft.metadata.image.TestImages.leader;
import static io.lograft.metadata.image.TestImages.partitions;
import static io.lograft.metadata.image.TestImages.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimLoop;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberAssignment;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.metadata.image.TestImages;
import io.lograft.metadata.op.InternalTopics;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CommitRequest;
import io.lograft.proto.v1.DeleteGroupRequest;
import io.lograft.proto.v1.DeleteOffsetsRequest;
import io.lograft.proto.v1.DescribeGroupRequest;
import io.lograft.proto.v1.DescribeGroupResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.FetchOffsetsRequest;
import io.lograft.proto.v1.FindCoordinatorRequest;
import io.lograft.proto.v1.FindCoordinatorResponse;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.JoinRequest;
import io.lograft.proto.v1.JoinResponse;
import io.lograft.proto.v1.KeepAlive;
import io.lograft.proto.v1.Leave;
import io.lograft.proto.v1.ListGroupsRequest;
import io.lograft.proto.v1.MemberStart;
import io.lograft.proto.v1.Released;
import io.lograft.proto.v1.Subscription;
import io.lograft.proto.v1.TopicPartitions;
import io.lograft.server.FakeController;
import io.lograft.server.FakeCoordinator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupServicesTest {
    private static final TopicId GROUPS = new TopicId(1, 1);
    private static final TopicId FLIGHTS = new TopicId(2, 2);
    private static final ByteString FLIGHTS_BYTES = ByteString.copyFrom(FLIGHTS.toBytes());

    /** One partition, led by node 2. */
    private static final MetadataRecord[] GROUPS_TOPIC = {
        topic(GROUPS, GroupCoordinator.TOPIC), partitions(GROUPS, 1, 2, 1)
    };

    private final ServiceBench bench = new ServiceBench();
    private final SimLoop intake = bench.intake;
    private final FakeController controller = bench.controller;
    private final MetadataView view = bench.view;
    private final TestImages history = new TestImages();
    private final FakeCoordinator coordinator = bench.coordinator;

    @BeforeEach
    void start() {
        bench.serve();
        publish(cluster(), broker(1, "a"), broker(2, "b"), topic(FLIGHTS, "flights"), partitions(FLIGHTS, 4, 1, 2));
    }

    // ---- who coordinates

    @Test
    void theFirstGroupCreatesTheTopicOnWhichGroupsLive() {
        bench.scheduler.schedule(
                100,
                "the controller's answer",
                () -> controller
                        .last()
                        .reply(ControlResponse.newBuilder()
                                .setMetadataVersion(2)
                                .build()));
        bench.scheduler.schedule(300, "the image", () -> publishLater(GROUPS_TOPIC));
        FindCoordinatorResponse found = find("readers");
        assertEquals(
                List.of(1, 2, 3),
                controller.last().request().getCreateInternalTopic().getExpectedBrokersList());
        assertFalse(found.hasError(), found::toString);
        assertEquals(2, found.getCoordinator().getLeader());
        assertEquals("host-2", found.getCoordinator().getAddress().getHost());
        assertEquals(9092, found.getCoordinator().getAddress().getPort());
        assertFalse(find("others").hasError());
        assertEquals(1, controller.asked.size());
    }

    @Test
    void aTopicThatCannotBeCreatedYetIsWorthAnotherTry() {
        bench.scheduler.schedule(
                100,
                "the controller's answer",
                () -> controller
                        .last()
                        .reply(ControlResponse.newBuilder()
                                .setError(Error.newBuilder()
                                        .setCodeValue(ErrorCode.NOT_READY.number())
                                        .setMessage("start broker 3"))
                                .build()));
        Error error = find("readers").getError();
        assertEquals("start broker 3", error.getMessage());
        assertTrue(error.getRetriable());
        bench.scheduler.schedule(100, "no controller", () -> controller.last().fail(ErrorCode.NO_CONTROLLER, "nobody"));
        assertEquals(
                ErrorCode.NO_CONTROLLER.number(), find("readers").getError().getCodeValue());
    }

    @Test
    void aPartitionWithoutALeaderAndAnInvalidNameAreToldApart() {
        assertEquals(ErrorCode.INVALID_GROUP.number(), find("").getError().getCodeValue());
        assertEquals(ErrorCode.INVALID_GROUP.number(), find("a\nb").getError().getCodeValue());
        assertEquals(
                ErrorCode.INVALID_GROUP.number(),
                find("g".repeat(250)).getError().getCodeValue());
        createGroupsTopic();
        publish(leader(GROUPS, 0, -1, 2));
        Error error = find("readers").getError();
        assertEquals(ErrorCode.NO_LEADER.number(), error.getCodeValue());
        assertTrue(error.getMessage().contains("__consumer_offsets"), error::getMessage);
        assertTrue(controller.asked.isEmpty());
    }

    @Test
    void bothSidesMeanTheSameTopic() {
        assertEquals(GroupCoordinator.TOPIC, InternalTopics.CONSUMER_OFFSETS);
    }

    // ---- members

    @Test
    void whatAMemberSaysArrivesInItsOrder() {
        ServiceBench.Conversation<JoinRequest, JoinResponse> member = join("readers");
        assertEquals(List.of("flights"), coordinator.last().start.subscription().topics());
        assertFalse(coordinator.last().start.clientHost().isEmpty());
        member.say(commit(1, 10));
        member.say(released(1));
        member.say(JoinRequest.newBuilder()
                .setSubscription(Subscription.newBuilder().setPattern("f.*"))
                .build());
        member.say(JoinRequest.newBuilder()
                .setKeepAlive(KeepAlive.getDefaultInstance())
                .build());
        member.say(JoinRequest.newBuilder().setLeave(Leave.getDefaultInstance()).build());
        assertEquals(List.of("commit [10]", "released 1", "subscribe []f.*", "alive", "leave"), coordinator.heard);
        assertNull(member.closed, "a commit has no result yet");
        coordinator.last().commits.get(0).onReply(List.of());
        bench.settle();
        assertEquals(1, member.heard.get(0).getCommitted().getCorrelationId());
        assertEquals(ErrorCode.NONE, member.closed.code());
    }

    @Test
    void aMemberHearsWhatItMayReadWithTheNamesOfTopics() {
        ServiceBench.Conversation<JoinRequest, JoinResponse> member = join("readers");
        TopicIdPartition first = new TopicIdPartition(FLIGHTS, 0);
        TopicIdPartition third = new TopicIdPartition(FLIGHTS, 2);
        bench.onNode(() -> {
            coordinator.last().listener.onJoined(10_000, "range");
            coordinator
                    .last()
                    .listener
                    .onAssignment(new MemberAssignment(
                            1,
                            7,
                            List.of(first, third),
                            List.of(new io.lograft.dataplane.api.group.GroupOffset(third, 42, 3, "m", 99))));
        });
        assertEquals(2_500, member.heard.get(0).getJoined().getKeepAliveIntervalMs());
        TopicPartitions assigned = member.heard.get(1).getAssignment().getPartitions(0);
        assertEquals("flights", assigned.getTopic());
        assertEquals(List.of(0, 2), assigned.getPartitionsList());
        assertEquals(42, member.heard.get(1).getAssignment().getOffsets(0).getOffset());
        assertEquals(List.of(ErrorCode.NONE), bench.answered.get(RequestKind.JOIN_GROUP));
    }

    @Test
    void aMemberAtTheWrongNodeIsSentToTheRightOne() {
        createGroupsTopic();
        ServiceBench.Conversation<JoinRequest, JoinResponse> member = join("readers");
        bench.onNode(() ->
                coordinator.last().listener.onEnded(ErrorCode.NOT_COORDINATOR, "moved", new LeaderHint(1, -1, null)));
        assertEquals(
                "host-2",
                member.heard.get(0).getEnded().getCoordinator().getAddress().getHost());
        assertNotNull(member.closed);
        assertTrue(coordinator.heard.isEmpty(), "who was told of the end does not tell it back");
    }

    @Test
    void aBrokenStreamIsToldToTheCoordinator() {
        join("readers").close();
        assertEquals(List.of("disconnected"), coordinator.heard);
    }

    @Test
    void whoBreaksTheConversationsRulesIsToldWhich() {
        ServiceBench.Conversation<JoinRequest, JoinResponse> early = bench.open(Rpc.JOIN_GROUP);
        early.say(released(1));
        assertEquals(
                ErrorCode.INVALID_REQUEST.number(),
                early.heard.get(0).getEnded().getError().getCodeValue());
        ServiceBench.Conversation<JoinRequest, JoinResponse> malformed = join("readers");
        malformed.say(JoinRequest.newBuilder()
                .setCommit(CommitRequest.newBuilder()
                        .addOffsets(GroupOffset.newBuilder().setTopicId(ByteString.copyFromUtf8("short"))))
                .build());
        assertTrue(malformed.heard.get(0).getEnded().getError().getMessage().contains("topic_id"));
        assertNotNull(malformed.closed);
        assertEquals(List.of("disconnected"), coordinator.heard);
    }

    @Test
    void onlySoManyCommitsWaitForTheirResults() {
        ServiceBench.Conversation<JoinRequest, JoinResponse> member = join("readers");
        IntStream.rangeClosed(0, JoinStream.COMMITS_MAX).forEach(i -> member.say(commit(i, i)));
        assertEquals(JoinStream.COMMITS_MAX, coordinator.last().commits.size());
        assertEquals(
                ErrorCode.THROTTLED.number(),
                member.heard.get(0).getCommitted().getError().getCodeValue());
        RefusedOffset refused =
                new RefusedOffset(new TopicIdPartition(FLIGHTS, 1), ErrorCode.NOT_ASSIGNED, "another has it");
        bench.onNode(() -> coordinator.last().commits.get(0).onReply(List.of(refused)));
        assertEquals(
                "another has it",
                member.heard.get(1).getCommitted().getRefused(0).getError().getMessage());
        member.say(commit(1_000, 1_000));
        assertEquals(JoinStream.COMMITS_MAX + 1, coordinator.last().commits.size());
    }

    // ---- from outside

    @Test
    void aGroupIsDescribedWithItsMembers() {
        join("readers");
        TopicIdPartition first = new TopicIdPartition(FLIGHTS, 0);
        TopicIdPartition gone = new TopicIdPartition(new TopicId(9, 9), 1);
        coordinator.described = new GroupDescription(
                "readers",
                GroupPhase.RECONCILING,
                GroupType.CONSUMER,
                "consumer",
                5,
                5,
                "range",
                List.of(new GroupDescription.Member(
                        coordinator.last().start,
                        List.of(first, gone),
                        List.of(first),
                        MemberProtocol.GRPC,
                        5,
                        ByteString.EMPTY,
                        ByteString.EMPTY)),
                List.of());
        DescribeGroupResponse response = describe("readers");
        assertEquals("member-1", response.getMembers(0).getMemberId());
        assertEquals(2, response.getMembers(0).getAssignedCount());
        assertEquals("", response.getMembers(0).getAssigned(1).getTopic());
        assertEquals(1, response.getMembers(0).getTarget(0).getPartitionsCount());
        assertEquals(io.lograft.proto.v1.GroupState.GROUP_STATE_RECONCILING, response.getState());
    }

    @Test
    void refusalsNameTheCoordinatorWhereThatHelps() {
        createGroupsTopic();
        DescribeGroupResponse elsewhere = describe("far away");
        assertEquals(ErrorCode.NOT_COORDINATOR.number(), elsewhere.getError().getCodeValue());
        assertEquals(2, elsewhere.getCoordinator().getLeader());
        assertEquals(9092, elsewhere.getCoordinator().getAddress().getPort());
        assertEquals(
                ErrorCode.GROUP_NOT_EMPTY.number(),
                bench.call(
                                Rpc.DELETE_GROUP,
                                DeleteGroupRequest.newBuilder()
                                        .setGroup("readers")
                                        .build())
                        .getError()
                        .getCodeValue());
        assertEquals(
                ErrorCode.NOT_READY.number(),
                bench.call(Rpc.LIST_GROUPS, ListGroupsRequest.getDefaultInstance())
                        .getError()
                        .getCodeValue());
    }

    @ParameterizedTest
    @CsvSource({"3, 0, false, 1", "3, -1, false, 1", "3, 0, true, 0", "3, 1, false, 1", "2, -1, false, 0"})
    void anOmittedLeaderEpochIsThePartitionsCurrentOne(int partition, int sent, boolean known, int stored) {
        publish(TestImages.leader(FLIGHTS, 3, 2, 1, 2));
        bench.call(
                Rpc.COMMIT_OFFSETS,
                CommitOffsetsRequest.newBuilder()
                        .setGroup("readers")
                        .addOffsets(GroupOffset.newBuilder()
                                .setTopicId(FLIGHTS_BYTES)
                                .setPartition(partition)
                                .setLeaderEpoch(sent)
                                .setLeaderEpochKnown(known))
                        .build());
        assertEquals(stored, coordinator.offsets.get(0).leaderEpoch());
    }

    @Test
    void offsetsAreSetReadAndForgotten() {
        bench.call(
                Rpc.COMMIT_OFFSETS,
                CommitOffsetsRequest.newBuilder()
                        .setGroup("readers")
                        .addOffsets(GroupOffset.newBuilder()
                                .setTopicId(FLIGHTS_BYTES)
                                .setPartition(3)
                                .setOffset(17))
                        .build());
        GroupOffset read = bench.call(
                        Rpc.FETCH_OFFSETS,
                        FetchOffsetsRequest.newBuilder().setGroup("readers").build())
                .getOffsets(0);
        assertEquals("flights 3 17", read.getTopic() + " " + read.getPartition() + " " + read.getOffset());
        TopicPartitions third = TopicPartitions.newBuilder()
                .setTopicId(FLIGHTS_BYTES)
                .addPartitions(3)
                .build();
        bench.call(
                Rpc.DELETE_OFFSETS,
                DeleteOffsetsRequest.newBuilder()
                        .setGroup("readers")
                        .addPartitions(third)
                        .build());
        assertEquals(List.of("fetch 0", "delete [" + new TopicIdPartition(FLIGHTS, 3) + "]"), coordinator.heard);
    }

    @Test
    void aRequestForTooManyPartitionsIsRefusedBeforeTheyAreRead() {
        TopicPartitions many = TopicPartitions.newBuilder()
                .setTopicId(FLIGHTS_BYTES)
                .addAllPartitions(IntStream.range(0, 10_001).boxed().toList())
                .build();
        Error error = bench.call(
                        Rpc.FETCH_OFFSETS,
                        FetchOffsetsRequest.newBuilder()
                                .setGroup("readers")
                                .addPartitions(many)
                                .build())
                .getError();
        assertTrue(error.getMessage().contains("10001 partitions"), error::getMessage);
        assertTrue(coordinator.heard.isEmpty());
    }

    private FindCoordinatorResponse find(String group) {
        return bench.call(
                Rpc.FIND_COORDINATOR,
                FindCoordinatorRequest.newBuilder().setGroup(group).build());
    }

    private DescribeGroupResponse describe(String group) {
        return bench.call(
                Rpc.DESCRIBE_GROUP,
                DescribeGroupRequest.newBuilder().setGroup(group).build());
    }

    private ServiceBench.Conversation<JoinRequest, JoinResponse> join(String group) {
        ServiceBench.Conversation<JoinRequest, JoinResponse> member = bench.open(Rpc.JOIN_GROUP);
        member.say(JoinRequest.newBuilder()
                .setStart(MemberStart.newBuilder()
                        .setGroup(group)
                        .setMemberId("member-1")
                        .setSubscription(Subscription.newBuilder().addTopics("flights")))
                .build());
        return member;
    }

    private static JoinRequest commit(long correlationId, long offset) {
        return JoinRequest.newBuilder()
                .setCommit(CommitRequest.newBuilder()
                        .setCorrelationId(correlationId)
                        .addOffsets(GroupOffset.newBuilder()
                                .setTopicId(FLIGHTS_BYTES)
                                .setOffset(offset)))
                .build();
    }

    private static JoinRequest released(long assignment) {
        return JoinRequest.newBuilder()
                .setReleased(Released.newBuilder().setAssignment(assignment))
                .build();
    }

    private void createGroupsTopic() {
        publish(GROUPS_TOPIC);
    }

    private void publish(MetadataRecord... records) {
        publishLater(records);
        bench.settle();
    }

    private void publishLater(MetadataRecord... records) {
        intake.execute(() -> view.publish(history.step(records)));
    }
}
