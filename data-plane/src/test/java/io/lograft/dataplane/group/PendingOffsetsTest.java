package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.op.DeleteOffsets;
import io.lograft.dataplane.group.op.StageOffsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an operator can do about pending offsets whose marker was lost. */
class PendingOffsetsTest {
    private static final TransactionRef LOST = new TransactionRef(7, 1);

    private final Conversation talk = new Conversation(TestTopics.none().with("t", 2));
    private final GroupWorld world = talk.world;
    private final TopicIdPartition partition = world.topics.partition("t", 0);

    @BeforeEach
    void loseTheMarker() {
        world.groups.commitOffsets("g", List.of(talk.offset("t", 1, 1)), talk.answer("commit"));
        world.groups.addPendingOffsets("g", "", List.of(talk.offset("t", 0, 9)), LOST, talk.answer("add"));
        talk.heard();
        assertEquals(List.of(partition), unstable());
    }

    @Test
    void aResetReplacesThem() {
        world.groups.commitOffsets("g", List.of(talk.offset("t", 0, 5)), talk.answer("reset"));
        talk.heard();
        assertEquals(List.of(), unstable());

        world.groups.endTransaction("g", LOST, true, talk.answer("late marker"));
        talk.heard();
        assertEquals(5, world.image().group("g").offsets().get(partition).offset());
    }

    @Test
    void deletingTheOffsetsDropsThem() {
        world.groups.deleteOffsets("g", List.of(partition), talk.answer("delete"));
        talk.heard();
        assertEquals(List.of(), unstable());
    }

    @Test
    void theyStayDroppedAfterCompactionHasRemovedTheTombstone() {
        GroupsImage replayed = world.image();
        DeleteOffsets deletion = new DeleteOffsets("g", PartitionSet.of(List.of(partition)), world.topics);
        for (StateRecord record : deletion.decide(replayed, 0).records()) {
            if (record.value() != null) {
                replayed = new GroupStateMachine().apply(replayed, record, 0);
            }
        }
        assertEquals(List.of(), List.copyOf(replayed.group("g").transactions().unstable()));
        assertFalse(replayed.group("g").transactions().isOver(LOST));
    }

    @Test
    void aDeletionInAnotherTransactionDoesNotDropThemYet() {
        GroupsImage image = world.image();
        List<StateRecord> deletion = new DeleteOffsets("g", PartitionSet.of(List.of(partition)), world.topics)
                .decide(image, 0)
                .records();
        StageOffsets staging = new StageOffsets("g", new TransactionRef(8, 1), deletion);
        for (StateRecord record : staging.decide(image, 0).records()) {
            image = new GroupStateMachine().apply(image, record, 0);
        }
        assertFalse(image.group("g").transactions().pending(LOST).get(partition).getSuperseded());
    }

    @Test
    void deletingTheGroupDropsThem() {
        world.groups.delete("g", talk.answer("delete"));
        talk.heard();
        assertEquals(0, world.image().group("g").transactions().open().size());
    }

    @Test
    void aDescriptionOfTheMembersCopiesNoOffsets() {
        world.groups.describeMembers("g", talk.answer("members"));
        String heard = talk.heard().toString();
        assertTrue(heard.contains("offsets=[]"), heard);
    }

    private List<TopicIdPartition> unstable() {
        return List.copyOf(world.image().group("g").transactions().unstable());
    }
}
