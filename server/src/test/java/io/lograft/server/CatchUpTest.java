package io.lograft.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.PartitionChange;
import io.lograft.proto.metadata.v1.ReplicaChange;
import io.lograft.proto.metadata.v1.ReplicaChangesRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CatchUpTest {
    private static final TopicId ORDERS = new TopicId(1, 1);
    private static final int NO_LEADER = -1;

    private final TestImages images = new TestImages();
    private final CatchUp third = new CatchUp(3);

    @BeforeEach
    void createTopic() {
        images.step(TestImages.topic(ORDERS, "orders"), TestImages.partitions(ORDERS, 3, 1, 2, 3));
    }

    private void assertBehind(int partitions) {
        assertEquals(
                Optional.of("replicas of " + partitions + " partitions are not in sync again since the start"),
                third.obstacle(images.image()));
    }

    private void assertCaughtUp() {
        assertEquals(Optional.empty(), third.obstacle(images.image()));
    }

    @Test
    void onlyItsOwnReplicasHoldABrokerUp() {
        images.step(TestImages.leader(ORDERS, 0, 1, 1, 2), TestImages.leader(ORDERS, 1, 3, 3));
        assertBehind(1);
        images.step(TestImages.removed(ORDERS));
        assertCaughtUp();
    }

    @Test
    void whatFallsBehindLaterDoesNotCount() {
        assertCaughtUp();
        images.step(TestImages.leader(ORDERS, 0, 1, 1, 2));
        assertCaughtUp();
    }

    @Test
    void aPartitionThatHasBeenInSyncDoesNotCountWhileOthersCatchUp() {
        images.step(TestImages.leader(ORDERS, 0, 1, 1, 2));
        assertBehind(1);
        images.step(TestImages.leader(ORDERS, 1, 1, 1, 2));
        assertBehind(1);
    }

    @Test
    void nobodyWaitsForAPartitionWithoutALeader() {
        images.step(TestImages.leader(ORDERS, 0, NO_LEADER, 1));
        assertCaughtUp();
    }

    @Test
    void aCopyThatIsNewHereDoesNotCount() {
        TopicId moving = new TopicId(1, 2);
        images.step(TestImages.topic(moving, "moving"), TestImages.partitions(moving, 1, 1, 2));
        images.step(MetadataRecord.newBuilder()
                .setReplicaChanges(ReplicaChangesRecord.newBuilder()
                        .setTopicId(TestImages.bytes(moving))
                        .addChanges(ReplicaChange.newBuilder()
                                .setState(PartitionChange.newBuilder()
                                        .setLeader(1)
                                        .setPartitionEpoch(1)
                                        .addAllIsr(List.of(1, 2)))
                                .addAllReplicas(List.of(1, 3, 2))
                                .addAllTarget(List.of(1, 3))
                                .addAllOriginal(List.of(1, 2))))
                .build());
        assertCaughtUp();
    }
}
