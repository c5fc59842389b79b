package io.lograft.broker.login;

import io.lograft.broker.access.RateBuckets;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the rate of wrong passwords: for one name from one address, and for all names from one address. The second limit spares
 * users that have logged in from there before, so that one misconfigured client does not lock out its neighbours. Thread-safe.
 */
final class FailedLogins {
    private static final long NAME_COST_NS = 1_000_000_000;
    private static final long HOST_COST_NS = 100_000_000;

    /** Allows bursts of 10 and of 100 failures. */
    private static final long BURST_NS = 10 * NAME_COST_NS;

    private static final int KEYS_MAX = 20_000;

    /** Null stands for all names. */
    private record Key(String host, @Nullable String user) {}

    private final RateBuckets<Key> failures = new RateBuckets<>(KEYS_MAX);

    /** The least recent first. */
    private final Set<Key> known = new LinkedHashSet<>();

    /** Whether a password may be checked. With a full table, only known users may try. */
    synchronized boolean admits(String host, String user, long nowNs) {
        Key key = new Key(host, user);
        return failures.usedNs(key, nowNs) + NAME_COST_NS <= BURST_NS
                && (known.contains(key) || (!isLimited(host, nowNs) && failures.hasSpaceFor(key, nowNs)));
    }

    /** Whether the address is over its limit for all names. */
    synchronized boolean isLimited(String host, long nowNs) {
        return failures.usedNs(new Key(host, null), nowNs) + HOST_COST_NS > BURST_NS;
    }

    /** For a failure without a name. */
    synchronized void onFailure(String host, long nowNs) {
        Key key = new Key(host, null);
        if (failures.hasSpaceFor(key, nowNs)) {
            failures.take(key, HOST_COST_NS, nowNs);
        }
    }

    synchronized void onFailure(String host, String user, long nowNs) {
        Key key = new Key(host, user);
        failures.take(key, NAME_COST_NS, nowNs);
        if (!isLimited(host, nowNs)) {
            onFailure(host, nowNs);
        }
    }

    synchronized void onSuccess(String host, String user) {
        Key key = new Key(host, user);
        known.remove(key);
        known.add(key);
        if (known.size() > KEYS_MAX) {
            known.remove(known.iterator().next());
        }
    }
}
