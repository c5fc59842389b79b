package io.lograft.metadata.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicPartition;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.AlterPartitionReassignments;
import io.lograft.metadata.op.ElectLeaders;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.v1.AlterPartitionReassignmentsRequest;
import io.lograft.proto.v1.DataDirectory;
import io.lograft.proto.v1.DescribeStorageResponse;
import io.lograft.proto.v1.ElectLeadersRequest;
import io.lograft.proto.v1.PartitionReassignmentChange;
import io.lograft.proto.v1.TopicStorage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What sizes and disks change about plans. A failure of the random one names the seed. */
class DiskPlanTest {
    private static final long GIB = 1L << 30;
    private static final int SEEDS = 200;

    private final TestCluster cluster = new TestCluster();
    private final Map<TopicPartition, Long> sizes = new HashMap<>();

    /** What each broker would tell if it had this much room beside its replicas. */
    private Map<Integer, DiskUse> told(long room) {
        Map<Integer, DiskUse> told = new TreeMap<>();
        cluster.image().brokers().forEach(broker -> {
            Map<TopicPartition, DiskUse.Replica> replicas = new HashMap<>();
            sizes.forEach((id, bytes) -> {
                if (cluster.partition(id.topic(), id.partition()).hasReplicaOn(broker.id())) {
                    replicas.put(id, new DiskUse.Replica(bytes, 0));
                }
            });
            told.put(broker.id(), new DiskUse(disks(room), replicas));
        });
        return told;
    }

    private static List<DiskUse.Directory> disks(Long... rooms) {
        return Stream.of(rooms).map(room -> new DiskUse.Directory(room, false)).toList();
    }

    private void topic(String name, int partitions, int copies, ToLongFunction<Integer> size) {
        cluster.createTopic(name, partitions, copies);
        for (int index = 0; index < partitions; index++) {
            sizes.put(new TopicPartition(name, index), size.applyAsLong(index));
        }
    }

    private void place(String topic, int index, Integer... replicas) {
        cluster.run(
                AlterPartitionReassignments::decide,
                AlterPartitionReassignmentsRequest.newBuilder()
                        .addChanges(PartitionReassignmentChange.newBuilder()
                                .setTopic(topic)
                                .setPartition(index)
                                .addAllReplicas(List.of(replicas)))
                        .build());
        if (cluster.partition(topic, index).reassignment().underWay()) {
            cluster.propose(topic, index, cluster.partition(topic, index).replicas());
        }
    }

    private void carryOut(Plan plan) {
        plan.changes()
                .forEach(change -> place(
                        change.topic(), change.partition(), change.target().toArray(Integer[]::new)));
        cluster.run(ElectLeaders::decide, ElectLeadersRequest.getDefaultInstance());
    }

    private Map<Integer, Long> stored() {
        Map<Integer, Long> stored = new TreeMap<>();
        cluster.image().brokers().forEach(broker -> stored.put(broker.id(), 0L));
        sizes.forEach((id, bytes) -> cluster.partition(id.topic(), id.partition())
                .replicas()
                .forEach(replica -> stored.merge(replica, bytes, Long::sum)));
        return stored;
    }

    @Test
    void aLargeReplicaIsExchangedForASmallOne() {
        cluster.withBrokers(2);
        topic("t", 4, 1, index -> index < 2 ? 10 * GIB : GIB);
        place("t", 0, 1);
        place("t", 1, 1);
        place("t", 2, 2);
        place("t", 3, 2);
        Plan plan = Balancing.of(cluster.image(), told(100 * GIB), 100);
        assertEquals(2, plan.changes().size());
        assertTrue(
                plan.changes().get(0).reason().contains("broker 1 stores 20.0 GiB, broker 2 2.0 GiB"),
                plan.changes()::toString);
        assertTrue(plan.changes().get(1).reason().contains("swapped with t-0"), plan.changes()::toString);
        assertEquals(10 * GIB, plan.changes().get(0).bytes());
        assertEquals(
                new BrokerLoad.DiskLoad(20 * GIB, 11 * GIB, 100 * GIB),
                plan.brokers().get(0).disks().orElseThrow());
        carryOut(plan);
        assertEquals(Map.of(1, 11 * GIB, 2, 11 * GIB), stored());
        assertEquals(
                List.of(), Balancing.of(cluster.image(), told(100 * GIB), 100).changes());
    }

