package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Offsets;
import io.lograft.dataplane.group.op.CheckedOffsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartOffsetsTest {
    private final Conversation talk = new Conversation(TestTopics.none().with("t", 2));
    private final GroupWorld world = talk.world;

    @Test
    void onlyAddedPartitionsStartAtZeroAlsoAfterFurtherCommitsAndAFailover() {
        commit(5);
        world.topics(world.topics.with("t", 3));
        commit(6);
        world.endLeadership();
        world.lead();
        talk.join("a", "t");
        assertEquals(List.of("a: joined", "a: #1 t 0,1,2, from 6, from 0"), talk.heard());
        assertEquals(
                List.of(0, 2),
                StartOffsets.all(world.committed().offsets(), world.topics).stream()
                        .map(offset -> offset.id().partition())
                        .toList());
    }

    @Test
    void aRunningGroupNeedsNoCommitToStartAnAddedPartitionAtZero() {
        talk.join("a", "t");
        assertEquals(List.of("a: joined", "a: #1 t 0,1"), talk.heard());
        world.topics(world.topics.with("t", 3));
        assertEquals(List.of("a: #2 t 0,1,2, from 0"), talk.heard());
    }

    @Test
    void withoutARecordedCountMembersStartHigherPartitionsAtZero() {
        Offsets offsets = new GroupStateMachine()
                .apply(GroupsImage.EMPTY, GroupRecords.offset("g", talk.offset("t", 1, 5)), 1)
                .group("g")
                .offsets();
        assertNull(StartOffsets.assigned(offsets, world.topics.partition("t", 0), 3));
        assertEquals(
                0,
                StartOffsets.assigned(offsets, world.topics.partition("t", 2), 3)
                        .offset());
        assertEquals(1, StartOffsets.all(offsets, world.topics.with("t", 3)).size());
    }

    @Test
    void aCommitInAHigherAddedPartitionDoesNotHideALowerOne() {
        GroupStateMachine machine = new GroupStateMachine();
        GroupsImage old = machine.apply(GroupsImage.EMPTY, GroupRecords.offset("g", talk.offset("t", 1, 5)), 1);
        CheckedOffsets commit = CheckedOffsets.of(
                "g",
                List.of(talk.offset("t", 3, 1)),
                world.topics.with("t", 4),
                old.group("g").offsets());
        Offsets offsets =
                machine.apply(old, commit.records().get(0), 2).group("g").offsets();
        assertEquals(
                0,
                StartOffsets.assigned(offsets, world.topics.partition("t", 2), 4)
                        .offset());
    }

    private void commit(long offset) {
        world.groups.commitOffsets(GroupWorld.GROUP, List.of(talk.offset("t", 0, offset)), talk.answer("commit"));
        assertEquals(List.of("commit: []"), talk.heard());
    }
}
