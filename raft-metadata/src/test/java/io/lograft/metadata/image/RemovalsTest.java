package io.lograft.metadata.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import org.junit.jupiter.api.Test;

class RemovalsTest {
    private static final TopicId TOPIC = new TopicId(1, 1);

    @Test
    void aRemovalNamesOneReplicaOrAllOfATopic() {
        Removals moved = Removals.NONE.withReplica(TOPIC, 0, 2, 5).withReplica(TOPIC, 0, 2, 9);
        assertEquals(9, moved.versionOf(new TopicIdPartition(TOPIC, 0), 2));
        assertEquals(Removals.UNKNOWN, moved.versionOf(new TopicIdPartition(TOPIC, 0), 3));
        assertEquals(Removals.UNKNOWN, moved.versionOf(new TopicIdPartition(TOPIC, 1), 2));
        assertEquals(1, moved.stored().size());
        assertEquals(Long.MAX_VALUE, moved.withTopic(TOPIC, 10).versionOf(new TopicIdPartition(TOPIC, 1), 3));
    }

    @Test
    void theOldestRemovalIsForgottenFirst() {
        Removals removals = Removals.NONE;
        for (int version = 0; version <= Removals.COUNT_MAX; version++) {
            removals = removals.withReplica(TOPIC, Removals.COUNT_MAX - version, 1, version);
        }
        assertEquals(Removals.COUNT_MAX, removals.stored().size());
        assertEquals(Removals.UNKNOWN, removals.versionOf(new TopicIdPartition(TOPIC, Removals.COUNT_MAX), 1));
        assertEquals(1, removals.versionOf(new TopicIdPartition(TOPIC, Removals.COUNT_MAX - 1), 1));
    }
}
