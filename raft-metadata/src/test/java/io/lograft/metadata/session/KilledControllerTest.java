package io.lograft.metadata.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.sim.SimLogFaults;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows when the controller's node refuses connections. */
final class KilledControllerTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theSuccessorsFirstEntryFencesItsBroker(long seed) {
        SimCluster cluster = SimCluster.ofThree(seed);
        cluster.awaitAllInService();
        SimMember killed = cluster.active();

        killed.node.kill();

        SimMember next = cluster.active();
        cluster.await("its first entry", () -> next.controller.image().controllerId() == next.id);
        assertFalse(SimMember.inService(next.controller.image(), killed.id));
        assertEquals(1, next.endpoint.fencings());
    }

    @Test
    void aBrokerFindsItGoneWithoutAPauseEvenIfItsMetadataStreamBrokeFirst() {
        SimCluster cluster = SimCluster.ofThree(8);
        cluster.awaitAllInService();
        SimMember killed = cluster.active();
        SimMember broker = cluster.bystander();
        // No other voter can send the broker back to the killed one.
        cluster.members.values().forEach(member -> member.controllerLoop.pause());
        broker.livenessLoop.pause();
        killed.node.kill();
        cluster.runFor(5);

        broker.livenessLoop.resume();

        cluster.await("the refused connection", () -> broker.events.contains("gone " + killed.id), 2);
    }

    @Test
    void aFalseAlarmDoesNotFenceAControllerThatLives() {
        SimCluster cluster = SimCluster.ofThree(4);
        cluster.awaitAllInService();
        SimMember first = cluster.active();
        SimMember next = cluster.bystander();
        next.endpoint.controllerGone(first.id);
        cluster.runFor(30);

        cluster.quorum.elect(next.id);

        cluster.runFor(3_000);
        assertEquals(next.id, cluster.active().id);
        assertEquals(0, next.endpoint.fencings());
    }

    @Test
    void aLivingControllersProbeEndsTheWait() {
        SimCluster cluster = new SimCluster(7, 3, 1, SimLogFaults.NONE, SessionSettings.DEFAULTS);
        cluster.awaitAllInService();
        SimMember controller = cluster.active();
        SimMember broker = cluster.member(4);

        controller.node.pause();
        cluster.await(
                "a reset that looks like a crash",
                () -> {
                    cluster.network.reset(controller.node, broker.node);
                    return broker.events.contains("gone " + controller.id);
                },
                100);
        controller.node.resume();

        cluster.await("a new session", broker.session::live, 200);
        assertEquals(0, controller.endpoint.fencings());
    }

    @Test
    void brokersWaitForTheSuccessorAndFollowItAtOnce() {
        SimCluster cluster = new SimCluster(5, 3, 2, SimLogFaults.NONE, SessionSettings.DEFAULTS);
        cluster.awaitAllInService();
        SimMember killed = cluster.active();
        SimMember next = cluster.bystander();
        List<SimMember> survivors = cluster.members.values().stream()
                .filter(member -> member.id != killed.id)
                .toList();
        killed.node.kill();
        cluster.runFor(30);
        cluster.quorum.elect(next.id);

        cluster.await(
                "all brokers to have the successor's metadata and a session",
                () -> survivors.stream()
                        .allMatch(member -> member.session.image().controllerId() == next.id && member.session.live()),
                30);
    }

    @Test
    void aBrokerThatMissesTheAnnouncementFindsTheSuccessorBeforeItIsFenced() {
        SimCluster cluster = new SimCluster(6, 3, 1, SimLogFaults.NONE, SessionSettings.DEFAULTS);
        cluster.awaitAllInService();
        SimMember killed = cluster.active();
        SimMember next = cluster.bystander();
        SimMember broker = cluster.member(4);
        killed.node.kill();
        cluster.network.cutOneWay(next.node, broker.node);
        cluster.runFor(30);
        cluster.quorum.elect(next.id);
        cluster.runFor(400);
        cluster.network.healWithReset(next.node, broker.node);

        cluster.runFor(3_000);

        assertTrue(broker.session.live());
        assertEquals(next.id, broker.session.image().controllerId());
        assertEquals(1, next.endpoint.fencings());
    }
}
