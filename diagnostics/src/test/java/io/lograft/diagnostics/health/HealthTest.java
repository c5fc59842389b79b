package io.lograft.diagnostics.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.PartitionDescription;
import io.lograft.client.QuorumDescription;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.client.TopicDescription;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each state of a cluster that somebody would be woken for, or not. */
final class HealthTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private static ClusterDescription cluster(String host, Optional<QuorumDescription> quorum, int... outOfService) {
        List<BrokerDescription> brokers = ALL.stream()
                .map(id -> new BrokerDescription(
                        id,
                        new Address(host, 9092),
                        "",
                        id,
                        Arrays.stream(outOfService).anyMatch(out -> out == id),
                        false,
                        0,
                        Maintenance.NONE))
                .toList();
        return new ClusterDescription("c", 1, 1, brokers, 9, ALL, quorum, Map.of(), 0);
    }

    private static Optional<QuorumDescription> quorum(long silentMs) {
        return Optional.of(new QuorumDescription(
                1,
                1,
                1,
                9,
                9,
                List.of(
                        new VoterDescription(1, 9, 0, Optional.empty()),
                        new VoterDescription(2, 9, 90, Optional.empty()),
                        new VoterDescription(3, 9, silentMs, Optional.empty()))));
    }

    private static PartitionDescription partition(int leader, Integer... isr) {
        return new PartitionDescription(0, leader, 1, 1, ALL, List.of(isr), List.of(), List.of(), List.of());
    }

    private static Health of(PartitionDescription... partitions) {
        return of(cluster("localhost", quorum(80)), partitions);
    }

    private static Health of(ClusterDescription cluster, PartitionDescription... partitions) {
        return Health.of(cluster, List.of(new TopicDescription("t", new TopicId(1, 1), List.of(partitions), Map.of())));
    }

    private static void assertFound(String verdict, List<String> kinds, Health health) {
        assertEquals(kinds, health.findings().stream().map(Finding::kind).toList());
        assertEquals(verdict, health.verdict());
    }

    @Test
    void aPartitionThatLostItsDataNamesTheCommand() {
        Health health =
                of(new PartitionDescription(0, -1, 1, 1, ALL, List.of(), List.of(), List.of(), List.of(), true));
        assertFound("critical", List.of("data-lost"), health);
        assertEquals(
                "lograft topic elect-leaders --accept-loss --dry-run",
                health.findings().get(0).next());
    }

    @Test
    void aFeaturesProblemMakesNoRestartUnsafe() {
        Finding paused = Finding.ofFeature(Severity.DEGRADED, "link-paused", "what", "next");
        Health health = of(partition(1, 1, 2, 3)).with(List.of(Finding.of(paused.toProblem())));
        assertFound("degraded", List.of("link-paused"), health);
        assertTrue(health.isSafeToRestart());
        assertFalse(of(partition(1, 1, 2)).isSafeToRestart());
    }

    @Test
    void aBrokerThatDoesNotAnswerLeavesTheVerdictUnknown() {
        Health silent = of().with(List.of(BrokerCheck.unchecked(2, new LograftException(ErrorCode.TIMED_OUT, "late"))));
        assertFound("unknown", List.of("broker-unchecked"), silent);
        assertFalse(silent.isSafeToRestart());
        Health older = of().with(
                        List.of(BrokerCheck.unchecked(2, new LograftException(ErrorCode.UNSUPPORTED_VERSION, "old"))));
        assertFound("healthy", List.of("broker-unchecked"), older);
    }

    @Test
    void usersTopicsAreNamedBeforeInternalOnes() {
        List<TopicDescription> topics = Stream.of("__consumer_offsets", "orders")
                .map(name -> new TopicDescription(name, new TopicId(1, 1), List.of(partition(-1)), Map.of()))
                .toList();
        Finding offline =
                Health.of(cluster("localhost", quorum(80)), topics).findings().get(0);
        assertTrue(offline.what().startsWith("2 partitions (orders-0, __consumer_offsets-0)"), offline::what);
        assertEquals("lograft topic describe orders", offline.next());
    }

    @Test
    void nothingIsSaidOfAClusterInOrder() {
        assertFound("healthy", List.of(), of(partition(1, 1, 2, 3)));
    }

    @Test
    void leadersElsewhereAreAHintAndNoAlarm() {
        Health health = of(partition(2, 1, 2, 3));
        assertFound("healthy", List.of("leader-imbalance"), health);
        assertTrue(health.isHealthy());
    }

    @Test
    void aLostBrokerLeavesLessInReserve() {
        Health health = of(cluster("localhost", quorum(12_000), 3), partition(1, 1, 2));
        assertFound("degraded", List.of("voter-missing", "broker-out-of-service", "under-replicated"), health);
        assertTrue(health.findings().get(0).what().contains("silent for 12 s; if one more is lost"), health::toString);
        assertEquals("lograft up", health.findings().get(1).next());
        Health elsewhere = of(cluster("b.example.org", quorum(0), 3));
        assertTrue(elsewhere.findings().get(0).next().startsWith("lograft server "), elsewhere::toString);
    }

    @Test
    void recordsThatCannotBeWrittenOrReadAreCritical() {
        assertFound("critical", List.of("under-min-isr"), of(partition(1, 1)));
        assertFound("critical", List.of("offline-partitions"), of(partition(-1)));
        assertFound(
                "critical",
                List.of("offline-partitions", "under-replicated"),
                of(partition(2, 2, 3), partition(-1, 1, 2, 3)));
    }

    @Test
    void withoutAControllerNothingElseIsAsBad() {
        assertFound(
                "critical",
                List.of("no-controller"),
                of(cluster("localhost", Optional.empty()), partition(1, 1, 2, 3)));
    }

    @Test
    void aCopyThatIsBeingMadeIsNotMissed() {
        PartitionDescription moving =
                new PartitionDescription(0, 1, 1, 1, List.of(1, 4, 2, 3), ALL, List.of(), List.of(4), List.of(3));
        assertFound("healthy", List.of(), of(moving));
    }
}
