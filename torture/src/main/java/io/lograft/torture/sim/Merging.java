package io.lograft.torture.sim;

import io.lograft.proto.batch.RecordBatch;
import org.jspecify.annotations.NullMarked;

/** The seeds in which the Java producers merge waiting batches, and the sizes that make them do so at a simulation's low rates. */
@NullMarked
final class Merging {
    /** No two records of a {@link Writer} or a {@link Copier} fit. */
    static final int BATCH_BYTES = 100;

    static final int MERGED_BYTES = 4_000;

    private Merging() {}

    /** Two of eleven seeds. No other choice by seed has this modulus, so merging meets every profile and feature. */
    static boolean isOn(long seed) {
        return seed % 11 >= 9;
    }

    /** Whether a batch of a {@link Writer} or a {@link Copier} was merged. */
    static boolean isMerged(long seed, RecordBatch batch) {
        return isOn(seed) && batch.recordCount() > 1 && batch.sizeInBytes() > BATCH_BYTES;
    }
}
