package io.lograft.dataplane.coordinator;

import io.lograft.dataplane.replica.Partition;

/** Lets the invariants of a simulation see the image on every replica. Between events, when no loop runs. */
public final class HostedPeek {
    private HostedPeek() {}

    /** Offset after the last record of {@link #image}. */
    public static long endOffset(Partition partition) {
        return replica(partition).committedEnd();
    }

    /** What is committed, as the replica knows it. */
    public static Object image(Partition partition) {
        return replica(partition).committedImage();
    }

    private static HostedReplica<?> replica(Partition partition) {
        return (HostedReplica<?>) partition.listener();
    }

    /** A slice of another leader, which has this many records to replay. */
    public static void enqueueBacklog(ReplayScheduler replays, long records) {
        replays.enqueue(() -> records, () -> {});
    }
}
