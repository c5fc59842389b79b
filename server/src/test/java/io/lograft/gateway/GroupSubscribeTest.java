package io.lograft.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.MemberAssignment;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.group.v1.OffsetRecord;
import io.lograft.proto.v1.Acknowledgement;
import io.lograft.proto.v1.PartitionStart;
import io.lograft.proto.v1.PartitionStarted;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.RecordFilter;
import io.lograft.proto.v1.SubscribeAcknowledge;
import io.lograft.proto.v1.SubscribeGroup;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import io.lograft.proto.v1.SubscribeStart;
import io.lograft.server.FakeCoordinator;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Subscribe as a member of a group, which says what the test has it say. */
class GroupSubscribeTest {
    private final FrontEndGroups groups = new FrontEndGroups();
    private final GatewayBench bench = new GatewayBench(groups);
    private final TopicId topic = bench.createTopic("flights", 3);
    private final FakeCoordinator coordinator = groups.coordinator;
    private FakeCoordinator.Member joined;
    private long assignments;
    private int groupEpoch = 1;

    @Test
    void whatTheGroupGivesIsDeliveredAndWhatIsAcknowledgedIsCommitted() {
        write(0, 10);
        write(1, 10);
        var subscriber = subscribe();
        assertEquals("readers", coordinator.last().start.group());
        assertTrue(coordinator.last().start.clientHost().contains("caller"), coordinator.last().start::clientHost);
        assertEquals(List.of("flights"), coordinator.last().start.subscription().topics());
        assign(List.of(0, 1), offset(1, 7));
        assertEquals(
                List.of(0L, 7L),
                given(subscriber).stream().map(PartitionStarted::getOffset).toList());
        assertEquals(offsets(0, 10), delivered(subscriber, 0));
        assertEquals(offsets(7, 10), delivered(subscriber, 1));
        acknowledge(subscriber, 0, 4);
        acknowledge(subscriber, 0, 2);
        acknowledge(subscriber, 2, 1);
        assertEquals(List.of("released 1", "commit [0]", "commit [5]"), heard());
        assertNull(subscriber.closed);
    }

    @Test
    void aPartitionIsGivenUpOnceAllThatWasDeliveredOfItIsAcknowledged() {
        write(0, 10);
        write(1, 10);
        var subscriber = subscribe();
        assign(List.of(0, 1), offset(0, 0), offset(1, 0));
        assign(List.of(0));
        assertEquals(List.of(1), taken(subscriber));
        write(1, 5);
        bench.settle();
        assertEquals(offsets(0, 10), delivered(subscriber, 1));
        acknowledge(subscriber, 1, 8);
        assertEquals(List.of("released 1", "commit [9]"), heard());
        acknowledge(subscriber, 1, 9);
        assertEquals(List.of("released 1", "commit [9]", "commit [10]", "released 2"), heard());
    }

    @Test
    void whoDoesNotAcknowledgeHoldsAPartitionBackUntilTheHandoverTimesOut() {
        write(0, 10);
        subscribe();
        assign(List.of(0), offset(0, 0));
        assign(List.of());
        bench.scheduler.runFor(Handover.TIMEOUT_DEFAULT_MS - 2_000);
        assertFalse(heard().contains("released 2"));
        bench.scheduler.runFor(3_000);
        assertTrue(heard().contains("released 2"));
    }

    @Test
    void aHandoverWaitsWhileTheSubscriberWorksThroughItsEarlierRecords() {
        write(0, 5);
        write(1, 1);
        var subscriber = subscribe(withHandoverTimeout(5_000));
        assign(List.of(0, 1), offset(0, 0), offset(1, 0));
        assign(List.of(0));
        for (int offset = 0; offset < 5; offset++) {
            bench.scheduler.runFor(3_000);
            acknowledge(subscriber, 0, offset);
        }
        assertFalse(heard().contains("released 2"));
        acknowledge(subscriber, 1, 0);
        assertEquals("released 2", lastHeard());
    }

