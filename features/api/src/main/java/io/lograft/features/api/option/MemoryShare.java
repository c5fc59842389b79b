package io.lograft.features.api.option;

import org.jspecify.annotations.Nullable;

/**
 * The part of a node's memory that a pool gets by default: the memory divided by {@code divisor}, within the bounds.
 *
 * @param heapCopies how many times the pool takes its size from the heap
 * @param directCopies the same for direct memory
 * @param requires an option without which the pool takes nothing; null if it is always in use
 */
public record MemoryShare(
        Option<Long> option,
        int divisor,
        int minMib,
        int maxMib,
        int heapCopies,
        double directCopies,
        @Nullable Option<?> requires) {
    /** A pool that is always in use. */
    public MemoryShare(Option<Long> option, int divisor, int minMib, int maxMib, int heapCopies, double directCopies) {
        this(option, divisor, minMib, maxMib, heapCopies, directCopies, null);
    }
}
