package io.lograft.dataplane.tier;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Futures on one loop. A {@link LograftException} is a failure to handle, and any other is a defect that stops the node. */
final class Async {
    private Async() {}

    static CompletableFuture<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    /** The same future if it is done, so that a cached read stays synchronous. */
    static <T> CompletableFuture<T> onLoop(EventLoop loop, CompletableFuture<T> future) {
        return future.isDone() ? future : future.whenCompleteAsync((result, failure) -> {}, loop);
    }

    static CompletableFuture<Void> pause(EventLoop loop, long ms) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        loop.schedule(ms, () -> over.complete(null));
        return over;
    }

    static CompletableFuture<Void> all(List<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    /** Runs the step, each time in a task of its own, until it fails or returns false. */
    static CompletableFuture<Void> repeat(EventLoop loop, Supplier<CompletableFuture<Boolean>> step) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        repeat(loop, step, result);
        return result;
    }

    private static void repeat(
            EventLoop loop, Supplier<CompletableFuture<Boolean>> step, CompletableFuture<Void> result) {
        var unused = done().thenComposeAsync(nothing -> step.get(), loop).whenComplete((again, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (again) {
                repeat(loop, step, result);
            } else {
                result.complete(null);
            }
        });
    }

    static <T> void finish(
            EventLoop loop, CompletableFuture<T> future, Consumer<T> onResult, Consumer<LograftException> onFailure) {
        var unused = future.handle((result, failure) -> {
                    if (failure == null) {
                        onResult.accept(result);
                    } else if (cause(failure) instanceof LograftException expected) {
                        onFailure.accept(expected);
                    } else {
                        throw new CompletionException(cause(failure));
                    }
                    return null;
                })
                .exceptionally(defect -> {
                    loop.execute(() -> {
                        if (cause(defect) instanceof Error error) {
                            throw error;
                        }
                        throw new IllegalStateException("tiered storage failed", cause(defect));
                    });
                    return null;
                });
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }

    /** The store lacks something, which no retry changes. */
    static LograftException lost(String message) {
        return new LograftException(ErrorCode.NOT_READY, message, new UnusableObject(message));
    }

    static LograftException notReady(String message) {
        return new LograftException(ErrorCode.NOT_READY, message);
    }
}