    @Test
    void workOnLaterRecordsDoesNotHoldARevokedPartitionBack() {
        write(1, 1);
        var subscriber = subscribe(withHandoverTimeout(5_000));
        assign(List.of(0, 1), offset(0, 0), offset(1, 0));
        assign(List.of(0));
        write(0, 3);
        for (int offset = 0; offset < 3; offset++) {
            bench.scheduler.runFor(2_000);
            acknowledge(subscriber, 0, offset);
        }
        assertTrue(heard().contains("released 2"));
    }

    @Test
    void recordsCarryTheEpochInWhichTheirPartitionWasGiven() {
        write(0, 1);
        var subscriber = subscribe();
        groupEpoch = 3;
        assign(List.of(0), offset(0, 0));
        groupEpoch = 7;
        assign(List.of(0, 1), offset(1, 0));
        write(0, 1);
        write(1, 1);
        assertEquals(
                List.of(3, 3, 7),
                subscriber.heard.stream()
                        .filter(SubscribeResponse::hasRecords)
                        .map(response -> response.getRecords().getGroupEpoch())
                        .toList());
    }

    @Test
    void aMemberThatSharesATailGetsItsOwnEpochAndCanAcknowledge() {
        var member = subscribe();
        groupEpoch = 3;
        assign(List.of(0), offset(0, 0));
        var other = subscribe(start().clearGroup());
        for (int i = 0; i < 4; i++) {
            write(0, 1);
        }

        assertEquals(1, bench.node(1).subscriptions());
        assertEquals(offsets(0, 4), delivered(member, 0));
        assertEquals(3, member.heard.get(member.heard.size() - 1).getRecords().getGroupEpoch());
        assertEquals(0, other.heard.get(other.heard.size() - 1).getRecords().getGroupEpoch());
        acknowledge(member, 0, 3);
        assertEquals("commit [4]", lastHeard());

        assign(List.of());
        write(0, 1);
        assertEquals(offsets(0, 4), delivered(member, 0));
        assertEquals(offsets(0, 5), delivered(other, 0));
    }

    @Test
    void aSubscriberWithoutAGroupThatResumesWithItsEpochLearnsOfATruncation() {
        write(0, 10);
        truncateAndWrite(6, 10);
        var resumed = bench.<SubscribeRequest, SubscribeResponse>open(1, Rpc.SUBSCRIBE);
        resumed.say(SubscribeRequest.newBuilder()
                .setStart(SubscribeStart.newBuilder()
                        .setTopic("flights")
                        .addPartitions(PartitionStart.newBuilder()
                                .setStart(Position.newBuilder().setOffset(10))
                                .setLeaderEpoch(0)))
                .build());
        bench.scheduler.runFor(2_000);
        assertEquals(List.of(), delivered(resumed, 0));
        assertEquals(
                ErrorCode.DIVERGED.number(),
                resumed.heard.get(1).getEnded().getError().getCodeValue());
    }

    @Test
    void aPartitionThatComesBackIsReadFromWhereTheGroupIs() {
        write(0, 10);
        var subscriber = subscribe();
        assign(List.of(0), offset(0, 0));
        assign(List.of());
        acknowledge(subscriber, 0, 9);
        subscriber.heard.clear();
        assign(List.of(0), offset(0, 4));
        assertEquals(offsets(4, 10), delivered(subscriber, 0));
        acknowledge(subscriber, 0, 3);
        assertEquals("released 3", lastHeard(), "that was another time");
    }

    @Test
    void anOffsetThatTheGroupHasNoMemoryForEndsTheSubscription() {
        var subscriber = subscribe();
        assign(List.of());
        TopicIdPartition id = new TopicIdPartition(topic, 0);
        bench.on(1, () -> joined.listener.onAssignment(new MemberAssignment(++assignments, 1, List.of(id), List.of())));
        bench.on(1, () -> joined.commits.get(0).onReply(List.of(new RefusedOffset(id, ErrorCode.THROTTLED, "full"))));
        assertEquals(ErrorCode.THROTTLED, subscriber.closed.code());
    }

    @Test
    void whoDisappearsMakesRoomAtOnce() {
        var subscriber = subscribe();
        assign(List.of(0), offset(0, 0));
        subscriber.close();
        assertEquals("leave", lastHeard());
    }

