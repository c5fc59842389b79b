package io.lograft.base;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Sequences of futures on one loop.
 *
 * <p>A future that fails with a {@link LograftException} has met a failure that its owner handles. Any other exception is a defect. Code that
 * handles a failure gets it from {@link #expected}, which lets a defect pass on. Every sequence ends in {@link #finish} or {@link #detach}, which
 * throw a defect on the loop, where it stops the node or fails the simulation.
 */
@NullMarked
public final class LoopFutures {
    private LoopFutures() {}

    public static CompletableFuture<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    /** Runs a step now. What it throws fails the result. */
    public static <T> CompletableFuture<T> attempt(Supplier<CompletableFuture<T>> step) {
        return done().thenCompose(nothing -> step.get());
    }

    /** Runs a step in a task of the loop. From any thread. */
    public static <T> CompletableFuture<T> on(EventLoop loop, Supplier<CompletableFuture<T>> step) {
        return done().thenComposeAsync(nothing -> step.get(), loop);
    }

    /** The same outcome, in a task of the loop. */
    public static <T> CompletableFuture<T> onLoop(EventLoop loop, CompletableFuture<T> elsewhere) {
        return elsewhere.whenCompleteAsync((result, failure) -> {}, loop);
    }

    /** As {@link #onLoop}, but a future that is already complete stays so, which keeps a cached read synchronous. */
    public static <T> CompletableFuture<T> onLoopUnlessDone(EventLoop loop, CompletableFuture<T> elsewhere) {
        return elsewhere.isDone() ? elsewhere : onLoop(loop, elsewhere);
    }

    public static CompletableFuture<Void> pause(EventLoop loop, long ms) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        loop.schedule(Math.max(0, ms), () -> over.complete(null));
        return over;
    }

    /** Completes when all have completed. If several have failed, a defect takes precedence. */
    public static CompletableFuture<Void> allDone(List<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .exceptionally(first -> {
                    for (CompletableFuture<?> future : futures) {
                        try {
                            future.join();
                        } catch (CompletionException failure) {
                            var unused = expected(failure);
                        }
                    }
                    throw expected(first);
                });
    }

    /** All results, in order. */
    public static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> futures) {
        return allDone(futures)
                .thenApply(
                        nothing -> futures.stream().map(CompletableFuture::join).toList());
    }

    /** Runs the step for each item, a few at a time, and ends at the first failure. */
    public static <T> CompletableFuture<Void> each(
            Collection<T> items, int atOnce, Function<T, CompletableFuture<?>> step) {
        CompletableFuture<Void> result = done();
        for (List<T> part : Chunks.of(items, atOnce)) {
            result = result.thenCompose(nothing -> allDone(part.stream()
                    .map(item -> attempt(() -> step.apply(item).thenRun(() -> {})))
                    .toList()));
        }
        return result;
    }

    /** Runs the step, each time in a task of its own, until it fails or returns false. */
    public static CompletableFuture<Void> repeat(EventLoop loop, Supplier<CompletableFuture<Boolean>> step) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        repeat(loop, step, result);
        return result;
    }

    private static void repeat(
            EventLoop loop, Supplier<CompletableFuture<Boolean>> step, CompletableFuture<Void> result) {
        var unused = on(loop, step).whenComplete((again, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (again) {
                repeat(loop, step, result);
            } else {
                result.complete(null);
            }
        });
    }

    /** Runs a step whose failure is only reported, as a message. A defect still fails the result. */
    public static CompletableFuture<Void> reporting(Consumer<String> problems, Supplier<CompletableFuture<?>> step) {
        return attempt(() -> step.get().thenRun(() -> {})).exceptionally(failure -> {
            problems.accept(message(failure));
            return null;
        });
    }

    /** The message of the {@link #expected} failure. */
    public static String message(Throwable failure) {
        return String.valueOf(expected(failure).getMessage());
    }

    /** For the handlers of a future: returns its failure, or throws its defect, which then fails the dependent future. */
    public static LograftException expected(Throwable failure) {
        if (unwrap(failure) instanceof LograftException expected) {
            return expected;
        }
        throw new CompletionException(unwrap(failure));
    }

    /** Ends a sequence. A defect in it, or in either callback, is thrown on the loop. */
    public static <T> void finish(
            EventLoop loop, CompletableFuture<T> future, Consumer<T> onResult, Consumer<LograftException> onFailure) {
        detach(loop, future.handle((result, failure) -> {
            if (failure == null) {
                onResult.accept(result);
            } else {
                onFailure.accept(expected(failure));
            }
            return null;
        }));
    }

    /** Ends a sequence that has handled its failures. Whatever it still fails with is thrown on the loop. */
    public static void detach(EventLoop loop, CompletableFuture<?> future) {
        var unused = future.exceptionally(defect -> {
            loop.execute(() -> {
                if (unwrap(defect) instanceof Error error) {
                    throw error;
                }
                throw new IllegalStateException("a background task failed unexpectedly", unwrap(defect));
            });
            return null;
        });
    }

    /** What a future was failed with. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
