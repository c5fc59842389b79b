package io.lograft.metadata.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.AlterPartitionReassignments;
import io.lograft.metadata.op.ElectLeaders;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.v1.AlterPartitionReassignmentsRequest;
import io.lograft.proto.v1.AlterPartitionReassignmentsResponse;
import io.lograft.proto.v1.ElectLeadersRequest;
import io.lograft.proto.v1.PartitionReassignmentChange;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What plans do to clusters of any shape. A failure of the random ones names the seed. */
class PlanTest {
    private static final int SEEDS = 300;

    @Test
    void aNewBrokerGetsItsShareWithNoMoveTooMany() {
        TestCluster cluster = TestCluster.ofBrokers(3);
        cluster.createTopic("a", 8, 3);
        cluster.createTopic("b", 4, 3);
        cluster.start(4);
        Plan plan = Balancing.of(cluster.image(), Map.of(), 1_000);
        assertEquals(9, copied(plan), "a quarter of 36 replicas");
        carryOut(cluster, plan);
        assertEquals(Map.of(1, 9, 2, 9, 3, 9, 4, 9), replicas(cluster.image()));
        assertEquals(Map.of(1, 3, 2, 3, 3, 3, 4, 3), leaders(cluster.image()));
    }

    @Test
    void aClusterInWhichOneBrokerLeadsEverythingIsEvenedOutWithoutACopy() {
        TestCluster cluster = TestCluster.ofBrokers(3);
        cluster.createTopic("t", 9, 3);
        for (int index = 0; index < 9; index++) {
            reassign(cluster, "t", index, List.of(1, 2, 3));
        }
        cluster.run(ElectLeaders::decide, ElectLeadersRequest.getDefaultInstance());
        assertEquals(9, leaders(cluster.image()).get(1));
        Plan plan = Balancing.of(cluster.image(), Map.of(), 1_000);
        assertEquals(0, copied(plan));
        assertEquals(6, plan.changes().size());
        BrokerLoad first = plan.brokers().get(0);
        assertEquals(new BrokerLoad(1, 9, 9, 9, 3, Optional.empty()), first);
        carryOut(cluster, plan);
        assertEquals(Map.of(1, 3, 2, 3, 3, 3), leaders(cluster.image()));
    }

    @Test
    void aPlanWithALimitIsContinuedByTheNext() {
        TestCluster cluster = TestCluster.ofBrokers(2);
        cluster.createTopic("t", 12, 1);
        cluster.start(3);
        for (int round = 0; round < 2; round++) {
            Plan plan = Balancing.of(cluster.image(), Map.of(), 2);
            assertEquals(2, copied(plan));
            carryOut(cluster, plan);
        }
        assertEquals(List.of(), Balancing.of(cluster.image(), Map.of(), 2).changes());
    }

