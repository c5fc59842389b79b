package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.DeleteTopicRequest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CreateInternalTopicTest {
    private static final String TOPIC = InternalTopics.CONSUMER_OFFSETS;

    @Test
    void theTopicIsMadeOnceHoweverManyAskForIt() {
        TestCluster cluster = TestCluster.ofBrokers(5);
        assertEquals(Outcome.DONE, create(cluster, 1));
        TopicId id = cluster.image().topic(TOPIC).id();
        assertEquals(Outcome.DONE, create(cluster, 2));
        assertEquals(id, cluster.image().topic(TOPIC).id());
        assertEquals(50, cluster.image().topic(TOPIC).partitions().size());
        assertEquals(3, cluster.partition(TOPIC, 0).replicas().size());
        assertEquals("compact", cluster.image().topic(TOPIC).configs().get("cleanup.policy"));
    }

    @Test
    void aBrokerThatIsDownGetsItsShareAndTakesPartOnceItIsBack() {
        TestCluster cluster = TestCluster.ofBrokers(3);
        cluster.fence(3);
        assertEquals(Outcome.DONE, create(cluster, 1));
        for (PartitionImage partition : cluster.image().topic(TOPIC).partitions()) {
            assertEquals(Set.of(1, 2, 3), Set.copyOf(partition.replicas()));
            assertEquals(Set.of(1, 2), Set.copyOf(partition.isr()));
            assertTrue(partition.isr().contains(partition.leader()));
        }
        cluster.start(3);
        List<Integer> all = cluster.partition(TOPIC, 7).replicas();
        cluster.propose(TOPIC, 7, all);
        assertEquals(all, cluster.partition(TOPIC, 7).isr());
    }

    @Test
    void itDoesNotSettleForFewerCopiesBecauseABrokerHasNotStartedYet() {
        TestCluster cluster = TestCluster.ofBrokers(2);
        Outcome waiting = create(cluster, 1, 1, 2, 3);
        assertEquals(ErrorCode.NOT_READY, waiting.code());
        assertTrue(waiting.message().contains("start broker 3"), waiting::message);
        assertNull(cluster.image().topic(TOPIC));
        cluster.start(3);
        assertEquals(Outcome.DONE, create(cluster, 1, 1, 2, 3));
        assertEquals(3, cluster.partition(TOPIC, 0).isr().size());
    }

    @Test
    void whoWantsFewerCopiesSaysSo() {
        TestCluster cluster = TestCluster.ofBrokers(1);
        cluster.run(
                AlterConfig::decide,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setCluster(true))
                        .putSet("offsets.topic.replication.factor", "1")
                        .build());
        assertEquals(Outcome.DONE, create(cluster, 1, 1, 2, 3));
        assertEquals(List.of(1), cluster.partition(TOPIC, 0).replicas());
    }

    @Test
    void withoutABrokerInServiceItWaits() {
        TestCluster cluster = TestCluster.ofBrokers(1);
        cluster.fence(1);
        assertEquals(ErrorCode.NOT_READY, create(cluster, 1).code());
    }

    @Test
    void clientsNeitherChangeNorDeleteItNorTakeNamesOfItsKind() {
        TestCluster cluster = TestCluster.ofBrokers(1);
        create(cluster, 1);
        assertEquals(
                io.lograft.proto.v1.ErrorCode.ERROR_CODE_NOT_ALLOWED,
                cluster.run(
                                DeleteTopic::decide,
                                DeleteTopicRequest.newBuilder().setName(TOPIC).build())
                        .getError()
                        .getCode());
        assertEquals(
                io.lograft.proto.v1.ErrorCode.ERROR_CODE_NOT_ALLOWED,
                cluster.run(
                                AddPartitions::decide,
                                AddPartitionsRequest.newBuilder()
                                        .setName(TOPIC)
                                        .setPartitions(60)
                                        .build())
                        .getError()
                        .getCode());
        assertEquals(
                io.lograft.proto.v1.ErrorCode.ERROR_CODE_NOT_ALLOWED,
                cluster.run(
                                AlterConfig::decide,
                                AlterConfigRequest.newBuilder()
                                        .setResource(ConfigResource.newBuilder().setTopic(TOPIC))
                                        .putSet("cleanup.policy", "delete")
                                        .build())
                        .getError()
                        .getCode());
        assertEquals(
                io.lograft.proto.v1.ErrorCode.ERROR_CODE_INVALID_TOPIC,
                cluster.run(
                                CreateTopic::decide,
                                new CreateTopic.Request(
                                        CreateTopicRequest.newBuilder()
                                                .setName("__transaction_state")
                                                .build(),
                                        new TopicId(5, 5)))
                        .getError()
                        .getCode());
    }

    private static Outcome create(TestCluster cluster, long id, Integer... expected) {
        return cluster.run(
                CreateInternalTopic::decide,
                new CreateInternalTopic.Request(TOPIC, List.of(expected), new TopicId(3, id)));
    }
}
