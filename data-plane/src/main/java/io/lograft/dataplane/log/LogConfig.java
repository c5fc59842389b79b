package io.lograft.dataplane.log;

import io.lograft.proto.batch.Compression;
import java.util.Optional;

/**
 * Settings of a topic that its logs need.
 *
 * @param segmentBytes a segment is rolled before it grows past this; 1 MiB or more
 * @param segmentMs a segment is rolled when its first record is this old; 1 or more
 * @param retentionMs records older than this may be deleted; -1 for ever
 * @param retentionBytes the log may be cut from its start above this size; -1 unlimited
 * @param maxMessageBytes largest batch in bytes
 * @param flushAsync acknowledge before the data is on disk ({@code flush=async})
 * @param compact {@code cleanup.policy} contains compact
 * @param delete {@code cleanup.policy} contains delete
 * @param compaction what compaction goes by; of no effect without {@code compact}
 * @param timestamps which record timestamps the leader accepts or assigns
 * @param compression the codec to which the leader converts batches; empty keeps the producer's
 * @param compressionLevel the level of that codec
 * @param flushMessages with {@code flushAsync}, a sync starts at this many unsynced records
 * @param flushMs with {@code flushAsync}, a sync starts within this time
 * @param tiering the settings for tiered storage
 * @param indexing the settings for message IDs and the key index
 */
public record LogConfig(
        int segmentBytes,
        long segmentMs,
        long retentionMs,
        long retentionBytes,
        int maxMessageBytes,
        boolean flushAsync,
        boolean compact,
        boolean delete,
        Compaction compaction,
        Timestamps timestamps,
        Optional<Compression> compression,
        int compressionLevel,
        long flushMessages,
        long flushMs,
        Tiering tiering,
        Indexing indexing) {
    /** Without tiered storage. */
    public LogConfig(
            int segmentBytes,
            long segmentMs,
            long retentionMs,
            long retentionBytes,
            int maxMessageBytes,
            boolean flushAsync,
            boolean compact,
            boolean delete,
            Compaction compaction,
            Timestamps timestamps,
            Optional<Compression> compression,
            int compressionLevel,
            long flushMessages,
            long flushMs) {
        this(
                segmentBytes,
                segmentMs,
                retentionMs,
                retentionBytes,
                maxMessageBytes,
                flushAsync,
                compact,
                delete,
                compaction,
                timestamps,
                compression,
                compressionLevel,
                flushMessages,
                flushMs,
                Tiering.OFF,
                Indexing.DEFAULT);
    }

    /**
     * The {@code message.timestamp.*} settings.
     *
     * @param logAppendTime the leader assigns timestamps, and the bounds do not apply
     * @param beforeMaxMs how far a timestamp may be behind the leader's clock; {@link Long#MAX_VALUE} for no bound
     * @param afterMaxMs how far it may be ahead; {@link Long#MAX_VALUE} for no bound
     */
    public record Timestamps(boolean logAppendTime, long beforeMaxMs, long afterMaxMs) {
        public static final Timestamps DEFAULT = new Timestamps(false, Long.MAX_VALUE, Long.MAX_VALUE);

        /** Whether any timestamp can be refused. */
        public boolean isBounded() {
            return !logAppendTime && (beforeMaxMs != Long.MAX_VALUE || afterMaxMs != Long.MAX_VALUE);
        }

        /** Why a record's timestamp is refused; null if it is accepted. As in Kafka, -1 (none) always is. */
        public String problem(long timestampMs, long nowMs) {
            if (!isBounded() || timestampMs == -1) {
                return null;
            }
            boolean early = beforeMaxMs != Long.MAX_VALUE && timestampMs < nowMs - beforeMaxMs;
            boolean late = timestampMs > nowMs && timestampMs - nowMs > afterMaxMs;
            if (!early && !late) {
                return null;
            }
            return "a record's timestamp " + timestampMs + " differs from the broker's time " + nowMs + " by more than "
                    + (early
                            ? "message.timestamp.before.max.ms=" + beforeMaxMs
                            : "message.timestamp.after.max.ms=" + afterMaxMs)
                    + "; check the producer's clock and that it sends milliseconds, or raise the setting";
        }
    }

    /** With the default timestamp settings. */
    public LogConfig(
            int segmentBytes,
            long segmentMs,
            long retentionMs,
            long retentionBytes,
            int maxMessageBytes,
            boolean flushAsync,
            boolean compact,
            boolean delete,
            Compaction compaction) {
        this(
                segmentBytes,
                segmentMs,
                retentionMs,
                retentionBytes,
                maxMessageBytes,
                flushAsync,
                compact,
                delete,
                compaction,
                Timestamps.DEFAULT,
                Optional.empty(),
                0,
                Long.MAX_VALUE,
                Long.MAX_VALUE);
    }

    /**
     * Settings of compaction; names and meaning as in Kafka.
     *
     * @param minDirtyRatio share of bytes not compacted yet that makes a pass worth it; 0..1
     * @param minLagMs records younger than this are left alone
     * @param maxLagMs records older than this are compacted whatever the ratio
     * @param deleteRetentionMs how long a tombstone stays once it is the last of its key
     */
    public record Compaction(double minDirtyRatio, long minLagMs, long maxLagMs, long deleteRetentionMs) {
        /** The defaults of Kafka. */
        public static final Compaction DEFAULT = new Compaction(0.5, 0, Long.MAX_VALUE, 24L * 60 * 60 * 1000);
    }

    /** With the default settings of compaction. */
    public LogConfig(
            int segmentBytes,
            long segmentMs,
            long retentionMs,
            long retentionBytes,
            int maxMessageBytes,
            boolean flushAsync,
            boolean compact,
            boolean delete) {
        this(
                segmentBytes,
                segmentMs,
                retentionMs,
                retentionBytes,
                maxMessageBytes,
                flushAsync,
                compact,
                delete,
                Compaction.DEFAULT);
    }

    /** Age at which a segment is rolled: the newest one is never compacted, so that the lag limits it too. */
    public long rollMs() {
        return compact ? Math.min(segmentMs, Math.max(1, compaction.maxLagMs())) : segmentMs;
    }
}
