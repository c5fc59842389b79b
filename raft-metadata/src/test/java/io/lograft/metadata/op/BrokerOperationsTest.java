package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FaultKind;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.image.LevelRecords;
import io.lograft.metadata.image.SnapshotReader;
import io.lograft.metadata.image.SnapshotWriter;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.Register;
import io.lograft.proto.internal.v1.ReplicaState;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.UnregisterBrokerRequest;
import io.lograft.proto.v1.UnregisterBrokerResponse;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Registering, fencing, unfencing, leaving, and producer ids. */
class BrokerOperationsTest {
    @Test
    void aBrokerRegistersOutOfServiceUnderTheIndexOfTheEntry() {
        TestCluster cluster = new TestCluster();
        assertFalse(cluster.register(1, "r1").resumed());
        BrokerImage broker = cluster.image().broker(1);
        assertEquals(cluster.image().version(), broker.epoch());
        assertEquals("r1", broker.rack());
        assertEquals("host1:9093", broker.nodeAddress().toString());
        assertTrue(broker.fenced());
    }

    @Test
    void theSameIncarnationResumesAndNothingIsWritten() {
        TestCluster cluster = TestCluster.ofBrokers(1);
        ClusterImage before = cluster.image();
        RegisterBroker.Reply reply = register(cluster, cluster.registration(1, ""), true);
        assertTrue(reply.resumed());
        assertSame(before, cluster.image());
    }

    @Test
    void anotherLiveProcessWithTheSameIdIsRefused() {
        TestCluster cluster = TestCluster.ofBrokers(1);
        Register other = cluster.registration(1, "").toBuilder()
                .setIncarnation(TestCluster.bytes16(1, 99))
                .build();
        RegisterBroker.Reply reply = register(cluster, other, true);
        assertEquals(ErrorCode.DUPLICATE_BROKER, reply.outcome().code());
        assertTrue(
                reply.outcome().message().contains("node.id"), reply.outcome().message());
        assertTrue(register(cluster, other, false).outcome().done());
    }

    @Test
    void dataOfAnotherClusterIsRefused() {
        TestCluster cluster = new TestCluster();
        Register foreign = cluster.registration(1, "").toBuilder()
                .setClusterId("BBBBBBBBBBBBBBBBBBBBBB")
                .build();
        assertEquals(
                ErrorCode.CLUSTER_MISMATCH,
                register(cluster, foreign, false).outcome().code());
    }

    @Test
    void aMalformedRegistrationIsRefused() {
        TestCluster cluster = new TestCluster();
        Register good = cluster.registration(1, "");
        List<Register> malformed = List.of(
                good.toBuilder().setBrokerId(-1).build(),
                good.toBuilder()
                        .setIncarnation(TestCluster.bytes16(1, 1).substring(1))
                        .build(),
                good.toBuilder().clearNodeAddress().build(),
                good.toBuilder().setRack("r".repeat(256)).build(),
                good.toBuilder()
                        .addDirectories(TestCluster.bytes16(1, 1).substring(1))
                        .build());
        for (Register each : malformed) {
            assertEquals(
                    ErrorCode.INVALID_REQUEST,
                    register(cluster, each, false).outcome().code());
        }
        assertTrue(cluster.image().brokers().isEmpty());
    }

    @Test
    void aNewIncarnationTakesOverFromAFencedOldOneInOneEntry() {
        TestCluster cluster = TestCluster.ofBrokers(3);
        cluster.createTopic("t", 6, 3);
        BrokerRequest old = cluster.current(1);
        long before = cluster.image().version();
        cluster.register(1, "");
        assertEquals(before + 2, cluster.image().version());
        cluster.image().topic("t").partitions().forEach(partition -> {
            assertNotEquals(1, partition.leader());
            assertFalse(partition.isr().contains(1));
        });
        assertEquals(
                ErrorCode.STALE_BROKER_EPOCH,
                cluster.run(UnfenceBroker::decide, old).code());
        assertEquals(
                ErrorCode.STALE_BROKER_EPOCH,
                cluster.run(FenceBroker::decide, old).code());
        assertEquals(
                ErrorCode.STALE_BROKER_EPOCH,
                cluster.run(BeginShutdown::decide, old).outcome().code());
        assertEquals(
                ErrorCode.STALE_BROKER_EPOCH,
                cluster.run(AllocateProducerIds::decide, old).outcome().code());
    }