    @Test
    void whoHasRecordsAndFallsSilentIsTakenToBeStuck() {
        var subscriber = subscribe();
        assign(List.of(0), offset(0, 0));
        bench.scheduler.runFor(2 * GroupPlace.SILENCE_MS);
        assertNull(subscriber.closed, "there is nothing to acknowledge");
        write(0, 1);
        bench.scheduler.runFor(2 * GroupPlace.SILENCE_MS);
        assertEquals(ErrorCode.TIMED_OUT, subscriber.closed.code());
    }

    @Test
    void aGroupThatGoesOnWithoutTheSubscriberGivesItOtherPartitionsLater() {
        write(0, 10);
        write(2, 3);
        var subscriber = subscribe();
        assign(List.of(0), offset(0, 0));
        bench.on(
                1, () -> coordinator.last().listener.onEnded(ErrorCode.UNKNOWN_MEMBER, "too late", LeaderHint.UNKNOWN));
        bench.scheduler.runFor(2_000);
        assertEquals(List.of(0), taken(subscriber));
        assertEquals(2, coordinator.members.size());
        assign(List.of(2), offset(2, 1));
        assertEquals(offsets(1, 3), delivered(subscriber, 2));
    }

    @Test
    void aPositionThatIsGoneFromTheLogGivesWayToOneThatIsThere() {
        write(0, 10);
        var subscriber = subscribe();
        assign(List.of(0), offset(0, 99));
        assertEquals(offsets(0, 10), delivered(subscriber, 0));
        assertNull(subscriber.closed);
    }

    @Test
    void aTruncationLowersTheCommittedOffset() {
        write(0, 10);
        var subscriber = subscribe();
        assign(List.of(0), offset(0, 0));
        acknowledge(subscriber, 0, 9);
        truncateAndWrite(6, 2);
        answerCommits();
        acknowledge(subscriber, 0, 7);
        assertEquals(List.of("released 1", "commit [10]", "commit [6]", "commit [8]"), heard());
        assertNull(subscriber.closed);
    }

    @Test
    void aTruncationOfUnacknowledgedRecordsEndsTheStream() {
        write(0, 10);
        var subscriber = subscribe();
        assign(List.of(0), offset(0, 0));
        acknowledge(subscriber, 0, 7);
        truncateAndWrite(6, 10);
        answerCommits();
        assertEquals(offsets(0, 10), delivered(subscriber, 0));
        assertEquals(ErrorCode.DIVERGED, subscriber.closed.code());
        assertEquals(List.of("released 1", "commit [8]", "commit [6]", "leave"), heard());
    }

    @Test
    void theNextOwnerDetectsATruncationAfterTheLogHasGrownAgain() {
        write(0, 10);
        var subscriber = subscribe();
        assign(List.of(0), offset(0, 0));
        acknowledge(subscriber, 0, 9);
        assign(List.of());
        truncateAndWrite(6, 10);
        subscriber.heard.clear();
        assign(List.of(0), replayed(GroupRecords.offset("readers", joined.lastCommit.get(0))));
        bench.scheduler.runFor(2_000);
        assertEquals(offsets(6, 16), delivered(subscriber, 0));
    }

    @Test
    void anOmittedEpochThatAnEarlierReleaseStoredRepeatsNothing() {
        write(0, 6);
        truncateAndWrite(6, 10);
        GroupOffset committed = offset(0, 10);
        StateRecord stored = new StateRecord(
                GroupRecords.offset("readers", committed).key(),
                OffsetRecord.newBuilder().setOffset(10).build().toByteArray());
        var subscriber = subscribe();
        assign(List.of(0), replayed(stored));
        bench.scheduler.runFor(2_000);
        assertEquals(offsets(10, 16), delivered(subscriber, 0));
    }

    private GroupOffset replayed(StateRecord stored) {
        return new GroupStateMachine()
                .apply(GroupsImage.EMPTY, stored, 1)
                .group("readers")
                .offsets()
                .get(new TopicIdPartition(topic, 0));
    }

    @Test
    void transactionalDeliveryWaitsForTheLoweredOffset() {
        write(0, 10);
        var subscriber = subscribe(transactional());
        assign(List.of(0), offset(0, 0));
        acknowledge(subscriber, 0, 9);
        subscriber.heard.clear();
        truncateAndWrite(6, 2);
        assertEquals("commit [6]", lastHeard());
        assertEquals(List.of(), delivered(subscriber, 0));
        answerCommits();
        assertEquals(offsets(6, 8), delivered(subscriber, 0));
    }

