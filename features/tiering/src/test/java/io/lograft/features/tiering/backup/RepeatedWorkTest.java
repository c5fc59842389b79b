package io.lograft.features.tiering.backup;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.sim.SimFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RepeatedWorkTest {
    private final BackedUpCluster cluster = new BackedUpCluster();
    private final RepeatedWork work = new RepeatedWork(cluster.tier);
    private int runs;

    private int runAfter(long ms, boolean urgent, CompletableFuture<?> outcome) {
        cluster.test.scheduler.runFor(ms);
        work.runIfDue(() -> urgent, () -> {
            runs++;
            return outcome;
        });
        return runs;
    }

    @Test
    void itRunsEveryHalfIntervalAndUrgentlyAfterAPause() {
        assertEquals(1, runAfter(0, false, LoopFutures.done()));
        assertEquals(1, runAfter(149_000, false, LoopFutures.done()));
        assertEquals(2, runAfter(2_000, false, LoopFutures.done()));
        assertEquals(2, runAfter(1_000, true, LoopFutures.done()));
        assertEquals(3, runAfter(5_000, true, new CompletableFuture<>()));
        assertEquals(3, runAfter(600_000, true, LoopFutures.done()), "it never overlaps itself");
    }

    @Test
    void onlyASecondFailureInARowIsAProblem() {
        CompletableFuture<?> failed = failedFuture(new LograftException(ErrorCode.NOT_READY, "why"));
        List<String> problems = new ArrayList<>();
        for (CompletableFuture<?> outcome : List.of(failed, failed, LoopFutures.done(), failed)) {
            runAfter(6_000, true, outcome);
            problems.add(work.problem());
        }
        assertEquals(List.of("", "why", "", ""), problems);
    }

    @Test
    void aDefectIsNotRetried() {
        runAfter(0, false, failedFuture(new IllegalStateException()));
        assertThrows(SimFailure.class, cluster.test.scheduler::run);
    }
}
