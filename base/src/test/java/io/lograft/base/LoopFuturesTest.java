package io.lograft.base;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.TestLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LoopFuturesTest {
    private final TestLoop test = new TestLoop();
    private final LograftException failure = new LograftException(ErrorCode.NOT_READY, "not yet");
    private final RuntimeException defect = new IllegalArgumentException("a defect");
    private final List<Object> seen = new ArrayList<>();

    private static void assertFailsWith(Throwable expected, CompletableFuture<?> future) {
        assertSame(
                expected,
                assertThrows(CompletionException.class, () -> future.getNow(null))
                        .getCause());
    }

    private void assertLoopThrows(Throwable expected) {
        Throwable thrown = assertThrows(SimFailure.class, test.scheduler::run);
        assertTrue(Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).anyMatch(expected::equals));
    }

    @Test
    void reportingTurnsAFailureIntoAMessage() {
        LoopFutures.reporting(seen::add, () -> failedFuture(failure)).join();
        LoopFutures.reporting(seen::add, () -> {
                    throw failure;
                })
                .join();
        assertEquals(List.of("not yet", "not yet"), seen);
    }

    @Test
    void aDefectPassesReporting() {
        assertFailsWith(defect, LoopFutures.reporting(seen::add, () -> failedFuture(defect)));
        assertFailsWith(defect, LoopFutures.reporting(seen::add, () -> {
            throw defect;
        }));
        assertEquals(List.of(), seen);
    }

    @Test
    void allDoneWaitsForAllAndPrefersADefect() {
        CompletableFuture<Void> slow = new CompletableFuture<>();
        CompletableFuture<Void> all = LoopFutures.allDone(List.of(failedFuture(failure), slow));
        assertFalse(all.isDone());
        slow.completeExceptionally(defect);
        assertFailsWith(defect, all);
        assertFailsWith(defect, LoopFutures.allDone(List.of(slow, failedFuture(failure))));
        assertFailsWith(failure, LoopFutures.allDone(List.of(LoopFutures.done(), failedFuture(failure))));
    }

    @Test
    void allKeepsTheOrderOfTheFutures() {
        CompletableFuture<String> slow = new CompletableFuture<>();
        CompletableFuture<List<String>> all = LoopFutures.all(List.of(slow, completedFuture("second")));
        slow.complete("first");
        assertEquals(List.of("first", "second"), all.join());
    }

    @Test
    void eachRunsAFewAtATimeAndEndsAtAFailure() {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        CompletableFuture<Void> all = LoopFutures.each(List.of(1, 2, 3, 4, 5), 2, item -> {
            seen.add(item);
            return item == 3 ? failedFuture(failure) : gate;
        });
        assertEquals(List.of(1, 2), seen);
        gate.complete(null);
        assertEquals(List.of(1, 2, 3, 4), seen);
        assertFailsWith(failure, all);
    }

    @Test
    void aDefectPassesEach() {
        assertFailsWith(defect, LoopFutures.each(List.of(failure, defect), 2, CompletableFuture::failedFuture));
    }

    @Test
    void aStepThatThrowsDoesNotHideTheDefectOfARunningOne() {
        CompletableFuture<Void> running = new CompletableFuture<>();
        CompletableFuture<Void> all = LoopFutures.each(List.of(1, 2), 2, item -> {
            if (item == 2) {
                throw failure;
            }
            return running;
        });
        running.completeExceptionally(defect);
        assertFailsWith(defect, all);
    }

    @Test
    void finishPassesAResultOrAFailureToItsCallback() {
        LoopFutures.finish(test.loop, completedFuture("result"), seen::add, seen::add);
        LoopFutures.finish(test.loop, LoopFutures.attempt(() -> failedFuture(failure)), seen::add, seen::add);
        test.scheduler.run();
        assertEquals(List.of("result", failure), seen);
    }

    @Test
    void finishThrowsADefectOnTheLoop() {
        LoopFutures.finish(test.loop, failedFuture(defect), seen::add, seen::add);
        assertLoopThrows(defect);
        assertEquals(List.of(), seen);
    }

    @Test
    void finishThrowsADefectOfItsCallbackOnTheLoop() {
        LoopFutures.finish(
                test.loop,
                LoopFutures.done(),
                result -> {
                    throw defect;
                },
                seen::add);
        assertLoopThrows(defect);
    }

    @Test
    void detachThrowsADefectOnTheLoop() {
        LoopFutures.detach(test.loop, failedFuture(defect));
        assertLoopThrows(defect);
    }

    @Test
    void aFailureThatNobodyHasHandledBeforeDetachIsADefect() {
        LoopFutures.detach(test.loop, failedFuture(failure));
        assertLoopThrows(failure);
    }

    @Test
    void detachThrowsAnErrorAsItIs() {
        Error error = new StackOverflowError();
        LoopFutures.detach(test.loop, failedFuture(error));
        assertSame(error, assertThrows(SimFailure.class, test.scheduler::run).getCause());
    }

    @Test
    void repeatEndsWhenTheStepReturnsFalseOrFails() {
        test.await(() -> LoopFutures.repeat(test.loop, () -> completedFuture(seen.add(1) && seen.size() < 3)));
        assertEquals(3, seen.size());
        CompletableFuture<Void> failing = LoopFutures.repeat(test.loop, () -> {
            throw defect;
        });
        test.scheduler.run();
        assertFailsWith(defect, failing);
    }

    @Test
    void onLoopMovesEvenACompletedFutureToTheLoop() {
        CompletableFuture<Boolean> moved =
                LoopFutures.onLoop(test.loop, LoopFutures.done()).thenApply(nothing -> test.loop.inLoop());
        assertTrue(LoopFutures.onLoopUnlessDone(test.loop, LoopFutures.done()).isDone());
        test.scheduler.run();
        assertTrue(moved.getNow(false));
    }

    @Test
    void aPauseTakesItsTime() {
        test.await(() -> LoopFutures.pause(test.loop, 250));
        assertEquals(250, test.scheduler.nowMs());
    }
}
