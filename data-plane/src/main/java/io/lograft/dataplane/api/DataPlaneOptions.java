package io.lograft.dataplane.api;

/**
 * Settings of one node's data plane.
 *
 * @param brokerId this node
 * @param replicaLagTimeMaxMs a follower that has not caught up for this long leaves the ISR ({@code
 *     replica.lag.time.max})
 * @param silentFollowerMs a follower from which nothing is heard for this long while data waits leaves the ISR; also when
 *     either end takes a link for dead
 * @param slowFollowerMs a follower that trails enough other replicas by this long leaves the ISR; 0 if none does
 * @param controllerSessionTimeoutMs after two of these without the controller a leader refuses to append
 * @param pushWindowBytes bytes that may be on their way to a follower and not yet acknowledged, for all loops together
 * @param pushMessageBytes a message of pushes is closed at this size
 * @param admissionBytes bytes of produces that may wait for logs to become writable, for one loop
 * @param catchUpBytesPerSecond rate at which followers outside the ISR and behind the tail cache gain on their leader, for one link and loop
 * @param boundsDelayMs for how long a moved high watermark waits for data to ride on
 * @param indexes the memory for message IDs and key indexes
 */
public record DataPlaneOptions(
        int brokerId,
        long replicaLagTimeMaxMs,
        long silentFollowerMs,
        long slowFollowerMs,
        long controllerSessionTimeoutMs,
        int pushWindowBytes,
        int pushMessageBytes,
        long admissionBytes,
        long catchUpBytesPerSecond,
        long boundsDelayMs,
        IndexLimits indexes) {

    private static final int HEAP_PER_WINDOW_BYTE = 128;

    /** The defaults for a node. */
    public static DataPlaneOptions of(int brokerId) {
        return new DataPlaneOptions(
                brokerId, 10_000, 2_000, 100, 1_000, 8 << 20, 1 << 20, 32 << 20, 64 << 20, 2, IndexLimits.of(16 << 20));
    }

    /** With {@code replica.lag.time.max.ms} and {@code replica.slow.time.ms} as given. */
    public DataPlaneOptions withFollowerLimits(long lagMs, long slowMs) {
        return new DataPlaneOptions(
                brokerId,
                lagMs,
                silentFollowerMs,
                slowMs,
                controllerSessionTimeoutMs,
                pushWindowBytes,
                pushMessageBytes,
                admissionBytes,
                catchUpBytesPerSecond,
                boundsDelayMs,
                indexes);
    }

    /** With a window for each follower that grows with the node, so that it limits a fast partition no more than on a small node. */
    public DataPlaneOptions withPushWindowFor(int loops, long heapBytes) {
        long grown = Math.min((long) loops * pushWindowBytes, heapBytes / HEAP_PER_WINDOW_BYTE);
        return new DataPlaneOptions(
                brokerId,
                replicaLagTimeMaxMs,
                silentFollowerMs,
                slowFollowerMs,
                controllerSessionTimeoutMs,
                (int) Math.max(pushWindowBytes, grown),
                pushMessageBytes,
                admissionBytes,
                catchUpBytesPerSecond,
                boundsDelayMs,
                indexes);
    }

    /** With the session timeout that the controller told. */
    public DataPlaneOptions withControllerSessionTimeoutMs(long ms) {
        return new DataPlaneOptions(
                brokerId,
                replicaLagTimeMaxMs,
                silentFollowerMs,
                slowFollowerMs,
                ms,
                pushWindowBytes,
                pushMessageBytes,
                admissionBytes,
                catchUpBytesPerSecond,
                boundsDelayMs,
                indexes);
    }

    public DataPlaneOptions withMessageIdBytesMax(long bytes) {
        return new DataPlaneOptions(
                brokerId,
                replicaLagTimeMaxMs,
                silentFollowerMs,
                slowFollowerMs,
                controllerSessionTimeoutMs,
                pushWindowBytes,
                pushMessageBytes,
                admissionBytes,
                catchUpBytesPerSecond,
                boundsDelayMs,
                IndexLimits.of(bytes));
    }
}
