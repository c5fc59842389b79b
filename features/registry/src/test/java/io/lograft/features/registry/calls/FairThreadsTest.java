package io.lograft.features.registry.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A task that runs the started ones within its own work stands for two threads. */
class FairThreadsTest {
    private final Deque<Runnable> started = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private final FairThreads threads = new FairThreads(started::add, 2);
    private long nowMs;

    private final Clock clock = new Clock() {
        @Override
        public long monotonicMs() {
            return nowMs;
        }

        @Override
        public long monotonicNs() {
            return nowMs * 1_000_000;
        }

        @Override
        public long wallMs() {
            return nowMs;
        }
    };

    private void submit(String owner, long takesMs, Runnable meanwhile) {
        var unused = threads.of(owner, clock)
                .run(checkpoint -> {
                    for (long used = 0; used < takesMs; used += 10) {
                        nowMs += 10;
                        checkpoint.run();
                    }
                    meanwhile.run();
                    checkpoint.run();
                    return owner;
                })
                .thenAccept(events::add);
    }

    private void runStarted() {
        while (!started.isEmpty()) {
            started.remove().run();
        }
    }

    @Test
    void ownersTakeTurns() {
        for (String owner : List.of("a", "a", "a", "a", "a", "b", "c")) {
            submit(owner, 0, () -> {});
        }
        assertEquals(2, started.size());
        runStarted();
        assertEquals(List.of("a", "a", "a", "b", "c", "a", "a"), events);
    }

    @Test
    void slowTasksLeaveAThreadForQuickOnes() {
        submit("slow", 5_000, () -> {
            long startMs = nowMs;
            submit("slow", 5_000, () -> {});
            submit("quick", 10, () -> {});
            runStarted();
            assertEquals(List.of("quick"), events);
            assertTrue(nowMs - startMs < 2 * FairThreads.QUICK_MS);
        });
        runStarted();
        assertEquals(List.of("quick", "slow", "slow"), events);
    }

    @Test
    void aSlowTaskGivesWayToThatOfAnotherOwner() {
        int[] attempts = {0};
        submit("slowest", 5_000, () -> {
            if (attempts[0]++ == 0) {
                submit("slow", 150, () -> {});
                runStarted();
            }
        });
        runStarted();
        assertEquals(List.of("slow", "slowest"), events);
    }

    @Test
    void aLoneOwnerHasAllThreads() {
        submit("a", 1_000, () -> {
            submit("a", 1_000, () -> {});
            runStarted();
            assertEquals(List.of("a"), events);
        });
        runStarted();
        assertEquals(List.of("a", "a"), events);
        assertEquals(2_000, nowMs);
    }

    @Test
    void aFailureFreesItsThread() {
        for (int i = 0; i < 3; i++) {
            CompletableFuture<String> result = threads.of("a", clock).run(checkpoint -> {
                throw new IllegalStateException();
            });
            runStarted();
            assertTrue(result.isCompletedExceptionally());
        }
    }
}
