package io.lograft.metadata.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.session.SessionTable.Action;
import io.lograft.metadata.session.SessionTable.Fence;
import io.lograft.metadata.session.SessionTable.Finding;
import io.lograft.metadata.session.SessionTable.Probe;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionTableTest {
    private static final long TIMEOUT_MS = 1_000;

    private final SessionTable table = new SessionTable(TIMEOUT_MS, 0);
    private long now;

    private Contact open(int broker) {
        Contact contact = new Contact(now);
        table.open(broker, "process-" + broker, 10 + broker, contact);
        return contact;
    }

    /** Ticks on time until then; what came of it. */
    private List<Action> ticksUntil(long then) {
        List<Action> actions = new ArrayList<>();
        while (now < then) {
            now = Math.min(then, now + table.nextTickMs());
            actions.addAll(table.tick(now));
        }
        return actions;
    }

    private List<Action> probed(int broker, Finding finding) {
        return table.probed(broker, "process-" + broker, finding, 3, now);
    }

    @Test
    void silenceForASessionTimeoutFencesOnce() {
        open(1);
        assertEquals(List.of(), ticksUntil(TIMEOUT_MS));
        List<Action> actions = ticksUntil(TIMEOUT_MS + 1);
        assertEquals(1, actions.size());
        Fence fence = (Fence) actions.get(0);
        assertEquals(1, fence.brokerId());
        assertEquals(11, fence.brokerEpoch());
        assertEquals(List.of(), ticksUntil(3 * TIMEOUT_MS));
    }

    @Test
    void bytesKeepASessionAlive() {
        Contact contact = open(1);
        for (int i = 0; i < 10; i++) {
            assertEquals(List.of(), ticksUntil(now + 900));
            contact.stamp(now);
        }
    }

    @Test
    void aBrokenStreamIsProbedAndAProcessThatIsGoneIsFencedAtOnce() {
        Contact contact = open(1);
        assertEquals(List.of(new Probe(1, "process-1")), table.broken(1, contact, now));
        assertEquals(1, probed(1, Finding.GONE).size());
        assertEquals(List.of(), probed(1, Finding.GONE));
    }

    @Test
    void aSilentPeerIsProbedAgainAtOnceAndThenRegularlyUntilItsTimeout() {
        Contact contact = open(1);
        ticksUntil(500);
        table.broken(1, contact, now);
        assertEquals(List.of(new Probe(1, "process-1")), probed(1, Finding.SILENT));
        assertEquals(List.of(new Probe(1, "process-1")), probed(1, Finding.SILENT));
        int probes = 1;
        for (long end = now + 400; now < end; ) {
            assertEquals(List.of(), probed(1, Finding.SILENT));
            probes += ticksUntil(now + 20).size();
        }
        assertEquals(1 + 20, probes);
        List<Action> fences = ticksUntil(TIMEOUT_MS + 100);
        assertTrue(fences.size() == 1 && fences.get(0) instanceof Fence, fences::toString);
    }

    @Test
    void aPeerThatAnswersTheProbeGetsAFullTimeoutToComeBack() {
        Contact contact = open(1);
        ticksUntil(900);
        table.broken(1, contact, now);
        assertEquals(List.of(), probed(1, Finding.ALIVE));
        assertEquals(List.of(), ticksUntil(1_900));
        assertEquals(1, ticksUntil(2_000).size());
    }

    @Test
    void aPeerThatReconnectedIsNotFencedByAnOldProbe() {
        Contact contact = open(1);
        table.broken(1, contact, now);
        open(1);
        assertEquals(List.of(), probed(1, Finding.GONE));
    }

    @Test
    void theEndOfAnOldStreamSaysNothingOfTheNewOne() {
        Contact old = open(1);
        open(1);
        assertEquals(List.of(), table.broken(1, old, now));
    }

    @Test
    void beyondTheGuardsLimitTheTimeoutDecides() {
        Contact first = open(1);
        Contact second = open(2);
        table.broken(1, first, now);
        table.broken(2, second, now);
        assertEquals(1, probed(1, Finding.GONE).size());
        assertEquals(List.of(), probed(2, Finding.GONE));
        List<Action> later = ticksUntil(TIMEOUT_MS + 20);
        assertEquals(1, later.size());
        assertEquals(2, later.get(0).brokerId());
    }

    @Test
    void aLongPauseOfTheControllerNeitherCountsAsSilenceNorResetsIt() {
        open(1);
        ticksUntil(700);
        now += 5_000;
        assertEquals(List.of(), table.tick(now));
        assertEquals(List.of(), ticksUntil(now + 160));
        assertEquals(1, ticksUntil(now + 20).size());
    }

    @Test
    void shortPausesOfTheControllerDoNotCountAsSilence() {
        open(1);
        for (int i = 0; i < 4; i++) {
            now += 300;
            assertEquals(List.of(), table.tick(now));
        }
        assertEquals(1, ticksUntil(now + TIMEOUT_MS).size());
    }

    /** Fences broker 1 for its silence, and lets the same process return after so long. */
    private Contact returnsAfter(long silentMs) {
        open(1);
        assertEquals(1, ticksUntil(now + silentMs).size());
        table.forget(1, 11);
        return open(1);
    }

    @Test
    void aFalseAlarmRaisesTheTimeoutOfThatBrokerOnly() {
        returnsAfter(1_500);
        open(2);
        assertEquals(
                List.of(2),
                ticksUntil(now + 3_000).stream().map(Action::brokerId).toList());
        assertEquals(1, ticksUntil(now + 100).size());
    }

    @Test
    void aNearMissRaisesTheTimeoutToo() {
        Contact contact = open(1);
        ticksUntil(900);
        contact.stamp(now);
        assertEquals(List.of(), ticksUntil(now + 1_800));
        assertEquals(1, ticksUntil(now + 100).size());
    }

    @Test
    void aRealOutageDoesNotRaiseTheTimeout() {
        returnsAfter(5_000);
        assertEquals(1, ticksUntil(now + TIMEOUT_MS + 100).size());
    }

    @Test
    void aNewProcessStartsWithTheConfiguredTimeout() {
        returnsAfter(1_500);
        table.open(1, "restarted", 12, new Contact(now));
        assertEquals(1, ticksUntil(now + TIMEOUT_MS + 100).size());
    }

    @Test
    void aDeadProcessIsFencedNoLaterAfterAFalseAlarm() {
        table.broken(1, returnsAfter(1_500), now);
        assertEquals(1, probed(1, Finding.GONE).size());
    }

    @Test
    void beyondTheGuardsLimitADeadProcessGetsOnlyTheConfiguredTimeout() {
        table.broken(1, returnsAfter(1_500), now);
        table.broken(2, open(2), now);
        assertEquals(1, probed(2, Finding.GONE).size());
        assertEquals(List.of(), probed(1, Finding.GONE));
        assertEquals(1, ticksUntil(now + TIMEOUT_MS + 100).size());
    }

    @Test
    void anInheritedBrokerIsProbedAndHasTheFullGrace() {
        now = 5_000;
        table.tick(now);
        assertEquals(new Probe(1, "process-1"), table.inherit(1, "process-1", 11, 0, now));
        assertEquals(List.of(), ticksUntil(now + TIMEOUT_MS));
        assertEquals(1, ticksUntil(now + 20).size());
    }

    @Test
    void aFormerControllerHasBeenSilentForAWhileAlready() {
        now = 5_000;
        table.tick(now);
        table.inherit(1, "process-1", 11, 300, now);
        assertEquals(List.of(), ticksUntil(now + TIMEOUT_MS - 300));
        assertEquals(1, ticksUntil(now + 20).size());
    }

    @Test
    void whoAsksToBeRegisteredIsThere() {
        now = 5_000;
        table.tick(now);
        table.inherit(1, "process-1", 11, 0, now);
        ticksUntil(now + TIMEOUT_MS / 2);
        table.heard(1, "process-x", now);
        table.heard(1, "process-1", now);
        assertEquals(List.of(), ticksUntil(now + TIMEOUT_MS));
    }

    /** A registration shows that it can send, but not that it can receive. */
    @Test
    void aFormerControllerThatOnlyRegistersKeepsItsShorterTimeout() {
        table.inherit(1, "process-1", 11, 300, now);
        ticksUntil(now + 100);
        table.heard(1, "process-1", now);
        open(1);
        assertEquals(List.of(), ticksUntil(now + TIMEOUT_MS - 300));
        assertEquals(1, ticksUntil(now + 20).size());
    }

    @Test
    void aFormerControllerHasTheFullTimeoutAfterAHeartbeat() {
        table.inherit(1, "process-1", 11, 300, now);
        Contact contact = open(1);
        ticksUntil(now + 20);
        contact.stamp(now);
        assertEquals(List.of(), ticksUntil(now + TIMEOUT_MS));
    }

    @Test
    void aFormerControllerHasTheFullTimeoutAfterAnsweringTheProbe() {
        table.inherit(1, "process-1", 11, 300, now);
        probed(1, Finding.ALIVE);
        open(1);
        assertEquals(List.of(), ticksUntil(now + TIMEOUT_MS));
    }

    @Test
    void aFormerControllerHasTheFullTimeoutAfterARestart() {
        table.inherit(1, "process-0", 5, 300, now);
        open(1);
        assertEquals(List.of(), ticksUntil(now + TIMEOUT_MS));
    }

    @Test
    void anIdIsHeldByAnotherProcessWhileThatLives() {
        Contact contact = open(1);
        assertTrue(table.heldByAnother(1, "process-x", now));
        assertFalse(table.heldByAnother(1, "process-1", now));
        assertFalse(table.heldByAnother(2, "process-x", now));
        assertFalse(table.heldByAnother(1, "process-x", TIMEOUT_MS + 1));
        table.broken(1, contact, now);
        assertFalse(table.heldByAnother(1, "process-x", now));
    }

    @Test
    void whoLeavesInGoodOrderIsFencedWithoutAskingTheGuard() {
        for (int broker = 1; broker <= 3; broker++) {
            assertEquals(1, table.left(broker, open(broker)).size());
        }
    }

    @Test
    void aFencingThatFailedIsTriedAgain() {
        open(1);
        assertEquals(1, ticksUntil(TIMEOUT_MS + 20).size());
        table.fenceFailed(1);
        assertEquals(1, ticksUntil(TIMEOUT_MS + 40).size());
        table.forget(1, 11);
        table.fenceFailed(1);
        assertEquals(List.of(), ticksUntil(TIMEOUT_MS + 60));
    }
}
