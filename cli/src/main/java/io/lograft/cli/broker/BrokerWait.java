package io.lograft.cli.broker;

import io.lograft.base.Clock;
import io.lograft.cli.output.Durations;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits until a broker has nothing of some kind any more: a bar where a terminal watches, a line now and then elsewhere.
 * What is waited for goes on in the cluster, whether somebody waits or not.
 */
final class BrokerWait {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long LINE_MS = 10_000;
    private static final int BAR_WIDTH = 20;
    private static final int REASONS_MAX = 5;

    /** Partitions that the broker leads. */
    static final Subject LEADERSHIPS = new Leaderships();

    private final Brokers brokers;
    private final Clock clock;
    private final Terminal terminal;
    private long saidMs;
    private int saidLeft;
    private int stillLeft;
    private long stillSinceMs;
    private List<String> explained = List.of();

    BrokerWait(Brokers brokers, Clock clock, Terminal terminal) {
        this.brokers = brokers;
        this.clock = clock;
        this.terminal = terminal;
    }

    /** What is waited for: how much of it is left, what it is called, why it stays, and how much of it stays for ever. */
    interface Subject {
        int left(BrokerHoldings holdings);

        int hopeless(BrokerHoldings holdings);

        List<String> reasons(BrokerHoldings holdings);

        /** For example {@code leaderships}. */
        String noun();
    }

    private static final class Leaderships implements Subject {
        @Override
        public int left(BrokerHoldings holdings) {
            return holdings.leaders();
        }

        @Override
        public int hopeless(BrokerHoldings holdings) {
            return holdings.alone();
        }

        @Override
        public List<String> reasons(BrokerHoldings holdings) {
            return holdings.unrelieved();
        }

        @Override
        public String noun() {
            return "leaderships";
        }
    }

    /** Returns what the broker has in the end. */
    BrokerHoldings await(int id, Subject subject, long limitMs) throws CommandFailure {
        long beganMs = clock.monotonicMs();
        saidMs = beganMs;
        BrokerHoldings holdings = brokers.one(id);
        int all = subject.left(holdings);
        saidLeft = all;
        while (subject.left(holdings) > 0) {
            long tookMs = clock.monotonicMs() - beganMs;
            boolean hopeless = subject.left(holdings) == subject.hopeless(holdings);
            if (tookMs >= limitMs || hopeless) {
                terminal.clear();
                throw new CommandFailure(ExitCode.FAILED, stuck(id, holdings, subject, tookMs));
            }
            explain(subject, holdings);
            show(subject, all, subject.left(holdings), tookMs);
            LockSupport.parkNanos(POLL_NANOS);
            holdings = brokers.one(id);
        }
        terminal.clear();
        return holdings;
    }

    private void show(Subject subject, int all, int left, long tookMs) {
        int done = Math.max(0, all - left);
        String state =
                done + " of " + Math.max(all, left) + " " + subject.noun() + " moved, " + Durations.seconds(tookMs);
        if (terminal.isWatched()) {
            int filled = BAR_WIDTH * done / Math.max(1, Math.max(all, left));
            terminal.progress("[" + "#".repeat(filled) + ".".repeat(BAR_WIDTH - filled) + "] " + state);
            return;
        }
        if (left != saidLeft && clock.monotonicMs() - saidMs >= LINE_MS) {
            terminal.say(state);
            saidMs = clock.monotonicMs();
            saidLeft = left;
        }
    }

    /** Nothing has moved for a while: says why, once, and again when something else is in the way. */
    private void explain(Subject subject, BrokerHoldings holdings) {
        if (subject.left(holdings) != stillLeft) {
            stillLeft = subject.left(holdings);
            stillSinceMs = clock.monotonicMs();
        } else if (clock.monotonicMs() - stillSinceMs >= LINE_MS) {
            List<String> reasons = subject.reasons(holdings);
            if (!reasons.equals(explained)) {
                terminal.say("still " + stillLeft + " " + subject.noun() + ": " + some(reasons));
            }
            explained = reasons;
            stillSinceMs = clock.monotonicMs();
        }
    }

    private static String stuck(int id, BrokerHoldings holdings, Subject subject, long tookMs) {
        return "after " + Durations.seconds(tookMs) + " broker " + id + " still has " + subject.left(holdings) + " "
                + subject.noun() + ": " + some(subject.reasons(holdings))
                + ". The remaining reassignments continue; `lograft broker resume " + id + "` cancels them";
    }

    private static String some(List<String> reasons) {
        return String.join("; ", reasons.subList(0, Math.min(REASONS_MAX, reasons.size())))
                + (reasons.size() > REASONS_MAX ? "; ..." : "");
    }
}
