package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.OffsetCopy;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.op.MirrorOffsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MirrorOffsetsTest {
    private final TestTopics topics = TestTopics.none().with("t", 1);
    private final TopicIdPartition id = topics.partition("t", 0);
    private final GroupStateMachine machine = new GroupStateMachine();
    private GroupsImage image = GroupsImage.EMPTY;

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

    private void commit(long offset) {
        image = machine.apply(image, GroupRecords.offset("g", new GroupOffset(id, offset, -1, "", 0)), 1);
    }

    private long copy(OffsetCopy copy, long offset) {
        new MirrorOffsets("g", List.of(new GroupOffset(id, offset, -1, "", 0)), copy, topics, GroupLimits.DEFAULTS)
                .decide(image, 1)
                .records()
                .forEach(record -> image = machine.apply(image, record, 1));
        return image.group("g").offsets().get(id).offset();
    }
}
