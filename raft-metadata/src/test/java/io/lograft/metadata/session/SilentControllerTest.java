package io.lograft.metadata.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.sim.SimLogFaults;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The controller's host is lost: its connections neither respond nor break. */
class SilentControllerTest {
    private final SimCluster cluster = new SimCluster(1, 3, 2, SimLogFaults.NONE, SessionSettings.DEFAULTS);
    private SimMember lost;
    private List<SimMember> survivors;

    static IntStream electionTimes() {
        return IntStream.iterate(250, ms -> ms <= 1_500, ms -> ms + 25);
    }

    private void electSuccessorAfter(int electionMs) {
        cluster.awaitAllInService();
        lost = cluster.active();
        survivors =
                cluster.members.values().stream().filter(m -> m.id != lost.id).toList();
        cluster.network.isolate(lost.node, survivors.stream().map(m -> m.node).toList());
        cluster.quorum.leaderCutOff = true;
        cluster.runFor(electionMs);
        cluster.quorum.leaderCutOff = false;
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

    @Test
    void anAnnouncementThatGetsLostIsRepeated() {
        electSuccessorAfter(250);
        SimMember successor = survivors.get(0);
        SimMember broker = cluster.member(5);
        cluster.network.cutOneWay(successor.node, broker.node);
        cluster.runFor(400);
        cluster.network.healWithReset(successor.node, broker.node);
        cluster.runFor(150);
        assertEquals(successor.id, broker.session.image().controllerId());
    }

    /** A successor of an older release does not announce itself, and waits one session timeout. */
    @Test
    void aBrokerSearchesWithinTheSessionTimeoutAlsoWithRareHeartbeats() {
        SimCluster slow =
                new SimCluster(1, 3, 1, SimLogFaults.NONE, new SessionSettings(2_100, 500, 60, 50, 1 << 20, 500));
        slow.awaitAllInService();
        SimMember broker = slow.member(4);
        long contactMs = broker.session.lastContactMs();
        slow.await("an acknowledgement", () -> broker.session.lastContactMs() > contactMs);
        slow.network.cut(broker.node, slow.active().node);
        slow.runFor(2_100);
        assertFalse(broker.session.live());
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
