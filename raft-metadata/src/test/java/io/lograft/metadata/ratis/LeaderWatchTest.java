package io.lograft.metadata.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LeaderWatchTest {
    private static boolean couldElect(long... silencesMs) {
        return LeaderWatch.couldElectSuccessor(silencesMs, 250);
    }

    @Test
    void aMajorityThatFellSilentTogetherCouldElectASuccessor() {
        assertTrue(couldElect(600, 700));
        assertTrue(couldElect(600, 600, 700, 9_000));
        assertTrue(couldElect(10, 600, 600, 700));
    }

    @Test
    void aQuorumThatNeedsItsLeaderCouldNot() {
        assertFalse(couldElect());
        assertFalse(couldElect(600));
        assertFalse(couldElect(600, 9_000));
        assertFalse(couldElect(600, 600, 9_000));
        assertFalse(couldElect(600, 600, 9_000, 9_000));
    }
}