    @Test
    void aLostDirectoryLosesAllReplicasThatAreNotNamed() {
        TestCluster cluster = TestCluster.ofBrokers(1);
        cluster.createTopic("t", 2, 1);
        Register replaced =
                cluster.registration(1, "", cluster.health("t", 0, ReplicaState.REPLICA_STATE_GOOD, 0, 5)).toBuilder()
                        .setIncarnation(TestCluster.bytes16(1, 77))
                        .clearDirectories()
                        .addDirectories(TestCluster.bytes16(1, 2_000_000))
                        .build();
        assertTrue(register(cluster, replaced, false).outcome().done());
        assertEquals(List.of(1), cluster.partition("t", 0).elr());
        assertEquals(List.of(), cluster.partition("t", 1).elr());
        assertEquals(List.of(1), cluster.partition("t", 1).lastKnownElr());
        assertEquals(FaultKind.LOSSY, cluster.partition("t", 1).fault(1).kind());
        cluster.unfence(1);
        assertFalse(cluster.partition("t", 0).recovering());
        assertFalse(cluster.partition("t", 1).hasLeader());
        assertEquals(1, cluster.acceptLoss());
        assertTrue(cluster.partition("t", 1).recovering());
    }

    @Test
    void whileADirectoryCannotBeUsedWhatIsNotNamedIsOffline() {
        TestCluster cluster = TestCluster.ofBrokers(1);
        loseSecondDirectoryForTwoStarts(cluster);
        register(cluster, registrationOfLife(cluster, 80, 1_001, 1_002), false);
        cluster.unfence(1);
        assertEquals(1, cluster.partition("t", 1).leader());
        assertFalse(cluster.partition("t", 1).recovering());
    }

    @Test
    void aDirectoryThatCouldNotBeUsedAndIsReplacedCountsAsLostHoweverManyStartsAgo() {
        TestCluster cluster = TestCluster.ofBrokers(1);
        loseSecondDirectoryForTwoStarts(cluster);
        Register replaced = registrationOfLife(cluster, 80, 1_001, 1_003).toBuilder()
                .addReplicas(cluster.health("t", 0, ReplicaState.REPLICA_STATE_GOOD, -1, 0))
                .build();
        register(cluster, replaced, false);
        assertEquals(FaultKind.LOSSY, cluster.partition("t", 1).fault(1).kind());
        cluster.unfence(1);
        assertFalse(cluster.partition("t", 0).recovering());
        assertFalse(cluster.partition("t", 1).hasLeader());
        assertEquals(1, cluster.acceptLoss());
        assertTrue(cluster.partition("t", 1).recovering());
    }

    private static void loseSecondDirectoryForTwoStarts(TestCluster cluster) {
        register(cluster, registrationOfLife(cluster, 70, 1_001, 1_002), false);
        cluster.unfence(1);
        cluster.createTopic("t", 2, 1);
        for (int life = 71; life < 73; life++) {
            Register without = registrationOfLife(cluster, life, 1_001).toBuilder()
                    .setUnusableDirectories(1)
                    .addReplicas(cluster.health("t", 0, ReplicaState.REPLICA_STATE_GOOD, -1, 0))
                    .build();
            assertTrue(register(cluster, without, false).outcome().done());
            cluster.unfence(1);
            assertEquals(1, cluster.partition("t", 0).leader());
            assertEquals(-1, cluster.partition("t", 1).leader());
            assertEquals(FaultKind.OFFLINE, cluster.partition("t", 1).fault(1).kind());
            assertEquals(List.of(1), cluster.partition("t", 1).elr());
        }
    }

    private static Register registrationOfLife(TestCluster cluster, int life, int... directories) {
        Register.Builder register = cluster.registration(1, "").toBuilder()
                .setIncarnation(TestCluster.bytes16(1, life))
                .clearDirectories();
        for (int directory : directories) {
            register.addDirectories(TestCluster.bytes16(1, directory));
        }
        return register.build();
    }

