package io.lograft.dataplane.api;

/**
 * Which offset of a partition is wanted.
 *
 * @param kind what is asked for
 * @param timestampMs with {@link Kind#TIMESTAMP} the time in ms since 1970-01-01 UTC, else ignored
 * @param epoch with {@link Kind#END_OF_EPOCH} the leader epoch, else ignored
 * @param readCommitted looks no further than the last stable offset
 */
public record OffsetQuery(Kind kind, long timestampMs, int epoch, boolean readCommitted) {
    public static final OffsetQuery EARLIEST = new OffsetQuery(Kind.EARLIEST, -1, -1);
    public static final OffsetQuery LATEST = new OffsetQuery(Kind.LATEST, -1, -1);
    public static final OffsetQuery MAX_TIMESTAMP = new OffsetQuery(Kind.MAX_TIMESTAMP, -1, -1);

    public OffsetQuery(Kind kind, long timestampMs, int epoch) {
        this(kind, timestampMs, epoch, false);
    }

    public OffsetQuery withReadCommitted(boolean committed) {
        return new OffsetQuery(kind, timestampMs, epoch, committed);
    }

    public static OffsetQuery atTimestamp(long timestampMs) {
        return new OffsetQuery(Kind.TIMESTAMP, timestampMs, -1);
    }

    public static OffsetQuery endOfEpoch(int epoch) {
        return new OffsetQuery(Kind.END_OF_EPOCH, -1, epoch);
    }

    /** What an offset can be asked by. */
    public enum Kind {
        /** The first offset that the log holds. */
        EARLIEST,
        /** The first offset on the leader's disk. */
        EARLIEST_LOCAL,
        /** The offset after the last record in tiered storage; -1 if there is none. */
        UPLOADED_END,
        /** The high watermark. */
        LATEST,
        /** The offset before the high watermark if it holds a transaction marker; otherwise -1. */
        TRAILING_MARKER,
        /** The first record with this time stamp or a later one. */
        TIMESTAMP,
        /** The first record with the largest timestamp. */
        MAX_TIMESTAMP,
        /** Where the largest leader epoch up to the given one ends. */
        END_OF_EPOCH
    }
}
