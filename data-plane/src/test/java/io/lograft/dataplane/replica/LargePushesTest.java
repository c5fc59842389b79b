package io.lograft.dataplane.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LargePushesTest {
    private static final int LARGE = 64 << 20;

    @Test
    void twoLargeBatchesAreInFlightUntilOneIsAcknowledgedOrAbandoned() {
        LargePushes node = new LargePushes();
        LargePushes.Permit first = node.newPermit();
        LargePushes.Permit second = node.newPermit();
        LargePushes.Permit third = node.newPermit();
        assertTrue(first.admits(LARGE));
        assertTrue(first.admits(LARGE), "a read may ask again");
        assertTrue(second.admits(LARGE));
        assertTrue(third.admits(1 << 20));
        first.settle(LARGE);
        assertFalse(third.admits(LARGE));

        first.settle(0);
        assertTrue(third.admits(LARGE));
        second.close();
        assertFalse(second.admits(LARGE));
        assertTrue(first.admits(LARGE));
    }
}
