package io.lograft.dataplane.api;

import org.jspecify.annotations.NullMarked;

/**
 * What a cluster link means for one partition. It changes only with the leader epoch.
 *
 * @param sinceEpoch the leader epoch that began with an adoption or a promotion; 0 without either
 * @param commonEnd after an adoption, the offset from which on the records of earlier epochs are dropped
 * @param sharedProducerIds after a promotion, the ID below which a local and a redirected producer may have the same one
 */
@NullMarked
public record Mirroring(Mode mode, int sinceEpoch, long commonEnd, long sharedProducerIds) {
    public static final Mirroring NONE = new Mirroring(Mode.NONE, 0, 0, 0);

    /** Set in the producer IDs of mirrored batches. No cluster allocates such an ID. */
    public static final long PRODUCER_BIT = 1L << 62;

    /** Who writes. */
    public enum Mode {
        /** Producers. */
        NONE,
        /** Only transaction coordinators, while a link considers adopting the partition. */
        HELD,
        /** Only the link. */
        MIRRORED,
        /** Producers, once the transactions of earlier epochs are aborted. */
        PROMOTED
    }

    public boolean isReadOnly() {
        return mode == Mode.HELD || mode == Mode.MIRRORED;
    }
}