    @Test
    void littleDifferencesAreLeftAlone() {
        cluster.withBrokers(2);
        topic("t", 2, 1, index -> (100 + index) << 20);
        assertEquals(List.of(), Balancing.of(cluster.image(), told(GIB), 100).changes());
    }

    @Test
    void aLargerDiskGetsMore() {
        cluster.withBrokers(2);
        topic("t", 8, 1, index -> index < 4 ? 4 * GIB : GIB);
        for (int index = 0; index < 8; index++) {
            place("t", index, 1 + index % 2);
        }
        Map<Integer, DiskUse> told = told(10 * GIB);
        told.put(2, new DiskUse(disks(90 * GIB), told.get(2).replicas()));
        carryOut(Balancing.of(cluster.image(), told, 100));
        assertEquals(Map.of(1, 4 * GIB, 2, 16 * GIB), stored());
    }

    @Test
    void nothingGoesWhereThereIsNoRoomAndThatIsSaid() {
        cluster.withBrokers(2);
        topic("t", 4, 1, index -> GIB);
        cluster.start(3);
        Map<Integer, DiskUse> told = told(100 * GIB);
        told.put(3, new DiskUse(disks(GIB / 2, GIB / 4), Map.of()));
        Plan plan = Balancing.of(cluster.image(), told, 100);
        assertEquals(List.of(), plan.changes());
        assertEquals(1, plan.blocked().size());
        assertTrue(
                plan.blocked().get(0).startsWith("broker 3 has too little free space for t-")
                        && plan.blocked().get(0).contains("can take 512.0 MiB more"),
                plan.blocked()::toString);
        Plan emptied = Evacuation.of(cluster.image(), told, Set.of(1, 2), Set.of(), 10);
        assertEquals(List.of(), emptied.changes());
        assertTrue(
                emptied.blocked().get(0).contains("broker 3 has too little free space"), emptied.blocked()::toString);
    }

    @Test
    void roomIsKeptForWhatIsOnItsWayAndForWhatIsPlanned() {
        cluster.withBrokers(1);
        topic("t", 6, 1, index -> GIB);
        cluster.start(2);
        Map<Integer, DiskUse> told = told(100 * GIB);
        told.put(2, new DiskUse(disks(2 * GIB), Map.of()));
        assertEquals(2, Balancing.of(cluster.image(), told, 100).changes().size());
        cluster.run(
                AlterPartitionReassignments::decide,
                AlterPartitionReassignmentsRequest.newBuilder()
                        .addChanges(PartitionReassignmentChange.newBuilder()
                                .setTopic("t")
                                .setPartition(0)
                                .addReplicas(2))
                        .build());
        assertEquals(1, Balancing.of(cluster.image(), told, 100).changes().size());
    }

    @Test
    void whatBrokersTellIsUnderstood() {
        DiskUse use = DiskUse.of(DescribeStorageResponse.newBuilder()
                .addDirectories(DataDirectory.newBuilder().setFreeBytes(10).setReserveBytes(2))
                .addDirectories(DataDirectory.newBuilder().setFreeBytes(10).setFull(true))
                .addDirectories(DataDirectory.newBuilder().setFreeBytes(-1).setFailure("gone"))
                .addTopics(TopicStorage.newBuilder()
                        .setTopic("t")
                        .addPartitions(3)
                        .addBytes(7)
                        .addDirectories(0))
                .build());
        assertEquals(
                new DiskUse(
                        List.of(
                                new DiskUse.Directory(6, false),
                                new DiskUse.Directory(0, true),
                                new DiskUse.Directory(0, true)),
                        Map.of(new TopicPartition("t", 3), new DiskUse.Replica(7, 0))),
                use);
        DiskUse silent = DiskUse.of(DescribeStorageResponse.newBuilder()
                .addDirectories(DataDirectory.newBuilder().setFreeBytes(-1))
                .build());
        assertEquals(-1, silent.allRoomBytes());
    }