    @Test
    void whatDoesNotGoWithAGroupIsRefused() {
        SubscribeStart.Builder start = start();
        assertRefused(start.clone().addPartitions(PartitionStart.newBuilder()));
        assertRefused(start.clone().setStop(Position.newBuilder().setLatest(true)));
        assertRefused(start.clone().setStart(Position.newBuilder().setOffset(3)));
        assertRefused(withHandoverTimeout(999));
        assertRefused(transactional().setReadUncommitted(true));
        var alone = bench.open(1, Rpc.SUBSCRIBE);
        alone.say(SubscribeRequest.newBuilder()
                .setStart(SubscribeStart.newBuilder().setTopic("flights"))
                .build());
        alone.say(SubscribeRequest.newBuilder()
                .setAcknowledge(SubscribeAcknowledge.getDefaultInstance())
                .build());
        assertEquals(ErrorCode.INVALID_REQUEST, alone.closed.code());
    }

    @Test
    void transactionalAcknowledgementsReleaseAPartitionWithoutCommitting() {
        write(0, 10);
        var subscriber = subscribe(transactional());
        assign(List.of(0), offset(0, 0));
        assign(List.of());
        assertEquals(List.of("released 1"), heard());
        acknowledge(subscriber, 0, 9);
        assertEquals(List.of("released 1", "released 2"), heard());
    }

    @Test
    void aTransactionalSubscriberLeavesInsteadOfReleasingUnacknowledgedRecords() {
        write(0, 10);
        var subscriber = subscribe(transactional());
        assign(List.of(0), offset(0, 0));
        assign(List.of());
        bench.scheduler.runFor(Handover.TIMEOUT_DEFAULT_MS + 1_000);
        assertEquals(ErrorCode.UNKNOWN_MEMBER, subscriber.closed.code());
        assertEquals(List.of("released 1", "leave"), heard());
    }

    @Test
    void transactionalDeliveryWaitsForTheCommitOfTheStartPosition() {
        write(0, 10);
        var subscriber = subscribe(transactional());
        assign(List.of());
        TopicIdPartition id = new TopicIdPartition(topic, 0);
        bench.on(1, () -> joined.listener.onAssignment(new MemberAssignment(++assignments, 1, List.of(id), List.of())));
        assertEquals(List.of(), delivered(subscriber, 0));
        answerCommits();
        assertEquals(offsets(0, 10), delivered(subscriber, 0));
    }

    @Test
    void skippedRecordsAreCommittedButNeverPastAnUnacknowledgedOne() {
        writeKeys("other", "wanted", "other", "wanted", "other", "other");
        var subscriber = subscribe(filtered(start()));
        assign(List.of(0), offset(0, 0));
        awaitSkipReport();
        assertEquals(List.of(1L, 3L), delivered(subscriber, 0));
        assertEquals(List.of("released 1"), heard());

        acknowledge(subscriber, 0, 1);
        acknowledge(subscriber, 0, 3);
        writeKeys("other", "other");
        awaitSkipReport();

        assertEquals(List.of("released 1", "commit [2]", "commit [6]", "commit [8]"), heard());
    }

    @Test
    void aPartitionOfSkippedRecordsIsCommittedAndReleasedAtOnce() {
        subscribe(filtered(start()));
        assign(List.of(0), offset(0, 0));
        writeKeys("other", "other");

        assign(List.of());

        assertEquals(List.of("released 1", "commit [2]", "released 2"), heard());
    }

    @Test
    void aRecordAfterALongQuietTimeGetsTheWholeLimitOnSilence() {
        var subscriber = subscribe(filtered(start()));
        assign(List.of(0), offset(0, 0));
        bench.scheduler.runFor(2 * GroupPlace.SILENCE_MS);

        writeKeys("wanted");
        bench.scheduler.runFor(GroupPlace.SILENCE_MS - 10_000);
        assertNull(subscriber.closed);
        bench.scheduler.runFor(GroupPlace.SILENCE_MS / 5);
        assertEquals(ErrorCode.TIMED_OUT, subscriber.closed.code());
    }

