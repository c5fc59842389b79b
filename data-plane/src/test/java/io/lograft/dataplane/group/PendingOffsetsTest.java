package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.TransactionRef;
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
    void deletingTheGroupDropsThem() {
        world.groups.delete("g", talk.answer("delete"));
        talk.heard();
        assertEquals(0, world.image().group("g").transactions().open().size());
    }

    private List<TopicIdPartition> unstable() {
        return List.copyOf(world.image().group("g").transactions().unstable());
    }
}
