package io.lograft.broker.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits are those in docs/operations/security.md. */
final class FailedLoginsTest {
    private static final long MS = 1_000_000;
    private static final String HOST = "10.0.0.1";

    private final FailedLogins failed = new FailedLogins();

    private boolean guess(String user, long nowMs) {
        boolean admitted = failed.admits(HOST, user, nowMs * MS);
        if (admitted) {
            failed.onFailure(HOST, user, nowMs * MS);
        }
        return admitted;
    }

    @Test
    void aNameGetsTenAttemptsAndThenOnePerSecondEvenAfterALogin() {
        assertEquals(10, IntStream.range(0, 50).filter(i -> guess("alice", 0)).count());
        failed.onSuccess(HOST, "alice");
        assertEquals(
                5,
                IntStream.rangeClosed(1, 5_000).filter(ms -> guess("alice", ms)).count());
        assertTrue(failed.admits("10.0.0.2", "alice", 5_000 * MS));
    }

    @Test
    void anAddressGetsAHundredAttemptsAndThenTenPerSecondForNewNames() {
        failed.onSuccess(HOST, "regular");
        failed.onSuccess("10.0.0.2", "visitor");
        assertEquals(
                100, IntStream.range(0, 500).filter(i -> guess("first" + i, 0)).count());
        assertTrue(failed.admits(HOST, "regular", 0));
        assertFalse(failed.admits(HOST, "visitor", 0));
        assertEquals(
                10,
                IntStream.rangeClosed(1, 1_000)
                        .filter(ms -> guess("next" + ms, ms))
                        .count());
    }

    @Test
    void failuresFromVeryManyAddressesLockOutOnlyNewUsersAndOnlyForAWhile() {
        failed.onSuccess(HOST, "regular");
        IntStream.range(0, 20_000).forEach(i -> failed.onFailure("host" + i, "alice", 0));
        assertTrue(failed.admits(HOST, "regular", 0));
        assertFalse(failed.admits(HOST, "newcomer", 0));
        assertTrue(failed.admits(HOST, "newcomer", 2_000 * MS));
    }
}
