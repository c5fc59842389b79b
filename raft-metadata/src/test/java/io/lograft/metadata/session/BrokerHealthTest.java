package io.lograft.metadata.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.sim.SimLogFaults;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.CreateTopicRequest;
import org.junit.jupiter.api.Test;

class BrokerHealthTest {
    @Test
    void aBlockedBrokerIsFencedUntilItRunsAgain() {
        SimCluster cluster = SimCluster.ofThree(1);
        cluster.awaitAllInService();
        SimMember broker = cluster.bystander();

        broker.session.reportHealth(true, false);
        cluster.runFor(1_500);
        assertTrue(cluster.outOfService(broker.id));
        cluster.runFor(10_000);
        assertTrue(cluster.outOfService(broker.id));

        broker.session.reportHealth(false, false);
        cluster.awaitAllInService();
    }

    @Test
    void aSingleNodeDoesNotFenceItself() {
        SimCluster cluster = new SimCluster(1, 1, 0, SimLogFaults.NONE, SessionSettings.DEFAULTS);
        cluster.awaitAllInService();
        SimMember only = cluster.active();

        only.session.reportHealth(true, false);
        cluster.runFor(10_000);

        assertFalse(cluster.image().broker(only.id).fenced());
    }

    @Test
    void newPartitionsAvoidABrokerWithFullDisks() {
        SimCluster cluster = SimCluster.ofThree(1);
        cluster.awaitAllInService();
        SimMember full = cluster.bystander();
        full.session.reportHealth(false, true);
        cluster.runFor(500);

        for (int factor = 2; factor <= 3; factor++) {
            String name = "t" + factor;
            cluster.await(
                    "the topic",
                    cluster.control(
                            full,
                            ControlRequest.newBuilder()
                                    .setCreateTopic(CreateTopicRequest.newBuilder()
                                            .setName(name)
                                            .setPartitions(6)
                                            .setReplicationFactor(factor)),
                            5_000)::given);
            cluster.await(
                    "more partitions",
                    cluster.control(
                            full,
                            ControlRequest.newBuilder()
                                    .setAddPartitions(AddPartitionsRequest.newBuilder()
                                            .setName(name)
                                            .setPartitions(12)),
                            5_000)::given);

            assertEquals(12, cluster.image().topic(name).partitions().size());
            for (PartitionImage partition : cluster.image().topic(name).partitions()) {
                assertNotEquals(full.id, partition.leader());
                assertEquals(factor == 3, partition.replicas().contains(full.id));
            }
        }
    }
}
