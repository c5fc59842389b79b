package io.lograft.metadata.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Address;
import io.lograft.base.Clock;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionTimeoutsTest {
    private static final List<Integer> CONFIGURED = List.of(250, 500);

    private final SimScheduler scheduler = new SimScheduler(1);
    private boolean leading;
    private final Clock clock = new SimNode(scheduler, "voter").clock();
    private final ElectionTimeouts timeouts =
            new ElectionTimeouts(RaftOptions.on(new Address("voter", 1)), clock, () -> leading);

    private List<Integer> range() {
        return List.of(timeouts.minRpcTimeoutMs(), timeouts.maxRpcTimeoutMs());
    }

    private void runFor(long ms) {
        for (long passed = 0; passed < ms; passed += RaftWatchdog.PERIOD_MS) {
            scheduler.runFor(RaftWatchdog.PERIOD_MS);
            timeouts.running();
        }
    }

    /** Hears the leader, then nothing for this long; returns when the silence began. */
    private long silence(long ms) {
        long sinceMs = clock.monotonicMs();
        while (clock.monotonicMs() - sinceMs < ms) {
            runFor(RaftWatchdog.PERIOD_MS);
            timeouts.leaderHeardAt(sinceMs);
        }
        return sinceMs;
    }

    @Test
    void aLeaderThatReconnectsAfterAnOutageIsNoFalseAlarm() {
        silence(10_000);
        timeouts.leaderAlive("leader", silence(600));
        assertEquals(CONFIGURED, range());

        runFor(2_000);
        timeouts.leaderAlive("leader", silence(600));
        assertEquals(List.of(1_200, 1_800), range());
    }

    @Test
    void aQuorumThatKeepsLosingItsLeadersBacksOff() {
        silence(3_000);
        silence(3_000);
        timeouts.leaderAlive("leader", silence(600));
        assertEquals(List.of(1_200, 1_800), range());
    }

    @Test
    void aStartingMemberIsPatientForTwentySeconds() {
        timeouts.starting();
        assertEquals(List.of(1_000, 1_500), range());
        runFor(20_000);
        assertEquals(CONFIGURED, range());
    }

    @Test
    void aPauseCountsBeforeTheWatchdogHasSeenIt() {
        scheduler.runFor(RaftWatchdog.PERIOD_MS + 600);
        assertEquals(List.of(1_200, 1_800), range());
        timeouts.running();
        assertEquals(List.of(1_200, 1_800), range());
    }

    @Test
    void aLeaderThatBacksOffKeepsItsHeartbeatInterval() {
        leading = true;
        timeouts.survived("test", 600);
        assertEquals(List.of(250, 1_800), range());
    }

    @Test
    void aDeadLeaderIsReplacedWithTheConfiguredTimeouts() {
        timeouts.survived("test", 600);
        timeouts.leaderGone(true);
        assertEquals(CONFIGURED, range());
        timeouts.leaderGone(false);
        assertEquals(List.of(1_200, 1_800), range());
    }

    @Test
    void theMaximumIsNeverBelowTheMinimumThatWasJustRead() {
        timeouts.survived("test", 600);
        int min = timeouts.minRpcTimeoutMs();
        timeouts.leaderGone(true);
        assertEquals(min, timeouts.maxRpcTimeoutMs());
        assertEquals(500, timeouts.maxRpcTimeoutMs(), "a later read on the same thread");
    }
}
