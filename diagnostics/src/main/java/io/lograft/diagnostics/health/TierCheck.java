package io.lograft.diagnostics.health;

import io.lograft.client.Admin;
import io.lograft.client.ClusterDescription;
import io.lograft.proto.v1.RemotePartition;
import io.lograft.proto.v1.RemoteStorageStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.NullMarked;

/** Finds brokers that cannot use tiered storage, and partitions whose uploads fail or are late. */
@NullMarked
public final class TierCheck {
    private TierCheck() {}

    /** Skips a broker that does not answer in time, or may not be described by the caller. */
    public static CompletableFuture<Map<Integer, RemoteStorageStatus>> statuses(
            Admin admin, ClusterDescription cluster, Duration timeout) {
        Map<Integer, RemoteStorageStatus> found = new ConcurrentSkipListMap<>();
        return CompletableFuture.allOf(cluster.brokers().stream()
                        .filter(broker -> !broker.fenced())
                        .map(broker -> admin.within(timeout)
                                .describeRemoteStorage(broker.id())
                                .thenAccept(status -> found.put(broker.id(), status))
                                .exceptionally(failure -> null))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(asked -> found);
    }

    /** The first thing that is wrong, if anything is. */
    public static Optional<String> problem(RemoteStorageStatus status) {
        if (!status.getProblem().isEmpty()) {
            return Optional.of(status.getProblem());
        }
        List<RemotePartition> affected = status.getPartitionsList().stream()
                .filter(partition ->
                        !partition.getProblem().isEmpty() || partition.getLagMs() > status.getUploadIntervalMs())
                .toList();
        return affected.stream()
                .findFirst()
                .map(first -> "partition " + first.getTopic() + "-" + first.getPartition()
                        + (affected.size() > 1 ? ", and " + (affected.size() - 1) + " more" : "") + ": "
                        + (first.getProblem().isEmpty()
                                ? "records have waited " + first.getLagMs() / 1_000 + " s for their upload"
                                : first.getProblem()));
    }
}
