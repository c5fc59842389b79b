package io.lograft.torture.scenario.harness;

import io.lograft.testkit.Await;
import io.lograft.testkit.cluster.NodeProcess;
import java.util.Locale;

/** The rounds of a scenario with several kinds of a fault: each round has every kind once. */
public final class Rounds {
    /** Five times in a row is what a row of the fault matrix demands. */
    public static final int USUAL = 5;

    private static final long CALM_MS = 2_000;

    private Rounds() {}

    /** A fault of a kind. */
    public interface Fault<K extends Enum<K>> {
        /** Makes it and ends it. */
        Over make(K kind, int round) throws Exception;
    }

    /**
     * A fault that is over.
     *
     * @param node that must be back now
     * @param detail what there is to tell
     * @param agoMs how long ago the fault ended
     */
    public record Over(NodeProcess node, String detail, long agoMs) {
        /** A fault that has just ended. */
        public Over(NodeProcess node, String detail) {
            this(node, detail, 0);
        }
    }

    /** Notes each fault with the gap since it began, and the time from its end until the node was back, in sync. */
    public static <K extends Enum<K>> void all(Bench bench, Report report, K[] kinds, Fault<K> fault) throws Exception {
        int rounds = bench.settings().roundsOr(USUAL);
        for (int round = 0; round < rounds; round++) {
            for (K kind : kinds) {
                long startedAt = bench.nowNs();
                Over over = fault.make(kind, round);
                long recovered = over.agoMs() + bench.awaitBack(over.node());
                String label = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
                String detail = "node " + over.node().id() + ", " + over.detail();
                long gap = bench.gapMsSince(startedAt);
                report.add(new Round(label, detail, gap, recovered));
                bench.progress((round + 1) + "/" + rounds + " " + label + " (" + detail + "): gap " + gap
                        + " ms, full ISR " + recovered + " ms after its end");
                bench.await().pass(CALM_MS);
            }
        }
        bench.awaitService(bench.nowNs(), Await.HANG_MS);
    }
}
