package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.OffsetCopy;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.op.DeleteCopies;
import io.lograft.dataplane.group.op.ExpireGroups;
import io.lograft.dataplane.group.op.MirrorOffsets;
import io.lograft.dataplane.group.op.SetOffsets;
import io.lograft.proto.group.v1.GroupRecord;
import io.lograft.proto.group.v1.GroupType;
import io.lograft.proto.group.v1.ShareClaim;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MirrorOffsetsTest {
    private final TestTopics topics = TestTopics.none().with("t", 2).mirrored();
    private final TopicIdPartition id = topics.partition("t", 0);
    private final GroupStateMachine machine = new GroupStateMachine();
    private GroupsImage image = GroupsImage.EMPTY;
    private long nowMs = 1;

    @Test
    void aCopiedOffsetFollowsItsSourceInBothDirections() {
        assertEquals(50, copy(OffsetCopy.FOLLOW, 50));
        assertEquals(20, copy(OffsetCopy.FOLLOW, 20));
    }

    @Test
    void anOffsetThatWasCommittedHereOnlyRises() {
        commit(50);
        assertEquals(50, copy(OffsetCopy.FOLLOW, 20));
        assertEquals(50, copy(OffsetCopy.LAST, 20));
        assertEquals(60, copy(OffsetCopy.FOLLOW, 60));
    }

    @Test
    void aRewindHoldsUntilTheSourcePassesWhereTheGroupWas() {
        copy(OffsetCopy.FOLLOW, 50);
        commit(100);
        commit(10);
        assertEquals(10, copy(OffsetCopy.FOLLOW, 70));
        commit(20);
        assertEquals(20, copy(OffsetCopy.LAST, 100));
        assertEquals(101, copy(OffsetCopy.FOLLOW, 101));
    }

    @Test
    void aTruncationIsNoRewind() {
        commit(500);
        copy(OffsetCopy.LOWER, 100);
        commit(110);
        assertEquals(120, copy(OffsetCopy.FOLLOW, 120));
    }

    @Test
    void onlyAnotherPromotionLowersTheOffsetOfAPromotion() {
        assertEquals(50, copy(OffsetCopy.LAST, 50));
        assertEquals(50, copy(OffsetCopy.FOLLOW, 20));
        assertEquals(20, copy(OffsetCopy.LAST, 20));
    }

    @Test
    void afterAnAdoptionTheSourceDecides() {
        commit(500);
        assertEquals(500, copy(OffsetCopy.LOWER, 600));
        assertEquals(200, copy(OffsetCopy.FOLLOW, 200));
        assertEquals(100, copy(OffsetCopy.LOWER, 100));
    }

    @Test
    void anAdoptedQueueKeepsItsWindowUntilTheSourceMovesIt() {
        ShareClaim claim = ShareClaim.newBuilder().setToken(7).build();
        image = machine.apply(
                image,
                GroupRecords.group(
                        "g",
                        GroupRecord.newBuilder()
                                .setType(GroupType.GROUP_TYPE_SHARE)
                                .build()),
                1);
        image = machine.apply(image, GroupRecords.share("g", id, 100, 1, claim), 1);

        assertEquals(100, copy(OffsetCopy.LOWER, 600));
        assertEquals(100, copy(OffsetCopy.LAST, 100));
        assertEquals(claim, image.group("g").offsets().claim(id));
        assertEquals(20, copy(OffsetCopy.LAST, 20));
    }

    @Test
    void aGroupDoesNotExpireWhileTheSourceHasIt() {
        nowMs = TimeUnit.DAYS.toMillis(1);
        copy(OffsetCopy.FOLLOW, 50);
        nowMs = TimeUnit.DAYS.toMillis(7);
        copy(OffsetCopy.FOLLOW, 50);

        assertEquals(
                List.of(),
                new ExpireGroups(TimeUnit.DAYS.toMillis(7), false)
                        .decide(image, TimeUnit.DAYS.toMillis(9))
                        .records());
    }

    @Test
    void aGroupThatTheSourceDeletesGoes() {
        copy(OffsetCopy.FOLLOW, 50);
        apply(OffsetCopy.DELETE, id, 0);
        assertFalse(image.group("g").exists());
    }

    @Test
    void onlyAPromotionDeletesTheOffsetOfAPromotion() {
        copy(OffsetCopy.LAST, 50);
        assertEquals(50, copy(OffsetCopy.DELETE, 0));
        apply(OffsetCopy.DELETE_LAST, id, 0);
        assertFalse(image.group("g").exists());
    }

    @Test
    void aGroupThatHasMovedKeepsAllItsOffsets() {
        TopicIdPartition idle = topics.partition("t", 1);
        apply(OffsetCopy.FOLLOW, idle, 30);
        commit(50);
        assertEquals(50, copy(OffsetCopy.DELETE_LAST, 0));
        apply(OffsetCopy.DELETE_LAST, idle, 0);
        assertEquals(30, image.group("g").offsets().get(idle).offset());
        assertEquals(List.of(), DeleteCopies.copies(image.group("g").offsets()));
    }

    private void commit(long offset) {
        new SetOffsets("g", List.of(new GroupOffset(id, offset, -1, "", 0)), topics, GroupLimits.DEFAULTS, false)
                .decide(image, nowMs)
                .records()
                .forEach(record -> image = machine.apply(image, record, 1));
    }

    private long copy(OffsetCopy copy, long offset) {
        apply(copy, id, offset);
        return image.group("g").offsets().get(id).offset();
    }

    private void apply(OffsetCopy copy, TopicIdPartition partition, long offset) {
        new MirrorOffsets(
                        "g", List.of(new GroupOffset(partition, offset, -1, "", 0)), copy, topics, GroupLimits.DEFAULTS)
                .decide(image, nowMs)
                .records()
                .forEach(record -> image = machine.apply(image, record, 1));
    }
}
