package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.image.DirectoryMark;
import io.lograft.metadata.image.FaultKind;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.LostData;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.ReplicaFault;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.DirectoryHistory;
import io.lograft.proto.internal.v1.DirectoryUse;
import io.lograft.proto.internal.v1.Register;
import io.lograft.proto.internal.v1.ReplicaHealth;
import io.lograft.proto.internal.v1.ReplicaState;
import io.lograft.proto.metadata.v1.LossCause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One broker, one partition, and what becomes of it with the directories that the broker starts with. */
@NullMarked
class ReturningReplicasTest {
    private final Directory original = new Directory(1);
    private TestCluster cluster = new TestCluster();
    private Optional<Losses.Election> election = Optional.empty();
    private int starts;

    private static final class Directory {
        private final int id;
        private final Map<String, DirectoryUse> incarnations = new HashMap<>();
        private Optional<ReplicaHealth> replica = Optional.empty();

        Directory(int id) {
            this.id = id;
        }

        Directory copy() {
            Directory copy = new Directory(id);
            copy.incarnations.putAll(incarnations);
            copy.replica = replica;
            return copy;
        }
    }

    @Test
    void anEmptyDirectoryWaitsThroughRestartsUntilTheOriginalReturns() {
        create("ack");
        Directory empty = new Directory(2);
        start(empty);
        start(empty);
        assertWaits();
        start(original);
        assertWhole();
    }

    @Test
    void anOlderCopyWaitsUntilTheLossIsAccepted() {
        create("async");
        Directory copy = original.copy();
        start(original);
        lossy(copy, LossCause.LOSS_CAUSE_POWER_CUT);
        start(copy);
        start(copy);
        assertWaits();

        PartitionImage before = now();
        assertEquals(1, cluster.acceptLoss());
        assertEquals(Optional.of(Losses.Election.ACCEPTED), Losses.election(configs(), before, now()));

        start(original);
        assertWaits();
    }

    @Test
    void aSnapshotOfTheSameIncarnationIsOlderThanTheLatestMark() {
        create("ack");
        Directory snapshot = original.copy();
        original.incarnations.replaceAll((id, use) -> use.toBuilder().setMark(2).build());
        cluster.run((image, mark, nowMs) -> PublishMark.decide(image, cluster.current(1), mark), 2L);
        start(snapshot);
        assertWaits();
        start(original);
        assertWhole();
    }

    @Test
    void aCopyFromBeforeTheFirstWriteIsOlderToo() {
        start(original);
        Directory copy = original.copy();
        create("ack");
        start(copy);
        assertWaits();
    }

    @Test
    void aReplicaWithoutFilesIsWholeOnlyWithAllDirectories() {
        Directory second = new Directory(2);
        start(original, second);
        cluster.createTopic("t", 1, 1);
        start(original, new Directory(3));
        assertWaits();
        start(1, original);
        assertFalse(now().hasLeader());
        start(original, second);
        assertWhole();
    }

    @Test
    void aDirectoryThatWasUnusableIsNoOlderCopy() {
        create("ack");
        Directory second = new Directory(2);
        start(1, second);
        start(1, second);
        assertFalse(now().hasLeader() || LostData.awaitsOperator(configs(), now()));
        start(second, original);
        assertWhole();
    }

    @Test
    void aFailedDiskWaitsForTheOperatorWhileAnotherReplicaIsMissing() {
        ReplicaFault failed =
                new ReplicaFault(1, FaultKind.LOSSY, 0, 50, LossCause.LOSS_CAUSE_DISK_FAILURE, DirectoryMark.NONE);
        ReplicaFault unmounted =
                new ReplicaFault(2, FaultKind.LOSSY, -1, 0, LossCause.LOSS_CAUSE_MISSING_DATA, DirectoryMark.NONE);
        assertTrue(LostData.needsNoOperator(List.of(failed), List.of(1), false));
        assertFalse(LostData.needsNoOperator(List.of(failed, unmounted), List.of(1, 2), false));
    }