    @Test
    void aTruncationLowersACommitOfSkippedRecords() {
        var subscriber = subscribe(filtered(start()));
        assign(List.of(0), offset(0, 0));
        writeKeys("other", "other", "other");
        awaitSkipReport();

        bench.partition(topic, 0).truncate(1);
        writeKeys("wanted");
        awaitSkipReport();

        assertEquals(List.of("released 1", "commit [3]", "commit [1]"), heard());
        assertEquals(List.of(1L), delivered(subscriber, 0));
    }

    @Test
    void aTransactionalSubscriberGetsNothingWhileSkippedRecordsAreBeingCommitted() {
        writeKeys("wanted", "other", "other");
        var subscriber = subscribe(filtered(transactional()));
        assign(List.of(0), offset(0, 0));
        awaitSkipReport();
        assertEquals(List.of("released 1"), heard());

        acknowledge(subscriber, 0, 0);
        bench.scheduler.runFor(Skips.REPORT_MS);
        assertEquals("commit [3]", lastHeard());
        writeKeys("wanted");
        assertEquals(List.of(0L), delivered(subscriber, 0));

        answerCommits();
        assertEquals(List.of(0L, 3L), delivered(subscriber, 0));
        acknowledge(subscriber, 0, 3);
        awaitSkipReport();
        assertEquals(List.of("released 1", "commit [3]"), heard(), "only transactions commit delivered records");
    }

    @Test
    void aMemberReadsSeveralTopicsAndAcknowledgesEachByName() {
        TopicIdPartition other = new TopicIdPartition(bench.createTopic("gates", 1), 0);
        write(0, 5);
        append(bench.partition(other.topicId(), 0), null);
        var subscriber = subscribe(start().clearTopic().addTopics("gates").addTopics("flights"));
        assertEquals(
                List.of("flights", "gates"),
                coordinator.last().start.subscription().topics());
        assignIds(List.of(new TopicIdPartition(topic, 0), other), offset(0, 3), new GroupOffset(other, 0, -1, "", 0));
        assertEquals(Set.of(3L, 4L, 0L), Set.copyOf(delivered(subscriber, 0)));

        assign(List.of());
        assertEquals(
                List.of("flights", "gates"),
                subscriber.heard.stream()
                        .filter(SubscribeResponse::hasTaken)
                        .map(response -> response.getTaken().getTopic())
                        .toList());
        acknowledge(subscriber, Acknowledgement.newBuilder().setTopic("gates").setOffset(4));
        acknowledge(subscriber, Acknowledgement.newBuilder().setTopic("flights").setOffset(4));
        assertEquals(List.of("released 1", "commit [5]"), heard());
        acknowledge(subscriber, Acknowledgement.newBuilder().setTopic("gates").setOffset(0));
        assertEquals(List.of("released 1", "commit [5]", "commit [1]", "released 2"), heard());

        acknowledge(subscriber, 0, 4);
        assertEquals(ErrorCode.INVALID_REQUEST, subscriber.closed.code());
    }

    private static SubscribeStart.Builder filtered(SubscribeStart.Builder start) {
        return start.setFilter(RecordFilter.newBuilder().setKeyPrefix(ByteString.copyFromUtf8("wanted")));
    }

    private void awaitSkipReport() {
        bench.scheduler.runFor(2 * Skips.REPORT_MS);
        answerCommits();
    }

    private void writeKeys(String... keys) {
        for (String key : keys) {
            append(bench.partition(topic, 0), key.getBytes(StandardCharsets.UTF_8));
        }
        write(0, 0);
    }

    private static void append(FakePartition partition, byte[] key) {
        BatchBuilder builder = new BatchBuilder(100, 1_000);
        builder.tryAppend(1, key, new byte[1], List.of());
        partition.append(builder.build(-1, (short) -1, -1));
    }

    private void assertRefused(SubscribeStart.Builder start) {
        var subscriber = bench.<SubscribeRequest, SubscribeResponse>open(1, Rpc.SUBSCRIBE);
        subscriber.say(SubscribeRequest.newBuilder().setStart(start).build());
        assertEquals(ErrorCode.INVALID_REQUEST, subscriber.closed.code());
    }

