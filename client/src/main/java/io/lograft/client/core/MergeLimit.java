package io.lograft.client.core;

import org.jspecify.annotations.NullMarked;

/**
 * How large a partition's merged batches may be: all batches in flight together take no more than its leader has lately acknowledged
 * in a second. The window therefore doubles with each round trip while the leader keeps up, and does not grow where requests would
 * only wait longer, as at a low quota or on a slow link. Owned by the client's loop.
 */
@NullMarked
final class MergeLimit {
    private static final long PERIOD_MAX_MS = 1_000;

    private final ProducerSettings settings;
    private final long periodMs;
    private long period;
    private long currentBytes;
    private long previousBytes;

    MergeLimit(ProducerSettings settings) {
        this.settings = settings;
        this.periodMs = Math.max(1, Math.min(PERIOD_MAX_MS, settings.requestTimeoutMs() / 4));
    }

    /** The limit before compression; 0 if nothing is to be merged. */
    int bytes(long nowMs) {
        advance(nowMs);
        long share = Math.max(previousBytes, currentBytes) / settings.maxInFlight();
        int limit = (int) Math.min(share, Math.min(settings.mergedBytesMax(), settings.requestBytes()));
        return limit > settings.batchBytes() ? limit : 0;
    }

    void onAcknowledged(int uncompressedBytes, long nowMs) {
        advance(nowMs);
        currentBytes += uncompressedBytes;
    }

    /** Begins with small batches again. */
    void reset() {
        previousBytes = 0;
        currentBytes = 0;
    }

    private void advance(long nowMs) {
        long now = Math.floorDiv(nowMs, periodMs);
        if (now != period) {
            previousBytes = now == period + 1 ? currentBytes : 0;
            currentBytes = 0;
            period = now;
        }
    }
}
