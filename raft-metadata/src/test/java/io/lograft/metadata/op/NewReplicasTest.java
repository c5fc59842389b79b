package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.SourceTopic;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class NewReplicasTest {
    private final TestCluster cluster = TestCluster.ofBrokers(3);

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aTopicAndItsAddedPartitionsGetThreeReplicasDuringAnOutage(int factor) {
        cluster.fence(3);
        cluster.createTopic("t", 3, factor);
        cluster.run(
                AddPartitions::decide,
                AddPartitionsRequest.newBuilder().setName("t").setPartitions(6).build());
        for (int index = 0; index < 6; index++) {
            PartitionImage partition = cluster.partition("t", index);
            assertEquals(Set.of(1, 2, 3), Set.copyOf(partition.replicas()));
            assertEquals(Set.of(1, 2), Set.copyOf(partition.isr()));
        }
    }

    @Test
    void anAbsentBrokerGetsNothingWhileOthersSuffice() {
        cluster.start(4);
        cluster.fence(3);
        cluster.createTopic("t", 8, 0);
        assertEquals(0, cluster.image().counts().replicasOn(3));
    }

    @Test
    void withTooFewBrokersForTheMinimumTheTopicWaits() {
        cluster.fence(2);
        cluster.fence(3);
        assertEquals(
                io.lograft.proto.v1.ErrorCode.ERROR_CODE_NOT_ENOUGH_REPLICAS,
                create().getError().getCode());
        cluster.createTopic("t", 1, 0, Map.of("min.insync.replicas", "1"));
        assertEquals(3, cluster.partition("t", 0).replicas().size());
    }

    @Test
    void aDrainedBrokerCompletesTheFactorWithoutLeading() {
        cluster.maintain(3, "drained");
        cluster.createTopic("t", 6, 0);
        assertEquals(6, cluster.image().counts().replicasOn(3));
        assertFalse(cluster.image().topic("t").partitions().stream().anyMatch(partition -> partition.leader() == 3));
    }

    @Test
    void aCordonedBrokerDoesNotLowerTheFactor() {
        cluster.run(
                AlterConfig::decide,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setBroker(2))
                        .putSet("cordoned", "true")
                        .build());
        String refusal = create().getError().getMessage();
        assertTrue(refusal.contains("factor 3") && refusal.contains("cordoned [2]"), refusal);

        cluster.run(
                CreateInternalTopic::decide,
                new CreateInternalTopic.Request(InternalTopics.CONSUMER_OFFSETS, List.of(), new TopicId(1, 1)));
        assertEquals(
                3,
                cluster.partition(InternalTopics.CONSUMER_OFFSETS, 0).replicas().size());
    }

    @Test
    void aNewClusterWaitsForItsThirdBroker() {
        TestCluster starting = TestCluster.ofBrokers(2);
        ControlRequest mirror = ControlRequest.newBuilder()
                .setLinkChange(LinkChange.newBuilder()
                        .setFollow(SourceTopic.newBuilder().setName("t")))
                .build();
        for (ControlRequest request : List.of(creation(0), creation(3), mirror)) {
            assertEquals(
                    ErrorCode.NOT_READY,
                    StartingBrokers.check(starting.image(), request, List.of(3)).code());
            assertTrue(
                    StartingBrokers.check(starting.image(), request, List.of()).done());
            assertTrue(
                    StartingBrokers.check(cluster.image(), request, List.of(4)).done());
        }
        assertTrue(
                StartingBrokers.check(starting.image(), creation(2), List.of(3)).done());
    }

    private CreateTopicResponse create() {
        return cluster.run(
                CreateTopic::decide, new CreateTopic.Request(creation(0).getCreateTopic(), new TopicId(2, 2)));
    }

    private static ControlRequest creation(int factor) {
        return ControlRequest.newBuilder()
                .setCreateTopic(CreateTopicRequest.newBuilder().setName("t").setReplicationFactor(factor))
                .build();
    }
}
