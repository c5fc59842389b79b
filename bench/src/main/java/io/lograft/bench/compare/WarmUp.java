package io.lograft.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when a warm-up is over. Load runs in windows. It has settled when the mean rate and the mean node CPU per GiB in the
 * last quarter of the windows are within 5% of those in the quarter before. A quarter has at least two windows.
 */
@NullMarked
final class WarmUp {
    private static final double TOLERANCE = 0.05;
    private static final int SPAN_MIN = 2;

    private record Window(double rate, double cpu) {}

    private final List<Window> windows = new ArrayList<>();
    private final long minimumMs;
    private final long capMs;
    private long elapsedMs;

    /** It lasts for at least the minimum, and for at most the extension longer. */
    WarmUp(long minimumMs, long extensionMs) {
        this.minimumMs = minimumMs;
        this.capMs = minimumMs + extensionMs;
    }

    void add(long ms, double rate, double cpu) {
        elapsedMs += ms;
        windows.add(new Window(rate, cpu));
    }

    long elapsedMs() {
        return elapsedMs;
    }

    boolean isOver() {
        return !windows.isEmpty() && elapsedMs >= minimumMs && (isSettled() || elapsedMs >= capMs);
    }

    boolean isSettled() {
        return windows.size() >= 2 * SPAN_MIN && isSteady(Window::rate) && isSteady(Window::cpu);
    }

    private boolean isSteady(ToDoubleFunction<Window> figure) {
        int count = windows.size();
        int span = Math.max(SPAN_MIN, count / 4);
        double before = sum(figure, count - 2 * span, count - span);
        return Math.abs(sum(figure, count - span, count) - before) <= TOLERANCE * before;
    }

    private double sum(ToDoubleFunction<Window> figure, int from, int to) {
        return windows.subList(from, to).stream().mapToDouble(figure).sum();
    }
}