    @Test
    void theRoomThatCountsIsThatOfTheDirectoryWhichTheBrokerWillChoose() {
        cluster.withBrokers(1);
        topic("t", 4, 1, index -> 4 * GIB);
        cluster.start(2);
        Map<Integer, DiskUse> told = told(100 * GIB);
        Map<TopicPartition, DiskUse.Replica> others =
                Map.of(new TopicPartition("gone", 0), new DiskUse.Replica(GIB, 0));
        told.put(2, new DiskUse(disks(100 * GIB, GIB), others));
        Plan refused = Balancing.of(cluster.image(), told, 100);
        assertEquals(List.of(), refused.changes());
        assertTrue(refused.blocked().get(0).contains("can take 1.0 GiB more"), refused.blocked()::toString);
        // The first copy makes the two equal, the second goes to the first of them.
        told.put(2, new DiskUse(disks(100 * GIB, 5 * GIB), others));
        assertEquals(2, Balancing.of(cluster.image(), told, 100).changes().size());
        told.put(
                2,
                new DiskUse(List.of(new DiskUse.Directory(100 * GIB, false), new DiskUse.Directory(0, true)), others));
        assertEquals(2, Balancing.of(cluster.image(), told, 100).changes().size());
    }

    @Test
    void nothingGoesToABrokerThatIsFullOrSilentNotEvenWhatIsEmpty() {
        cluster.withBrokers(1);
        topic("t", 4, 1, index -> 0);
        cluster.start(2);
        Map<Integer, DiskUse> told = told(100 * GIB);
        told.put(2, new DiskUse(List.of(new DiskUse.Directory(0, true)), Map.of()));
        assertEquals(List.of(), Balancing.of(cluster.image(), told, 100).changes());
        told.put(2, DiskUse.SILENT);
        Plan plan = Balancing.of(cluster.image(), told, 100);
        assertEquals(List.of(), plan.changes());
        assertTrue(
                plan.blocked().get(0).contains("broker 2 gets no replica until it reports"), plan.blocked()::toString);
        told.remove(2);
        assertEquals(2, Balancing.of(cluster.image(), told, 100).changes().size());
    }

    @Test
    void whatMovedSinceBrokersToldDoesNotMoveBack() {
        cluster.withBrokers(2);
        topic("t", 4, 1, index -> index < 2 ? 10 * GIB : GIB);
        place("t", 0, 1);
        place("t", 1, 1);
        place("t", 2, 2);
        place("t", 3, 2);
        Map<Integer, DiskUse> old = told(100 * GIB);
        carryOut(Balancing.of(cluster.image(), old, 100));
        assertEquals(List.of(), Balancing.of(cluster.image(), old, 100).changes());
    }

    @Test
    void whatHasNoLeaderStaysWhereItIs() {
        cluster.withBrokers(2);
        cluster.createTopic("t", 4, 2, Map.of("min.insync.replicas", "1"));
        cluster.fence(1);
        cluster.fence(2);
        cluster.start(1);
        cluster.start(3);
        assertFalse(cluster.partition("t", 0).hasLeader());
        assertEquals(List.of(), Balancing.of(cluster.image(), Map.of(), 100).changes());
    }

    @Test
    void aBrokerThatGetsSomethingSmallerIsNotSaidToLackRoom() {
        cluster.withBrokers(1);
        topic("t", 2, 1, index -> index == 0 ? 10 * GIB : GIB);
        cluster.start(2);
        Map<Integer, DiskUse> told = told(100 * GIB);
        told.put(2, new DiskUse(disks(2 * GIB), Map.of()));
        Plan plan = Balancing.of(cluster.image(), told, 100);
        assertEquals(1, plan.changes().size());
        assertEquals(1, plan.changes().get(0).partition());
        assertEquals(List.of(), plan.blocked());
    }

