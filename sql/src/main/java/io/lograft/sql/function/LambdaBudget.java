package io.lograft.sql.function;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** Bounds what one call of a function with a lambda, and all calls within it, compute for one row. */
final class LambdaBudget {
    /** In characters, bytes and elements. */
    private static final long VALUE_MAX = 4_000_000;

    private static final long TOTAL_MAX = 100_000_000;
    private static final long STEP = 10;
    private static final ThreadLocal<LambdaBudget> CURRENT = new ThreadLocal<>();

    private long total;

    private static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Exceeded() {
            super(null, null, false, false);
        }
    }

    /** The call's result, or null if it exceeds the budget. */
    static @Nullable Object within(Function<LambdaBudget, @Nullable Object> call) {
        LambdaBudget outer = CURRENT.get();
        if (outer != null) {
            return call.apply(outer);
        }
        CURRENT.set(new LambdaBudget());
        try {
            return call.apply(CURRENT.get());
        } catch (Exceeded tooMuch) {
            return null;
        } finally {
            CURRENT.remove();
        }
    }

    /** Accounts for one evaluation of a body, whose value is kept beside others of this size. Returns their size together. */
    long charge(@Nullable Object value, long kept) {
        long size = size(value);
        total += STEP + size;
        if (kept + size > VALUE_MAX || total > TOTAL_MAX) {
            throw new Exceeded();
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the query was cancelled");
        }
        return kept + size;
    }

    static long size(@Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            return 1 + elements.stream().mapToLong(LambdaBudget::size).sum();
        }
        if (value instanceof Map<?, ?> map) {
            return size(map.keySet()) + size(map.values());
        }
        if (value instanceof Row row) {
            return IntStream.range(0, row.getArity())
                    .mapToLong(i -> size(row.getField(i)))
                    .sum();
        }
        return value instanceof String text
                ? 1L + text.length()
                : value instanceof byte[] bytes ? 1L + bytes.length : 1;
    }
}
