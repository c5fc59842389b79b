package io.lograft.dataplane.log.checkpoint;

import org.jspecify.annotations.NullMarked;

/**
 * Which groups of a journal are live.
 *
 * @param salt in every group of one run; random, so that neither old groups nor record contents pass for one
 * @param firstGroup number of the oldest live group
 */
@NullMarked
public record JournalStart(long salt, long firstGroup) {
    static final int BYTES = 2 * Long.BYTES;
}
