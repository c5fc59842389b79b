package io.lograft.torture.scenario.harness;

/**
 * A fault that is repeated on one cluster, with its recovery awaited each time. What must always hold is checked in every round;
 * figures are judged over all of them.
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

    /** Holds all rounds against the limits of the scenario. */
    void judge(Bench bench, Report report) throws Exception;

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
        judge(bench, report);
    }
}