    @Test
    void plansConvergeKeepTheNumberOfCopiesAndTheRacksAndAreStable() {
        int moved = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            TestCluster cluster = random(new SplittableRandom(seed));
            Plan plan = Balancing.of(cluster.image(), Map.of(), Integer.MAX_VALUE);
            checkChanges(seed, cluster.image(), plan);
            moved += copied(plan);
            carryOut(cluster, plan);
            Plan next = Balancing.of(cluster.image(), Map.of(), Integer.MAX_VALUE);
            assertEquals(List.of(), next.changes(), "seed " + seed + " is not stable");
            if (oneRackEach(cluster.image())) {
                assertEven(seed, replicas(cluster.image()));
            }
        }
        assertTrue(moved > SEEDS, "hardly anything moved: " + moved);
    }

    @Test
    void aBrokerThatLeavesIsEmptiedInPortions() {
        TestCluster cluster = TestCluster.ofBrokers(4);
        cluster.createTopic("t", 8, 3);
        int portions = 0;
        assertFalse(cluster.maintain(2, "decommissioned").hasError());
        while (Evacuation.isDue(cluster.image(), Set.of(2))) {
            Plan plan = Evacuation.of(cluster.image(), Map.of(), Set.of(2), Set.of(), 2);
            assertEquals(2, plan.changes().size());
            carryOut(cluster, plan);
            portions++;
        }
        assertEquals(3, portions);
        assertEquals(Map.of(1, 8, 2, 0, 3, 8, 4, 8), replicas(cluster.image()));
    }

    @Test
    void whatIsOnItsWayCountsAgainstThePortion() {
        TestCluster cluster = TestCluster.ofBrokers(4);
        cluster.createTopic("t", 8, 3);
        cluster.maintain(2, "decommissioned");
        begin(cluster, Evacuation.of(cluster.image(), Map.of(), Set.of(2), Set.of(), 2));
        assertEquals(
                List.of(),
                Evacuation.of(cluster.image(), Map.of(), Set.of(2), Set.of(), 2).changes());
        assertEquals(
                1,
                Evacuation.of(cluster.image(), Map.of(), Set.of(2), Set.of(), 3)
                        .changes()
                        .size());
    }

    @Test
    void partitionsWithoutALeaderDoNotKeepTheOthersFromLeaving() {
        TestCluster cluster = TestCluster.ofBrokers(4);
        cluster.createTopic("sole", 12, 1);
        cluster.createTopic("safe", 4, 3);
        cluster.fence(2);
        Plan plan = Evacuation.of(cluster.image(), Map.of(), Set.of(2), Set.of(), 2);
        assertEquals(
                List.of("safe", "safe"),
                plan.changes().stream().map(PlannedChange::topic).toList());
        assertEquals(3, plan.blocked().size(), plan.blocked()::toString);
        assertTrue(plan.blocked().get(0).contains("no leader"), plan.blocked()::toString);
    }

    @Test
    void aCopyThatWasBegunOnABrokerWhichIsGoneForLongIsBegunElsewhere() {
        TestCluster cluster = TestCluster.ofBrokers(4);
        cluster.createTopic("t", 1, 2);
        List<Integer> replicas = cluster.partition("t", 0).replicas();
        int leaver = replicas.get(0);
        cluster.maintain(leaver, "decommissioned");
        begin(cluster, Evacuation.of(cluster.image(), Map.of(), Set.of(leaver), Set.of(), 5));
        int chosen = cluster.partition("t", 0).reassignment().adding().get(0);
        cluster.fence(chosen);
        assertEquals(
                List.of(),
                Evacuation.of(cluster.image(), Map.of(), Set.of(leaver), Set.of(), 5)
                        .changes());
        begin(cluster, Evacuation.of(cluster.image(), Map.of(), Set.of(leaver), Set.of(chosen), 5));
        List<Integer> adding = cluster.partition("t", 0).reassignment().adding();
        assertEquals(1, adding.size());
        assertFalse(adding.contains(chosen));
        assertFalse(adding.contains(leaver));
    }

    @Test
    void copiesThatWaitForABrokerDoNotHoldUpTheOthers() {
        TestCluster cluster = TestCluster.ofBrokers(4);
        cluster.createTopic("t", 12, 1);
        cluster.maintain(1, "decommissioned");
        begin(cluster, Evacuation.of(cluster.image(), Map.of(), Set.of(1), Set.of(), 1));
        assertEquals(
                List.of(),
                Evacuation.of(cluster.image(), Map.of(), Set.of(1), Set.of(), 1).changes());
        int receiver = cluster.image().topic("t").partitions().stream()
                .flatMap(partition -> partition.reassignment().adding().stream())
                .findFirst()
                .orElseThrow();
        cluster.fence(receiver);
        List<PlannedChange> next =
                Evacuation.of(cluster.image(), Map.of(), Set.of(1), Set.of(), 1).changes();
        assertEquals(1, next.size());
        assertFalse(next.get(0).target().contains(receiver));
    }

    @Test
    void whatHasNowhereToGoIsSaid() {
        TestCluster cluster = TestCluster.ofBrokers(3);
        cluster.createTopic("t", 1, 3);
        Plan plan = Evacuation.of(cluster.image(), Map.of(), Set.of(3), Set.of(), 5);
        assertEquals(List.of(), plan.changes());
        assertEquals(
                List.of("t-0 stays on broker 3: it has 3 replicas, and each of the eligible brokers [1, 2]"
                        + " already has one"),
                plan.blocked());
    }

    private static void checkChanges(long seed, ClusterImage image, Plan plan) {
        for (PlannedChange change : plan.changes()) {
            String where = "seed " + seed + ": " + change;
            assertEquals(change.replicas().size(), change.target().size(), where);
            assertEquals(change.target().size(), new HashSet<>(change.target()).size(), where);
            assertTrue(racks(image, change.target()) >= racks(image, change.replicas()), where);
            assertFalse(change.reason().isEmpty(), where);
        }
    }

    private static int racks(ClusterImage image, List<Integer> replicas) {
        Set<String> racks = new HashSet<>();
        replicas.forEach(id -> racks.add(rack(image, id)));
        return racks.size();
    }

    private static String rack(ClusterImage image, int broker) {
        String rack = image.broker(broker).rack();
        return rack.isEmpty() ? "broker " + broker : rack;
    }

    private static boolean oneRackEach(ClusterImage image) {
        List<Integer> ids = image.brokers().stream().map(broker -> broker.id()).toList();
        return racks(image, ids) == ids.size();
    }

    private static void assertEven(long seed, Map<Integer, Integer> counts) {
        int least = counts.values().stream().mapToInt(Integer::intValue).min().orElseThrow();
        int most = counts.values().stream().mapToInt(Integer::intValue).max().orElseThrow();
        assertTrue(most - least <= 1, "seed " + seed + " ends uneven: " + counts);
    }

    /** Topics that were placed on some of the brokers, before others came. */
    private static TestCluster random(SplittableRandom random) {
        TestCluster cluster = new TestCluster();
        int racks = random.nextInt(0, 4);
        int brokers = 0;
        int phases = random.nextInt(1, 4);
        for (int phase = 0; phase < phases; phase++) {
            int more = random.nextInt(1, 4);
            for (int i = 0; i < more; i++) {
                cluster.register(++brokers, racks == 0 ? "" : "rack" + random.nextInt(racks));
                cluster.unfence(brokers);
            }
            int topics = random.nextInt(0, 4);
            for (int i = 0; i < topics; i++) {
                cluster.createTopic(
                        "t" + phase + "-" + i, random.nextInt(1, 20), random.nextInt(1, Math.min(4, brokers + 1)));
            }
        }
        return cluster;
    }

    /** Begins the moves, lets all copies come into sync, and gives leaderships to who is preferred. */
    private static void carryOut(TestCluster cluster, Plan plan) {
        begin(cluster, plan);
        for (TopicImage topic : cluster.image().topics()) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                PartitionImage partition = topic.partition(index);
                if (partition.reassignment().underWay()) {
                    assertFalse(cluster.propose(topic.name(), index, partition.replicas())
                            .hasError());
                }
            }
        }
        cluster.run(ElectLeaders::decide, ElectLeadersRequest.getDefaultInstance());
    }

    private static void begin(TestCluster cluster, Plan plan) {
        for (PlannedChange change : plan.changes()) {
            reassign(cluster, change.topic(), change.partition(), change.target());
        }
    }

    private static void reassign(TestCluster cluster, String topic, int index, List<Integer> target) {
        AlterPartitionReassignmentsResponse reply = cluster.run(
                AlterPartitionReassignments::decide,
                AlterPartitionReassignmentsRequest.newBuilder()
                        .addChanges(PartitionReassignmentChange.newBuilder()
                                .setTopic(topic)
                                .setPartition(index)
                                .addAllReplicas(target))
                        .build());
        assertFalse(reply.hasError(), reply.getError().getMessage());
    }

    private static int copied(Plan plan) {
        return plan.changes().stream()
                .mapToInt(change -> (int) change.target().stream()
                        .filter(replica -> !change.replicas().contains(replica))
                        .count())
                .sum();
    }

    private static Map<Integer, Integer> replicas(ClusterImage image) {
        Map<Integer, Integer> counts = zeroes(image);
        image.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition ->
                                partition.replicas().forEach(replica -> counts.merge(replica, 1, Integer::sum))));
        return counts;
    }

    private static Map<Integer, Integer> leaders(ClusterImage image) {
        Map<Integer, Integer> counts = zeroes(image);
        image.topics()
                .forEach(topic ->
                        topic.partitions().forEach(partition -> counts.merge(partition.leader(), 1, Integer::sum)));
        return counts;
    }

    private static Map<Integer, Integer> zeroes(ClusterImage image) {
        Map<Integer, Integer> counts = new TreeMap<>();
        image.brokers().forEach(broker -> counts.put(broker.id(), 0));
        return counts;
    }
}
