package io.lograft.metadata.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.sim.SimLogFaults;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The controller's host is lost: its connections neither respond nor break. */
class SilentControllerTest {
    private final SimCluster cluster = new SimCluster(1, 3, 2, SimLogFaults.NONE, SessionSettings.DEFAULTS);
    private SimMember lost;
    private List<SimMember> survivors;

    static IntStream electionTimes() {
        return IntStream.iterate(250, ms -> ms <= 1_000, ms -> ms + 25);
    }

    private void electSuccessorAfter(int electionMs) {
        cluster.awaitAllInService();
        lost = cluster.active();
        survivors =
                cluster.members.values().stream().filter(m -> m.id != lost.id).toList();
        cluster.network.isolate(lost.node, survivors.stream().map(m -> m.node).toList());
        cluster.runFor(electionMs);
        cluster.quorum.elect(survivors.get(0).id);
    }

    @ParameterizedTest
    @MethodSource("electionTimes")
    void brokersMoveToTheSuccessorAtOnce(int electionMs) {
        electSuccessorAfter(electionMs);
        cluster.runFor(60);
        for (SimMember broker : survivors) {
            assertTrue(broker.node.clock().monotonicMs() - broker.session.lastContactMs() < 60);
            assertEquals(cluster.active().id, broker.session.image().controllerId());
        }
    }

    @ParameterizedTest
    @MethodSource("electionTimes")
    void onlyTheLostBrokerIsFenced(int electionMs) {
        electSuccessorAfter(electionMs);
        cluster.runFor(5_000);
        assertTrue(cluster.outOfService(lost.id));
        assertEquals(1, cluster.active().endpoint.fencings());
    }
}
