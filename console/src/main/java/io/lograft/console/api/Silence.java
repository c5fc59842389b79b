package io.lograft.console.api;

import io.lograft.client.Admin;
import io.lograft.proto.v1.RemoteStorageStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Finds out why a partition sends no records, as far as the user may ask its leader. */
@NullMarked
final class Silence {
    private static final Duration LIMIT = Duration.ofSeconds(3);

    private Silence() {}

    /** Never fails. */
    static CompletableFuture<String> explain(Admin admin, String topic, int partition) {
        return admin.within(LIMIT)
                .describeTopic(topic)
                .thenCompose(described -> admin.within(LIMIT)
                        .describeRemoteStorage(
                                described.partitions().get(partition).leader()))
                .thenApply(status -> explain(status, topic))
                .exceptionally(failure -> "check the leader and, if the topic is tiered, the object store");
    }

    private static String explain(RemoteStorageStatus status, String topic) {
        if (status.getPartitionsList().stream()
                .noneMatch(each -> each.getTopic().equals(topic))) {
            return "check the leader's disk and load";
        }
        return "the topic's older records are in tiered storage, so check the object store"
                + (status.getProblem().isEmpty() ? "" : " (" + status.getProblem() + ")");
    }
}
