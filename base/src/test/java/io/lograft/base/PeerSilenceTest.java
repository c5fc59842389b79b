package io.lograft.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PeerSilenceTest {
    private final PeerSilence silence = new PeerSilence(100, 0, 0);

    @Test
    void punctualChecksCountAllOfTheTime() {
        assertEquals(100, silence.check(0, 100));
        assertEquals(210, silence.check(0, 210));
        assertEquals(40, silence.check(260, 300));
    }

    @Test
    void aPauseCountsAsOneLateCheck() {
        silence.check(0, 100);
        assertEquals(225, silence.check(0, 5_000));
        assertEquals(325, silence.check(0, 5_100));
    }

    @Test
    void aMessageJustBeforeAPauseEndsTheEarlierSilence() {
        silence.check(0, 100);
        assertEquals(125, silence.check(150, 5_000));
    }

    @Test
    void aPeerThatIsExcusedUntilLaterIsNotSilent() {
        assertEquals(0, silence.check(900, 100));
    }
}
