package io.lograft.broker.background;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Sequences of futures on one loop. */
public final class Steps {
    private static final Logger LOG = LogManager.getLogger(Steps.class);

    private Steps() {}

    public static CompletableFuture<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    /** Runs a step whose exceptions fail the result. */
    public static <T> CompletableFuture<T> of(Supplier<CompletableFuture<T>> step) {
        return done().thenCompose(nothing -> step.get());
    }

    /** All results, in order. */
    public static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(
                        nothing -> futures.stream().map(CompletableFuture::join).toList());
    }

    /** Runs the step for each item, a few at a time, and ends at the first failure. */
    public static <T> CompletableFuture<Void> each(
            Collection<T> items, int atOnce, Function<T, CompletableFuture<?>> step) {
        CompletableFuture<Void> result = done();
        for (List<T> part : parts(items, atOnce)) {
            result = result.thenCompose(
                    nothing -> CompletableFuture.allOf(part.stream().map(step).toArray(CompletableFuture<?>[]::new)));
        }
        return result;
    }

    public static <T> List<List<T>> parts(Collection<T> items, int size) {
        List<T> all = List.copyOf(items);
        return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size)))
                .toList();
    }

    /** Never fails: a failure's message goes to {@code problems}. */
    public static CompletableFuture<Void> reporting(Consumer<String> problems, Supplier<CompletableFuture<?>> step) {
        return done().thenCompose(nothing -> step.get().thenRun(() -> {})).exceptionally(failure -> {
            problems.accept(message(failure));
            return null;
        });
    }

    public static String message(Throwable failure) {
        return String.valueOf(cause(failure).getMessage());
    }

    /** Anything but a {@link LograftException} is a defect, and is logged. */
    public static LograftException cause(Throwable failure) {
        Throwable cause = failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        if (cause instanceof LograftException known) {
            return known;
        }
        LOG.error("A cluster link or a backup failed unexpectedly; please report it.", cause);
        return new LograftException(ErrorCode.UNKNOWN, "an unexpected failure, which the broker has logged", cause);
    }
}