    @Test
    void whatChangedSinceThePlanWasMadeIsNotBegun() {
        cluster.withBrokers(1);
        topic("t", 4, 1, index -> GIB);
        cluster.start(2);
        cluster.start(3);
        Plan plan = Balancing.of(cluster.image(), Map.of(), 100);
        int overtaken = plan.changes().get(0).partition();
        place("t", overtaken, plan.changes().get(0).target().equals(List.of(2)) ? 3 : 2);
        assertEquals(
                plan.changes().size() - 1, cluster.run(BeginMoves::decide, plan).begun());
        assertFalse(cluster.partition("t", overtaken).reassignment().underWay());
    }

    @Test
    void plansOfSizesConvergeAndKeepTheCountsEven() {
        int better = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            DiskPlanTest one = new DiskPlanTest();
            one.cluster.withBrokers(random.nextInt(2, 6));
            for (int topic = 0; topic < random.nextInt(1, 4); topic++) {
                one.topic(
                        "t" + topic,
                        random.nextInt(1, 30),
                        random.nextInt(1, 3),
                        index -> random.nextLong(1L << random.nextInt(20, 36)));
            }
            one.carryOut(Balancing.of(one.cluster.image(), Map.of(), Integer.MAX_VALUE));
            long before = spread(one.stored());
            one.carryOut(Balancing.of(one.cluster.image(), one.told(1L << 45), Integer.MAX_VALUE));
            long after = spread(one.stored());
            assertTrue(after <= before, "seed " + seed + ": " + before + " became " + after);
            better += after < before ? 1 : 0;
            assertEquals(
                    List.of(),
                    Balancing.of(one.cluster.image(), one.told(1L << 45), Integer.MAX_VALUE)
                            .changes(),
                    "seed " + seed + " is not stable");
            assertEven(seed, one.cluster.image());
        }
        assertTrue(better > SEEDS / 4, "hardly anything got better: " + better);
    }

    private static long spread(Map<Integer, Long> stored) {
        return stored.values().stream().mapToLong(Long::longValue).max().orElseThrow()
                - stored.values().stream().mapToLong(Long::longValue).min().orElseThrow();
    }

    private static void assertEven(long seed, ClusterImage image) {
        for (TopicImage topic : image.topics()) {
            Map<Integer, Integer> counts = new TreeMap<>();
            image.brokers().forEach(broker -> counts.put(broker.id(), 0));
            topic.partitions()
                    .forEach(partition ->
                            partition.replicas().forEach(replica -> counts.merge(replica, 1, Integer::sum)));
            int most =
                    counts.values().stream().mapToInt(Integer::intValue).max().orElseThrow();
            int least =
                    counts.values().stream().mapToInt(Integer::intValue).min().orElseThrow();
            assertTrue(most - least <= 1, "seed " + seed + ", " + topic.name() + ": " + counts);
        }
    }

    // -- certain brokers

    @Test
    void topicsAreSpreadOverTheBrokersThatWereAskedFor() {
        cluster.withBrokers(3);
        topic("t", 6, 2, index -> GIB);
        topic("other", 6, 2, index -> GIB);
        cluster.start(4);
        cluster.start(5);
        Plan plan = Relocation.of(cluster.image(), told(100 * GIB), Set.of("t"), List.of(1, 4, 5));
        assertEquals(6, plan.changes().size());
        assertEquals(
                Set.of("t"),
                new HashSet<>(plan.changes().stream().map(PlannedChange::topic).toList()));
        carryOut(plan);
        Map<Integer, Integer> counts = new TreeMap<>();
        Map<Integer, Integer> leaders = new TreeMap<>();
        cluster.image().topic("t").partitions().forEach(partition -> {
            partition.replicas().forEach(replica -> counts.merge(replica, 1, Integer::sum));
            leaders.merge(partition.replicas().get(0), 1, Integer::sum);
        });
        assertEquals(Map.of(1, 4, 4, 4, 5, 4), counts);
        assertEquals(Map.of(1, 2, 4, 2, 5, 2), leaders);
    }
}
