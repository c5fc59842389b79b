package io.lograft.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.lograft.base.Address;
import io.lograft.base.TopicId;
import io.lograft.cli.kubernetes.NodePods.Pod;
import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.PartitionDescription;
import io.lograft.client.QuorumDescription;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.client.TopicDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RolloutTest {
    private static final List<Integer> ALL = List.of(0, 1, 2);

    private List<Integer> voters = ALL;
    private int silent = -1;
    private List<Integer> replicas = ALL;
    private List<Integer> isr = ALL;
    private List<Integer> adding = List.of();
    private List<BrokerDescription> brokers = List.of();

    private ClusterState cluster() {
        QuorumDescription quorum = new QuorumDescription(
                2,
                1,
                0,
                9,
                9,
                voters.stream()
                        .map(id -> new VoterDescription(id, 9, id == silent ? 5_000 : 0, Optional.empty()))
                        .toList());
        PartitionDescription partition =
                new PartitionDescription(0, 0, 1, 1, replicas, isr, List.of(), adding, List.of());
        return new ClusterState(
                new ClusterDescription("c", 2, 1, brokers, 9, voters, Optional.of(quorum), Map.of(), 0),
                () -> List.of(new TopicDescription("t", new TopicId(1, 1), List.of(partition), Map.of(), Map.of())));
    }

    /** One word per pod: old or new, then "-unready", "-crashing" or "-stopped"; or "gone". */
    private static NodePods pods(String states) {
        List<String> words = List.of(states.split(" ", -1));
        List<Pod> pods = IntStream.range(0, words.size())
                .filter(id -> !words.get(id).equals("gone"))
                .mapToObj(id -> new Pod(
                        id,
                        "u",
                        "1",
                        words.get(id).startsWith("old"),
                        !words.get(id).endsWith("stopped"),
                        words.get(id).endsWith("crashing"),
                        !words.get(id).contains("-")))
                .toList();
        return new NodePods(
                "n",
                words.size(),
                true,
                (int) pods.stream().filter(Pod::ready).count(),
                MissingNode.getInstance(),
                pods);
    }

    private String next(NodePods pods) {
        return shown(Rollout.next(pods, this::cluster));
    }

    private String next(String states, DisruptionBudget budget) {
        DisruptionBudget wanted = drain(states).equals("open") ? DisruptionBudget.OPEN : DisruptionBudget.CLOSED;
        return shown(budget.adapt(Rollout.next(pods(states), this::cluster), wanted));
    }

    private String drain(String states) {
        return DisruptionBudget.blockerOfOpening(pods(states), this::cluster).orElse("open");
    }

    private static String shown(Rollout.Step step) {
        if (step instanceof Rollout.Evict evict) {
            return "evict " + evict.pod().ordinal();
        }
        if (step instanceof Rollout.Delete delete) {
            return "delete " + delete.pod().ordinal();
        }
        return step instanceof Rollout.Wait wait ? wait.reason() : "done";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        new new new                     | done
        old old old                     | evict 1
        new new old                     | evict 2
        new new-unready new             | n-1 is not ready
        old-unready old old             | evict 0
        old-stopped old-stopped old     | delete 0
        new-unready old-stopped old     | delete 1
        new-stopped old-stopped old     | no node may stop while these pods are not ready: n-0, n-1
        new-crashing old-stopped old    | no node may stop while these pods are not ready: n-0, n-1
        gone old-stopped old            | no node may stop while these pods are not ready: n-0, n-1
        gone old old                    | no node may stop while these pods are not ready: n-0
        new-stopped old old             | no node may stop while these pods are not ready: n-0
        new-unready old-unready old     | no node may stop while these pods are not ready: n-0, n-1
        old-unready old-unready old     | no node may stop while these pods are not ready: n-0, n-1
        """)
    void oneNodeStopsAtATimeAndTheControllerLast(String states, String expected) {
        assertEquals(expected, next(pods(states)));
    }

    @Test
    void staleOrFreshStatusHoldsTheRolloutBack() {
        List<Pod> pods = pods("old-stopped old old").pods();
        assertEquals(
                "Kubernetes has not processed the change yet",
                next(new NodePods("n", 3, false, 2, MissingNode.getInstance(), pods)));
        pods = pods("old new old").pods();
        assertEquals(
                "a pod has only just become ready",
                next(new NodePods("n", 3, true, 2, MissingNode.getInstance(), pods)));
    }

    @Test
    void readyPodsAreNotEnough() {
        isr = List.of(1, 2);
        assertEquals("n-1 may not stop: replicas [0] of t:0 are not in sync", next(pods("old old old")));
        assertEquals("evict 0", next(pods("old new new")));
        adding = List.of(0);
        assertEquals("evict 1", next(pods("old old old")));
        silent = 0;
        assertEquals("n-1 may not stop: voter 0 is not responding", next(pods("old old old")));
        voters = List.of(1, 2);
        assertTrue(next(pods("old old old")).contains("two voters"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        new new new                     | open
        new new-stopped new             | open
        new new-unready new             | these pods are not ready: n-1
        new gone new                    | these pods are not ready: n-1
        new-stopped new-stopped new     | these pods are not ready: n-0, n-1
        """)
    void aDrainTakesAReadyPodOrTheOnlyStoppedOne(String states, String expected) {
        assertEquals(expected, drain(states));
    }

    @Test
    void aDrainWaitsForAFollowerThatFellBehindInAReadyPod() {
        isr = List.of(1, 2);
        assertEquals("replicas [0] of t:0 are not in sync", drain("new new new"));
        assertEquals("open", drain("new-stopped new new"));
        adding = List.of(0);
        assertEquals("open", drain("new new new"));
    }

    @Test
    void aDrainWaitsForTheThirdVoter() {
        silent = 0;
        assertEquals("voter 0 is not responding", drain("new new new"));
        voters = List.of(1, 2);
        assertTrue(drain("new new new").contains("two voters"));
    }

    @Test
    void aSingleNodeMayBeDrainedBecauseWaitingWouldNeverEnd() {
        voters = List.of(0);
        replicas = voters;
        isr = voters;
        assertEquals("open", drain("new"));
    }

    @Test
    void aClosedBudgetDoesNotKeepTheRolloutFromThePodThatClosedIt() {
        assertEquals("evict 1", next("old old old", DisruptionBudget.OPEN));
        assertEquals("delete 0", next("old-unready old old", DisruptionBudget.CLOSED));
        isr = List.of(1, 2);
        assertEquals("delete 0", next("old new new", DisruptionBudget.CLOSED));
        assertEquals("evict 0", next("old new new", DisruptionBudget.MISSING));
        assertTrue(next("new old new", DisruptionBudget.CLOSED).contains("may not stop"));
    }

    @Test
    void aRolloutLooksAgainAfterClosingTheBudgetBecauseADrainMayHaveComeFirst() {
        isr = List.of(1, 2);
        assertEquals("the disruption budget has only just changed", next("old new new", DisruptionBudget.OPEN));
        assertEquals("the disruption budget has only just changed", next("old new new", DisruptionBudget.UNSET));
    }

    @Test
    void onlyEmptyDecommissionedOrUnregisteredPodsMayGo() {
        brokers = List.of(
                broker(3, Maintenance.NONE), broker(4, Maintenance.DECOMMISSIONED), broker(100, Maintenance.NONE));
        assertEquals(4, cluster().podsNeeded(6));
        replicas = List.of(0, 4);
        assertEquals(5, cluster().podsNeeded(6));
        brokers = List.of(broker(2, Maintenance.DECOMMISSIONED));
        assertEquals(3, cluster().podsNeeded(3), "a voter stays");
    }

    @Test
    void readyPodsDoNotHideAMissingBroker() {
        assertEquals(Optional.empty(), cluster().warning(3));
        replicas = List.of(0, 1, 4);
        assertTrue(cluster().warning(3).orElseThrow().contains("node 4"));
        isr = replicas;
        assertEquals(Optional.empty(), cluster().warning(3), "a broker outside Kubernetes");
    }

    private static BrokerDescription broker(int id, Maintenance maintenance) {
        return new BrokerDescription(id, new Address("h", 9092), "", 1, false, false, 0, maintenance);
    }
}