    @Test
    void theOthersOfAPartitionGoOnWithoutAReplicaWhoseDirectoryCannotBeUsed() {
        TestCluster cluster = TestCluster.ofBrokers(3);
        cluster.createTopic("t", 1, 3);
        Register without = cluster.registration(1, "").toBuilder()
                .setIncarnation(TestCluster.bytes16(1, 77))
                .clearDirectories()
                .setUnusableDirectories(1)
                .build();
        register(cluster, without, false);
        cluster.unfence(1);
        assertFalse(cluster.partition("t", 0).isr().contains(1));
        assertNotEquals(1, cluster.partition("t", 0).leader());
        assertEquals(FaultKind.OFFLINE, cluster.partition("t", 0).fault(1).kind());
        assertTrue(cluster.image().broker(1).active());
    }

    @Test
    void fencingTwiceAndUnfencingTwiceChangeNothing() {
        TestCluster cluster = TestCluster.ofBrokers(2);
        cluster.fence(1);
        ClusterImage fenced = cluster.image();
        cluster.fence(1);
        assertSame(fenced, cluster.image());
        cluster.unfence(2);
        assertSame(fenced, cluster.image());
    }

    @Test
    void unknownBrokersAreRefused() {
        TestCluster cluster = TestCluster.ofBrokers(1);
        assertEquals(
                ErrorCode.UNKNOWN_BROKER,
                cluster.run(FenceBroker::decide, new BrokerRequest(9, 1)).code());
    }

    @Test
    void aBrokerThatLeavesGetsNothingNewAndIsNotUnfenced() {
        TestCluster cluster = TestCluster.ofBrokers(3);
        cluster.createTopic("t", 3, 3);
        cluster.beginShutdown(1);
        assertFalse(cluster.image().broker(1).active());
        cluster.fence(1);
        cluster.unfence(1);
        assertTrue(cluster.image().broker(1).fenced());
        assertEquals(
                ErrorCode.SHUTTING_DOWN,
                cluster.run(BeginShutdown::decide, cluster.current(1)).outcome().code());
        cluster.start(1);
        assertTrue(cluster.image().broker(1).active());
    }

    /** Broker 1 leaves at that time, and broker 2 has restarted 100 s after the others; returns the leaders. */
    private static <R> List<Integer> leadersAfter(Operation<BrokerRequest, R> leaving, long nowMs) {
        TestCluster cluster = TestCluster.ofBrokers(3);
        Register restarted = cluster.registration(2, "").toBuilder()
                .setIncarnation(TestCluster.bytes16(2, 99))
                .build();
        cluster.apply(RegisterBroker.decide(cluster.image(), new RegisterBroker.Request(restarted, false), 100_000)
                .records());
        cluster.unfence(2);
        cluster.createTopic("t", 6, 3);
        List<Integer> moving = IntStream.range(0, 6)
                .filter(index -> cluster.image().topic("t").partition(index).leader() == 1)
                .boxed()
                .toList();
        cluster.apply(leaving.decide(cluster.image(), cluster.current(1), nowMs).records());
        return moving.stream()
                .map(index -> cluster.image().topic("t").partition(index).leader())
                .sorted()
                .toList();
    }

    @Test
    void leadershipsAvoidABrokerForAMinuteAfterItsStart() {
        assertEquals(List.of(3, 3), leadersAfter(BeginShutdown::decide, 159_000));
        assertEquals(List.of(3, 3), leadersAfter(FenceBroker::decide, 159_000));
        assertEquals(List.of(2, 3), leadersAfter(BeginShutdown::decide, 160_000));
    }

    @Test
    void producerIdsComeInBlocksThatNeverOverlap() {
        TestCluster cluster = TestCluster.ofBrokers(2);
        AllocateProducerIds.Reply first = cluster.run(AllocateProducerIds::decide, cluster.current(1));
        AllocateProducerIds.Reply second = cluster.run(AllocateProducerIds::decide, cluster.current(2));
        assertEquals(1000, first.count());
        assertEquals(first.first() + 1000, second.first());
    }

