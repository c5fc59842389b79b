package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.KafkaTimeouts;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberRequest.Commit;
import io.lograft.dataplane.api.group.MemberRequest.ConsumerHeartbeat;
import io.lograft.dataplane.api.group.MemberRequest.FetchOffsets;
import io.lograft.dataplane.api.group.MemberRequest.GroupConfig;
import io.lograft.dataplane.api.group.MemberRequest.Heartbeat;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.api.group.MemberRequest.Join;
import io.lograft.dataplane.api.group.MemberRequest.Reconciled;
import io.lograft.dataplane.api.group.MemberRequest.Settings;
import io.lograft.dataplane.api.group.MemberRequest.Sync;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.kafka.ConsumerProtocol;
import io.lograft.proto.group.v1.AssignmentRecord;
import io.lograft.proto.group.v1.MemberRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Timeouts, fencing and limits of Kafka members, in simulated time. Sessions last 10 s and rebalances 60 s. */
class KafkaMembersTest {
    private static final String GROUP = GroupWorld.GROUP;
    private static final Identity NEW = new Identity("", "");
    private static final Identity A = new Identity("a", "");
    private static final Identity B = new Identity("b", "");

    private final GroupWorld world = GroupWorld.ready(TestTopics.none().with(KafkaRequests.TOPIC, 2));

    @Test
    void aClassicMemberWaitsUntilAConsumerHasReleasedItsInstanceId() {
        Identity holder = new Identity("a", "static");
        Join successor = KafkaRequests.join(new Identity("", "static"), "consumer", List.of());
        int epoch = call(KafkaRequests.heartbeat(holder, 0, List.of())).get().epoch();

        assertTrue(send(successor).isCompletedExceptionally());
        assertEquals(
                MemberError.NONE,
                call(KafkaRequests.heartbeat(holder, epoch, null)).error());

        call(KafkaRequests.heartbeat(holder, ConsumerHeartbeat.LEAVE_TEMPORARILY, null));
        assertEquals(MemberError.NONE, call(successor).error());
    }

    @Test
    void eachProtocolHasItsOwnSizeLimit() {
        world.limits = new GroupLimits(100, 100, 1 << 20, 1_000_000, KafkaTimeouts.DEFAULTS, 1, 2, false);
        Identity classic = leader();
        assertEquals(MemberError.GROUP_MAX_SIZE_REACHED, call(join(NEW)).error());
        call(new MemberRequest.Leave(GROUP, List.of(classic)));

        assertEquals(
                List.of(MemberError.NONE, MemberError.NONE, MemberError.GROUP_MAX_SIZE_REACHED),
                Stream.of(A, B, new Identity("c", ""))
                        .map(who ->
                                call(KafkaRequests.heartbeat(who, 0, List.of())).error())
                        .toList());
    }

    @Test
    void aClassicMemberDoesNotReplaceAConnectedGrpcMember() {
        SimMember grpc = new SimMember(
                world, "grpc", "static", new GroupSubscription(List.of(KafkaRequests.TOPIC), ""), new TreeMap<>());
        grpc.start();
        world.scheduler.runUntil("assigned", () -> !grpc.reading().isEmpty(), 1_000);

        assertTrue(send(KafkaRequests.join(new Identity("", "static"), "consumer", List.of()))
                .isCompletedExceptionally());
        assertEquals(grpc.id(), world.committed().members().ofInstance("static").id());
    }

    @Test
    void aFullNodeRefusesOnlyTheOffsetsThatGrow() {
        TopicIdPartition known = world.topics.partition(KafkaRequests.TOPIC, 0);
        TopicIdPartition added = world.topics.partition(KafkaRequests.TOPIC, 1);
        call(commit(GROUP, NEW, -1, List.of(known)));
        world.limits = new GroupLimits(100, 100, 1, 1_000_000);

        var refused = call(new Commit(
                        GROUP,
                        NEW,
                        -1,
                        true,
                        List.of(new GroupOffset(known, 7, -1, "", 0), new GroupOffset(added, 8, -1, "", 0))))
                .get();

        assertEquals(
                List.of(Map.entry(added, ErrorCode.THROTTLED)),
                refused.stream().map(one -> Map.entry(one.id(), one.error())).toList());
        assertEquals(
                List.of(7L),
                world.committed().offsets().all().stream()
                        .map(GroupOffset::offset)
                        .toList());
    }

