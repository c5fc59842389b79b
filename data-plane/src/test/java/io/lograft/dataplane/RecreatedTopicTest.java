package io.lograft.dataplane;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.MetadataUpdate;
import io.lograft.dataplane.api.PartitionState;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecreatedTopicTest {
    private static final TopicIdPartition RECREATED = new TopicIdPartition(new TopicId(3, 4), 0);

    /** One follower learns of the new topic while the leader still has the old one, with the same name and leader epoch. */
    @Test
    void aReplicaOfTheNewTopicGetsNoRecordsOfTheOldOne() {
        ScriptedCluster cluster = new ScriptedCluster();
        assertEquals(ErrorCode.NONE, cluster.produce(Acks.ALL, 1));
        SimBroker follower = cluster.followers().get(0);
        PartitionState old = cluster.replica(follower).metadata();
        PartitionState recreated = new PartitionState(
                RECREATED,
                old.topic(),
                old.leader(),
                old.leaderEpoch(),
                old.partitionEpoch(),
                old.leaderEpochIndex(),
                old.replicas(),
                old.isr(),
                old.elr(),
                false,
                false,
                old.minInsyncReplicas(),
                old.config());

        follower.deliverMetadata(
                new MetadataUpdate(
                        id -> 1_000, false, List.of(recreated), List.of(old.id()), null, cluster.brokerEpoch(follower)),
                0);
        cluster.runFor(1_000);

        assertEquals(
                0, follower.dataPlane().replicasOf(0).partition(RECREATED).log().endOffset());
    }
}
