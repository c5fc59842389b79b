package io.lograft.torture.scenario.harness;

import io.lograft.testkit.Await;

/**
 * A fault that is repeated on one cluster, with its recovery awaited each time.
 */
public interface RepeatedFault extends BenchScenario {
    long CALM_MS = 2_000;

    /** How often, unless somebody says otherwise. */
    default int rounds() {
        return 5;
    }

    /**
     * Does it once, and waits until the cluster has recovered.
     *
     * @param round from 0
     */
    Round strike(Bench bench, Report report, int round) throws Exception;

    /** Checks what can be checked only after the last round. */
    default void afterRounds(Bench bench) throws Exception {}

    @Override
    default void run(Bench bench, Report report) throws Exception {
        int rounds = bench.settings().roundsOr(rounds());
        for (int round = 0; round < rounds; round++) {
            Round result = strike(bench, report, round);
            report.add(result);
            bench.progress((round + 1) + "/" + rounds + " " + result.kind() + " (" + result.detail() + "): gap "
                    + result.gapMs() + " ms, full ISR after " + result.recoveredMs() + " ms");
            bench.await().pass(CALM_MS);
        }
        bench.awaitService(bench.nowNs(), Await.HANG_MS);
        afterRounds(bench);
    }
}