    @Test
    void eachNewMemberExtendsTheInitialDelay() {
        var first = send(join(newMember()));
        world.scheduler.runFor(2_000);
        var second = send(join(newMember()));
        world.scheduler.runFor(2_500);
        assertFalse(first.isDone());
        world.scheduler.runFor(1_000);
        assertEquals(2, first.getNow(null).get().members().size());
        assertEquals(1, second.getNow(null).get().generation());
    }

    @Test
    void aMemberThatDoesNotRejoinIsRemovedWhileTheWaitingOneStays() {
        Identity slow = leader();
        call(new Sync(GROUP, slow, 1, null, null, Map.of()));
        Identity other = newMember();
        var waiting = send(join(other));
        repeatForAMinute(new Heartbeat(GROUP, slow, 1), MemberError.REBALANCE_IN_PROGRESS);
        assertEquals(Set.of(other), waiting.getNow(null).get().members().keySet());
    }

    @Test
    void aLeaderThatNeverSyncsIsRemovedEvenAfterAFailover() {
        Identity leader = leader();
        world.endLeadership();
        world.lead();
        repeatForAMinute(new Heartbeat(GROUP, leader, 1), MemberError.NONE);
        assertEquals(GroupPhase.EMPTY, world.committed().phase());
    }

    @Test
    void aConsumerThatNeverRevokesIsRemoved() {
        Reconciled first = call(KafkaRequests.heartbeat(A, 0, List.of())).get();
        call(KafkaRequests.heartbeat(B, 0, List.of()));
        repeatForAMinute(KafkaRequests.heartbeat(A, first.epoch(), first.partitions()), MemberError.NONE);
        assertEquals(GroupPhase.EMPTY, world.committed().phase());
    }

    @Test
    void anOlderEpochCommitsOnlyPartitionsOwnedSinceThen() {
        int epoch = call(KafkaRequests.heartbeat(A, 0, List.of())).get().epoch();
        call(KafkaRequests.heartbeat(B, 0, List.of()));
        List<TopicIdPartition> kept =
                call(KafkaRequests.heartbeat(A, epoch, null)).get().partitions();
        int later = call(KafkaRequests.heartbeat(A, epoch, kept)).get().epoch();
        call(KafkaRequests.heartbeat(B, -1, null));
        Reconciled regained = call(KafkaRequests.heartbeat(A, later, null)).get();

        assertEquals(MemberError.NONE, call(commit(GROUP, A, epoch, kept)).error());
        assertEquals(
                MemberError.STALE_MEMBER_EPOCH,
                call(commit(GROUP, A, epoch, regained.partitions())).error());
        assertEquals(
                MemberError.NONE,
                call(commit(GROUP, A, regained.epoch(), regained.partitions())).error());
    }

    @Test
    void aGroupOfAnotherProtocolTypeDoesNotMigrate() {
        Identity leader = leader();
        assertEquals(
                MemberError.GROUP_ID_NOT_FOUND,
                call(KafkaRequests.heartbeat(A, 0, List.of())).error());
        assertEquals(MemberError.NONE, call(new Heartbeat(GROUP, leader, 1)).error());
    }

    @Test
    void pendingMembersAreBoundedAndExpire() {
        world.limits = new GroupLimits(100, 100, 10_000, 1_000_000);
        long admitted = IntStream.range(0, 20)
                .filter(i -> !send(join(NEW)).isCompletedExceptionally())
                .count();
        assertEquals(6, admitted);
        assertTrue(send(join(new Identity("", "static"))).isCompletedExceptionally());
        world.scheduler.runFor(11_000);
        assertEquals(0, world.groups.stateBytes());
    }

    @Test
    void addedPartitionsHaveNoOffset() {
        call(commit(GROUP, NEW, -1, List.of(world.topics.partition(KafkaRequests.TOPIC, 0))));
        world.topics(world.topics.with(KafkaRequests.TOPIC, 5));
        assertEquals(1, call(new FetchOffsets(GROUP, null, -1, null)).get().size());
    }

    @Test
    void offsetsOfAGroupWithTheLongestNameAreDeletedInSeveralBatches() {
        String group = "g".repeat(Short.MAX_VALUE);
        world.topics(world.topics.with("wide", 300));
        List<TopicIdPartition> all = List.copyOf(PartitionSet.allOf(List.of(world.topics.topic("wide"))));
        assertEquals(
                MemberError.INVALID_COMMIT_OFFSET_SIZE,
                call(commit(group, NEW, -1, all)).error());
        for (int from = 0; from < all.size(); from += 50) {
            call(commit(group, NEW, -1, all.subList(from, from + 50)));
        }
        assertEquals(300, world.image().group(group).offsets().size());
        world.topics(world.topics.without("wide"));
        world.scheduler.runFor(1_000);
        assertEquals(0, world.image().group(group).offsets().size());
    }

