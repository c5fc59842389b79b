package io.lograft.bench.compare;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What one side's load measured in one turn.
 *
 * @param threads the CPU seconds per GiB of the nodes' threads, by pool
 */
@NullMarked
record Slice(Map<Figure, Double> figures, Map<String, ThreadTimes.Pool> threads) {}
