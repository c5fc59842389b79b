package io.lograft.client.core.queue;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Divides a worker's credit among its streams to the leaders. Owned by the worker's loop. */
public final class Leases {
    private final Collection<Lease> all;
    private long turns;

    /** Half of the highest credit so far. A leader that stalls holds no more than this. */
    private long pullMax = 1;

    /** {@code all} is a view that follows the changes. */
    Leases(Collection<Lease> all) {
        this.all = all;
    }

    /** Ends all locks without counting their deliveries, with the next message. */
    public void returnAll() {
        all.forEach(Lease::returnAll);
    }

    boolean awaitResults() {
        return all.stream().anyMatch(Lease::awaitsResult);
    }

    /** Whether {@link #fetch} would ask a leader that has records. */
    public boolean wouldPull(long credit) {
        return isWorthPulling(credit + reserved()) && all.stream().anyMatch(lease -> lease.isIdle() && !lease.isDry());
    }

    /** Small credits are collected while a pull is in progress, since every message and write has a fixed cost. */
    private boolean isWorthPulling(long credit) {
        return free(credit) > (promised() == 0 ? 0 : pullMax / 4);
    }

    private long free(long credit) {
        return credit - promised() - reserved();
    }

    private int reserved() {
        return all.stream().mapToInt(Lease::reserved).sum();
    }

    /** Whether no fetch is in progress, and no result is awaited. */
    public boolean areQuiet() {
        return all.stream().allMatch(Lease::isQuiet);
    }

    public int promised() {
        return all.stream().mapToInt(Lease::promised).sum();
    }

    /**
     * Gives the credit to the leaders that had records left last time, in turn. The waits of the others hold up to half of it. They wait only
     * while there is credit, so that a busy worker takes no record from an idle one. A wait holds no memory, so it is for one record while memory is short.
     */
    public void fetch(long credit, boolean mayPull, boolean memoryShort) {
        pullMax = Math.max(pullMax, Math.min(Lease.RECORDS_MAX, (credit + 1) / 2));
        if (credit == 0) {
            all.forEach(Lease::stopWaiting);
        } else {
            boolean passedOver = pull(credit, mayPull);
            long share = passedOver || memoryShort
                    ? 1
                    : Math.min(pullMax, Math.min(2 * pullMax, credit) / Math.max(1, all.size()));
            for (Lease lease : all) {
                if (lease.isIdle() && lease.isDry()) {
                    lease.await((int) Math.max(1, Math.min(free(credit), share)));
                }
            }
        }
        all.forEach(Lease::flush);
    }

    /** Returns whether a leader with records was passed over. */
    private boolean pull(long credit, boolean mayPull) {
        List<Lease> pulling = all.stream()
                .filter(lease -> lease.isIdle() && !lease.isDry())
                .sorted(Comparator.comparingLong(Lease::turn))
                .toList();
        if (all.stream().anyMatch(lease -> lease.isIdle() && lease.isActive())
                && !isWorthPulling(credit)
                && isWorthPulling(credit + reserved())) {
            all.stream().filter(lease -> lease.reserved() > 0).forEach(Lease::stopWaiting);
        }
        for (Lease lease : pulling) {
            if (!mayPull || !isWorthPulling(credit)) {
                return true;
            }
            lease.pull((int) Math.min(pullMax, free(credit)), ++turns);
        }
        return false;
    }
}