    @Test
    void corruptEmbeddedMessagesYieldOnlyExistingPartitions() {
        PartitionSet all = PartitionSet.allOf(List.of(world.topics.topic(KafkaRequests.TOPIC)));
        List<ByteString> valid = List.of(
                KafkaRequests.join(NEW, "consumer", all).protocols().get(0).metadata(),
                ConsumerProtocol.write(3, all, world.topics));
        for (int i = 0; i < 10_000; i++) {
            byte[] bytes = valid.get(i % 2).toByteArray();
            bytes[world.rng.nextInt(bytes.length)] = (byte) world.rng.nextInt(256);
            var subscription = ConsumerProtocol.subscription(ByteString.copyFrom(bytes), world.topics);
            var assigned = ConsumerProtocol.assignment(ByteString.copyFrom(bytes), world.topics);
            assertTrue(subscription == null || all.containsAll(subscription.owned()));
            assertTrue(assigned == null || all.containsAll(assigned.partitions()));
        }
    }

    @Test
    void aDescriptionThatWouldRepeatHugeSubscriptionsIsRefused() {
        List<String> topics = IntStream.range(0, GroupLimits.TOPICS)
                .mapToObj(i -> i + "t".repeat(240))
                .toList();
        for (int i = 0; i < 14; i++) {
            call(new ConsumerHeartbeat(
                    GROUP,
                    NEW,
                    0,
                    "",
                    "",
                    new Settings(null, 1, topics, null, null),
                    new GroupConfig(OptionalInt.empty(), OptionalInt.empty()),
                    List.of()));
        }
        List<ErrorCode> outcomes = new ArrayList<>();
        world.groups.describe(GROUP, new GroupReply<>() {
            @Override
            public void onReply(GroupDescription group) {
                outcomes.add(ErrorCode.NONE);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                outcomes.add(error);
            }
        });
        world.settle();
        assertEquals(List.of(ErrorCode.REQUEST_TOO_LARGE), outcomes);
    }

    @Test
    void recordsOfGrpcMembersHaveNoKafkaFields() throws Exception {
        SimMember grpc = new SimMember(
                world, "grpc", "", new GroupSubscription(List.of(KafkaRequests.TOPIC), ""), new TreeMap<>());
        grpc.start();
        world.scheduler.runUntil("assigned", () -> !grpc.reading().isEmpty(), 1_000);
        GroupImage group = world.committed();
        assertFalse(group.record().hasClassic());
        assertFalse(MemberRecord.parseFrom(
                        GroupRecords.member(group.members().get(grpc.id())).value())
                .getConsumerProtocol());
        assertFalse(AssignmentRecord.parseFrom(GroupRecords.assignment(
                                GROUP, grpc.id(), group.assignments().of(grpc.id()))
                        .value())
                .hasReconciliation());
    }

    private void repeatForAMinute(MemberRequest<?> request, MemberError expected) {
        for (int i = 0; i < 12; i++) {
            assertEquals(expected, call(request).error());
            world.scheduler.runFor(5_000);
        }
    }

    private Identity leader() {
        Identity member = newMember();
        var joined = send(join(member));
        world.scheduler.runFor(3_100);
        assertEquals(member.memberId(), joined.getNow(null).get().leader());
        return member;
    }

    private Identity newMember() {
        return new Identity(call(join(NEW)).get().memberId(), "");
    }

    private static Join join(Identity who) {
        return KafkaRequests.join(who, "connect", List.of());
    }

    private static Commit commit(String group, Identity who, int epoch, List<TopicIdPartition> partitions) {
        return new Commit(
                group,
                who,
                epoch,
                true,
                partitions.stream().map(id -> new GroupOffset(id, 1, -1, "", 0)).toList());
    }

    private <T> CompletableFuture<MemberResult<T>> send(MemberRequest<T> request) {
        var result = KafkaRequests.send(world, request);
        world.settle();
        return result;
    }

    private <T> MemberResult<T> call(MemberRequest<T> request) {
        return Objects.requireNonNull(send(request).getNow(null), "no response");
    }
}
