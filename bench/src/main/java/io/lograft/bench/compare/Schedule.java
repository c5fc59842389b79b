package io.lograft.bench.compare;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The order and the length of a comparison's steps. It has two blocks, each on new clusters. In a block, the two sides take turns
 * in the order ABBA, which cancels a steady drift of the machine's speed. The second block exchanges A and B, because the
 * cluster that starts first can be faster.
 *
 * @param pairs of slices in each block; rounded up to whole rounds
 * @param warmUpMs of each side in each block
 * @param limitMs of both blocks together
 */
@NullMarked
record Schedule(int pairs, long sliceMs, long warmUpMs, long limitMs, int pairsPerRound) {
    static final int BLOCKS = 2;
    static final int ABBA = 2;

    /** The rest of a warm-up's turn is idle, because Lograft's C2 compiler has a low priority and makes no progress on busy cores. */
    private static final double WARM_UP_LOAD = 0.6;

    /** For stopping a block's clusters and deleting their files. */
    private static final long SHUTDOWN_MS = 15_000;

    Schedule(int pairs, long sliceMs, long warmUpMs, long limitMs) {
        this(pairs, sliceMs, warmUpMs, limitMs, ABBA);
    }

    /** The sides in the order of a turn. Blocks and turns count from 0, and the clusters start in the order of turn 0. */
    static <T> List<T> order(List<T> sides, int block, int turn) {
        return (block + turn) % 2 == 0 ? sides : List.of(sides.get(1), sides.get(0));
    }

    /** Each is as long as a slice. There is at least one. */
    long warmUpTurns() {
        return Math.max(1, (warmUpMs + sliceMs - 1) / sliceMs);
    }

    long warmUpLoadMs() {
        return Math.round(sliceMs * WARM_UP_LOAD);
    }

    /**
     * Whether a block takes another pair. It ends only after a whole round, and early if another one would exceed its half of the limit.
     *
     * @param blockMs since the block began to start its clusters
     * @param pairsMs the part of it that the pairs took
     */
    boolean continues(int pairsDone, long blockMs, long pairsMs) {
        if (pairsDone == 0 || pairsDone % pairsPerRound != 0) {
            return true;
        }
        return pairsDone < pairs && blockMs + pairsPerRound * pairsMs / pairsDone + SHUTDOWN_MS <= limitMs / BLOCKS;
    }

    Schedule of(Cell cell) {
        return new Schedule(pairs, sliceMs * cell.sliceFactor(), warmUpMs, limitMs, cell.pairsPerRound());
    }
}
