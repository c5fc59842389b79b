package io.lograft.features.tiering.backup;

import io.lograft.base.Clock;
import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricGroup;
import io.lograft.features.api.monitoring.MetricSink;
import io.lograft.features.tiering.partition.PartitionStatus;
import io.lograft.features.tiering.partition.RemoteRequests;
import io.lograft.features.tiering.partition.RemoteStorage;
import io.lograft.proto.v1.RemoteStorageStatus;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The metrics of tiered storage. */
public final class TierMetrics {
    private static final MetricDefinition BYTES =
            MetricDefinition.gauge("lograft_remote_stored_bytes", "Size of the records in the store.");
    private static final MetricDefinition OVERDUE = MetricDefinition.gauge(
            "lograft_remote_upload_overdue_seconds",
            "For how long the oldest record that is not uploaded has waited beyond remote.upload.interval.ms.");
    private static final MetricDefinition PROBLEMS = MetricDefinition.gauge(
            "lograft_remote_problems",
            "Partitions whose last upload failed, plus 1 if the store cannot be used or the last backup failed.");
    private static final MetricDefinition REQUESTS = MetricDefinition.counter(
            "lograft_remote_requests_total", "Requests to the store, without the SDK's own retries.", "operation");
    private static final MetricDefinition LOST = MetricDefinition.gauge(
            "lograft_remote_lost_objects",
            "Objects that the store has lost or damaged, and that are not uploaded again; at most 200 for each partition.");
    private static final MetricDefinition REPAIRED = MetricDefinition.counter(
            "lograft_remote_repaired_objects_total",
            "Lost or damaged objects that were uploaded again from the local log.");
    private static final MetricDefinition FAILURES = MetricDefinition.counter(
            "lograft_remote_failures_total", "Requests to the store that failed, and downloads with a wrong checksum.");

    public static final MetricGroup GROUP = new MetricGroup(
            "Tiered storage",
            "Each broker reports the tiered partitions that it leads.",
            List.of(BYTES, OVERDUE, PROBLEMS, REQUESTS, LOST, REPAIRED, FAILURES));

    private TierMetrics() {}

    static void bind(MetricSink metrics, RemoteStorage storage, Supplier<RemoteStorageStatus> statuses, Clock clock) {
        metrics.bind(
                BYTES,
                () -> storage.partitions().stream()
                        .mapToLong(PartitionStatus::remoteBytes)
                        .sum());
        metrics.bindAll(OVERDUE, into -> {
            long dueMs = clock.wallMs() - storage.settings().uploadIntervalMs();
            into.value(storage.partitions().stream()
                            .mapToLong(partition -> partition.lagMs(dueMs))
                            .max()
                            .orElse(0)
                    / 1e3);
        });
        metrics.bind(PROBLEMS, () -> {
            RemoteStorageStatus status = statuses.get();
            return (status.getProblem().isEmpty() ? 0 : 1)
                    + status.getPartitionsList().stream()
                            .filter(partition -> !partition.getProblem().isEmpty())
                            .count();
        });
        metrics.bind(
                LOST,
                () -> storage.partitions().stream()
                        .mapToLong(PartitionStatus::lostObjects)
                        .sum());
        metrics.bind(REPAIRED, storage::repairedObjects);
        metrics.bindAll(
                REQUESTS,
                into -> Stream.of(RemoteRequests.Kind.values())
                        .forEach(kind -> into.value(
                                (double) storage.requests().count(kind),
                                kind.name().toLowerCase(Locale.ROOT))));
        metrics.bind(FAILURES, storage.requests()::failures);
        if (storage.isConfigured()) {
            metrics.bindPool("remote", storage::usedBytes, storage.settings()::memoryBytes);
        }
    }
}