    @ParameterizedTest
    @EnumSource(names = {"LOSS_CAUSE_POWER_CUT", "LOSS_CAUSE_DISK_FAILURE"})
    void aReplicaWithAllItsFilesNeedsNoOperatorEvenAfterAStartWithoutThem(LossCause cause) {
        create("async");
        lossy(original, cause);
        start(new Directory(2));
        assertWaits();
        start(original);
        assertTrue(now().hasLeader());
        assertEquals(
                Optional.of(
                        cause == LossCause.LOSS_CAUSE_POWER_CUT
                                ? Losses.Election.FLUSH_ASYNC
                                : Losses.Election.DISK_FAILURE),
                election);
    }

    @Test
    void aPowerCutDoesNotMakeUpForEarlierDamage() {
        create("async");
        lossy(original, LossCause.LOSS_CAUSE_MISSING_DATA);
        start(original);
        lossy(original, LossCause.LOSS_CAUSE_POWER_CUT);
        start(original);
        assertWaits();
    }

    @Test
    void belowLevelTenAnEmptyReplicaWaitsAndAPowerCutDoesNot() {
        cluster = new TestCluster(new FeatureLevel(FeatureLevel.ACCEPTED_LOSS - 1, "0.2.0"));
        create("async");
        lossy(original, LossCause.LOSS_CAUSE_POWER_CUT);
        start(original);
        assertEquals(Optional.of(Losses.Election.FLUSH_ASYNC), election);
        start(new Directory(2));
        assertWaits();
        assertEquals(1, cluster.acceptLoss());
    }

    @Test
    void anUncleanElectionIsCounted() {
        start(original);
        cluster.createTopic("t", 1, 1, Map.of("unclean.leader.election.enable", "true"));
        start(new Directory(2));
        assertEquals(Optional.of(Losses.Election.UNCLEAN), election);
    }

    private void create(String flush) {
        start(original);
        cluster.createTopic("t", 1, 1, Map.of("flush", flush));
        original.replica = Optional.of(cluster.health("t", 0, ReplicaState.REPLICA_STATE_GOOD, 0, 10));
    }

    private void lossy(Directory directory, LossCause cause) {
        directory.replica = Optional.of(cluster.health("t", 0, ReplicaState.REPLICA_STATE_LOSSY, 0, 5).toBuilder()
                .setCause(cause)
                .build());
    }

    private void start(Directory... online) {
        start(0, online);
    }

    private void start(int unusable, Directory... online) {
        Register.Builder register = cluster.registration(1, "").toBuilder()
                .setIncarnation(TestCluster.bytes16(1, ++starts))
                .setUnusableDirectories(unusable)
                .clearDirectories();
        for (Directory directory : online) {
            directory.incarnations.put(
                    RegisterBroker.incarnationText(register.getIncarnation()),
                    DirectoryUse.newBuilder().setDirectories(online.length).build());
            directory.replica.ifPresent(
                    replica -> register.addReplicas(replica.toBuilder().setDirectory(register.getHistoriesCount())));
            register.addDirectories(TestCluster.bytes16(2, directory.id))
                    .addHistories(DirectoryHistory.newBuilder().putAllIncarnations(directory.incarnations));
        }
        cluster.run(RegisterBroker::decide, new RegisterBroker.Request(register.build(), false));
        Optional<PartitionImage> before =
                Optional.ofNullable(cluster.image().topic("t")).map(topic -> topic.partition(0));
        cluster.unfence(1);
        election = before.flatMap(partition -> Losses.election(configs(), partition, now()));
    }

    private void assertWaits() {
        assertTrue(LostData.awaitsOperator(configs(), now()), now().toString());
    }

    private void assertWhole() {
        assertTrue(now().hasLeader() && !now().recovering() && now().faults().isEmpty(), now().toString());
        assertEquals(Optional.empty(), election);
    }

    private Map<String, String> configs() {
        return cluster.image().topic("t").configs();
    }

    private PartitionImage now() {
        return cluster.partition("t", 0);
    }
}
