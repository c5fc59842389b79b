package io.lograft.base.sim;

import io.lograft.base.Clock;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One simulated loop, for tests of code that returns futures. */
public final class TestLoop {
    public final SimScheduler scheduler = new SimScheduler(1);
    public final SimNode node = new SimNode(scheduler, "node");
    public final EventLoop loop = node.newLoop("test");

    /** Runs the step on the loop, and the simulation until it has ended. A {@link LograftException} is thrown as it is. */
    public <T> T await(Supplier<CompletableFuture<T>> step) {
        CompletableFuture<T> result = LoopFutures.on(loop, step);
        scheduler.runUntil("the step has ended", result::isDone, 60_000);
        try {
            return result.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof LograftException expected ? expected : failure;
        }
    }

    /** The same loop, except that a contained defect goes to the consumer instead of failing the simulation. */
    public EventLoop containing(Consumer<Throwable> defects) {
        return new EventLoop() {
            @Override
            public void execute(Runnable task) {
                loop.execute(task);
            }

            @Override
            public Timer schedule(long delayMs, Runnable task) {
                return loop.schedule(delayMs, task);
            }

            @Override
            public boolean inLoop() {
                return loop.inLoop();
            }

            @Override
            public Clock clock() {
                return loop.clock();
            }

            @Override
            public void onContainedDefect(Throwable defect) {
                defects.accept(defect);
            }
        };
    }
}