    @Test
    void producerIdsMoveToARangeOfTheirOwnWithTheLevelOfLinks() {
        TestCluster cluster = new TestCluster(FeatureLevel.OLDEST).withBrokers(1);
        assertEquals(
                0, cluster.run(AllocateProducerIds::decide, cluster.current(1)).first());
        cluster.apply(List.of(MetadataRecord.newBuilder()
                .setFeatureLevel(LevelRecords.record(FeatureLevel.NEWEST))
                .build()));
        assertEquals(1_000, AllocateProducerIds.sharedIds(cluster.image()));

        BrokerRequest broker = cluster.current(1);
        long elsewhere =
                AllocateProducerIds.decide(cluster.image(), broker, -1).reply().first();
        long first = cluster.run(AllocateProducerIds::decide, broker).first();

        assertTrue(first > 1L << 40 && first < 1L << 53 && Math.abs(first - elsewhere) > 1L << 32);
        SnapshotReader reader = new SnapshotReader();
        SnapshotWriter.chunks(cluster.image(), 1 << 16).forEach(reader::accept);
        assertEquals(1_000, AllocateProducerIds.sharedIds(reader.finish()));
    }

    @Test
    void aBrokerThatIsGoneForGoodIsForgottenWithItsSettings() {
        TestCluster cluster = TestCluster.ofBrokers(3);
        cluster.createTopic("t", 3, 1);
        refuse(cluster, 9, ErrorCode.UNKNOWN_BROKER, "no broker 9");
        refuse(cluster, 3, ErrorCode.NOT_ALLOWED, "in service");
        cluster.maintain(3, "decommissioned");
        cluster.fence(3);
        refuse(cluster, 3, ErrorCode.NOT_ALLOWED, "still has 1 replica;");
        cluster.run(
                DeleteTopic::decide,
                DeleteTopicRequest.newBuilder().setName("t").build());
        ClusterImage before = cluster.image();
        assertTrue(unregister(cluster, 3, true, Set.of(1, 3))
                .getError()
                .getMessage()
                .contains("lograft quorum remove 3"));
        assertFalse(unregister(cluster, 3, true).hasError());
        assertSame(before, cluster.image());
        assertFalse(unregister(cluster, 3, false).hasError());
        assertNull(cluster.image().broker(3));
        assertEquals(Maintenance.NONE, Maintenance.of(cluster.image(), 3));
        assertEquals(Set.of(3), ImageDelta.between(before, cluster.image()).changedBrokers());
        cluster.start(3);
        assertTrue(cluster.image().broker(3).active());
    }

    @Test
    void forgettingABrokerNeedsAFeatureLevelAndTheCheckSaysSo() {
        TestCluster cluster = new TestCluster(FeatureLevel.OLDEST).withBrokers(3);
        cluster.fence(3);
        Error error = unregister(cluster, 3, true).getError();
        assertEquals(ErrorCode.UNSUPPORTED_VERSION.number(), error.getCodeValue());
        assertTrue(error.getMessage().contains("lograft feature upgrade"), error.getMessage());
    }

    private static void refuse(TestCluster cluster, int broker, ErrorCode code, String why) {
        Error error = unregister(cluster, broker, false).getError();
        assertEquals(code.number(), error.getCodeValue());
        assertTrue(error.getMessage().contains(why), error.getMessage());
    }

    private static UnregisterBrokerResponse unregister(TestCluster cluster, int broker, boolean validateOnly) {
        return unregister(cluster, broker, validateOnly, Set.of(1, 2));
    }

    private static UnregisterBrokerResponse unregister(
            TestCluster cluster, int broker, boolean validateOnly, Set<Integer> voters) {
        return cluster.run(
                UnregisterBroker::decide,
                new UnregisterBroker.Request(
                        UnregisterBrokerRequest.newBuilder()
                                .setBroker(broker)
                                .setValidateOnly(validateOnly)
                                .build(),
                        voters));
    }

    private static RegisterBroker.Reply register(TestCluster cluster, Register body, boolean otherAlive) {
        return cluster.run(RegisterBroker::decide, new RegisterBroker.Request(body, otherAlive));
    }
}
