package io.lograft.features.tiering.partition;

/**
 * A node's settings for tiered storage.
 *
 * @param uploadIntervalMs a committed record is uploaded within this time
 * @param memoryBytes half is for uploads, and half for reads
 * @param objectBytes an object is closed at this size
 * @param blockBytes the unit of a read
 * @param pageExtents how many extents of one level move from a manifest to a page
 * @param tickMs how often a leader looks for work
 * @param settleMs after this time, a request that was abandoned can no longer take effect
 * @param scrubIntervalMs the pause between two checks of all objects of a partition
 */
public record RemoteSettings(
        long uploadIntervalMs,
        long memoryBytes,
        int objectBytes,
        int blockBytes,
        int pageExtents,
        long tickMs,
        long settleMs,
        long scrubIntervalMs) {
    public static RemoteSettings of(long uploadIntervalMs, long memoryBytes, long scrubIntervalMs) {
        return new RemoteSettings(
                uploadIntervalMs,
                memoryBytes,
                (int) Math.min(8 << 20, memoryBytes / 8),
                1 << 20,
                32,
                Math.min(1_000, uploadIntervalMs / 4),
                600_000,
                scrubIntervalMs);
    }
}