    private static SubscribeStart.Builder start() {
        return SubscribeStart.newBuilder()
                .setTopic("flights")
                .setStart(Position.newBuilder().setEarliest(true))
                .setGroup(SubscribeGroup.newBuilder().setName("readers"));
    }

    private GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscribe() {
        return subscribe(start());
    }

    private static SubscribeStart.Builder withHandoverTimeout(int timeoutMs) {
        return start().mergeGroup(SubscribeGroup.newBuilder()
                .setHandoverTimeoutMs(timeoutMs)
                .build());
    }

    private static SubscribeStart.Builder transactional() {
        return start().mergeGroup(
                        SubscribeGroup.newBuilder().setTransactional(true).build());
    }

    private GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscribe(SubscribeStart.Builder start) {
        GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscriber = bench.open(1, Rpc.SUBSCRIBE);
        subscriber.say(SubscribeRequest.newBuilder().setStart(start).build());
        bench.scheduler.runUntil(() -> !coordinator.members.isEmpty(), 10_000);
        return subscriber;
    }

    /** The group lets the newest member in, if it is not, and says all that it may read. */
    private void assign(List<Integer> partitions, GroupOffset... offsets) {
        assignIds(
                partitions.stream()
                        .map(index -> new TopicIdPartition(topic, index))
                        .toList(),
                offsets);
    }

    private void assignIds(List<TopicIdPartition> partitions, GroupOffset... offsets) {
        bench.on(1, () -> {
            FakeCoordinator.Member member = coordinator.last();
            if (joined != member) {
                joined = member;
                member.listener.onJoined(10_000, "range");
            }
            member.listener.onAssignment(new MemberAssignment(++assignments, groupEpoch, partitions, List.of(offsets)));
        });
        answerCommits();
    }

    private GroupOffset offset(int partition, long offset) {
        return new GroupOffset(new TopicIdPartition(topic, partition), offset, -1, "", 0);
    }

    private void acknowledge(
            GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscriber, int partition, long offset) {
        acknowledge(
                subscriber, Acknowledgement.newBuilder().setPartition(partition).setOffset(offset));
    }

    private void acknowledge(
            GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscriber, Acknowledgement.Builder record) {
        subscriber.say(SubscribeRequest.newBuilder()
                .setAcknowledge(SubscribeAcknowledge.newBuilder().addRecords(record))
                .build());
        answerCommits();
    }

    private void answerCommits() {
        bench.on(1, () -> {
            List<GroupReply<List<RefusedOffset>>> open = List.copyOf(coordinator.last().commits);
            coordinator.last().commits.clear();
            open.forEach(reply -> reply.onReply(List.of()));
        });
    }

    private void truncateAndWrite(long offset, int count) {
        bench.partition(topic, 0).truncate(offset);
        write(0, count);
        bench.scheduler.runFor(2_000);
    }

    private void write(int partition, int count) {
        for (int i = 0; i < count; i++) {
            append(bench.partition(topic, partition), null);
        }
        bench.nodes.forEach(FakeNode::onCommit);
        bench.settle();
    }

    /** What the group said; signs of life come whenever they do. */
    private List<String> heard() {
        return coordinator.heard.stream().filter(what -> !what.equals("alive")).toList();
    }

    private String lastHeard() {
        return heard().get(heard().size() - 1);
    }

    private static List<PartitionStarted> given(
            GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscriber) {
        return subscriber.heard.stream()
                .flatMap(response -> response.getGiven().getPartitionsList().stream())
                .toList();
    }

    private static List<Integer> taken(GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscriber) {
        return subscriber.heard.stream()
                .flatMap(response -> response.getTaken().getPartitionsList().stream())
                .toList();
    }

    private static List<Long> delivered(
            GatewayBench.Conversation<SubscribeRequest, SubscribeResponse> subscriber, int partition) {
        return subscriber.heard.stream()
                .filter(response -> response.getRecords().getPartition() == partition)
                .flatMap(response -> response.getRecords().getRecordsList().stream())
                .map(ReceivedRecord::getOffset)
                .toList();
    }

    private static List<Long> offsets(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }
}
