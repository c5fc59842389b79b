package io.lograft.client;

import io.lograft.base.TopicPartition;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Describes and resets queues. {@link Admin} lists and deletes them as groups, and has their settings under {@link ConfigTarget#group}. */
@NullMarked
public final class QueueAdmin {
    private final Groups groups;
    private final long timeoutMs;

    QueueAdmin(Groups groups, long timeoutMs) {
        this.groups = groups;
        this.timeoutMs = timeoutMs;
    }

    /** Fails with {@link ErrorCode#UNKNOWN_GROUP}, or with {@link ErrorCode#INVALID_GROUP} for a consumer group. */
    public CompletableFuture<QueueDescription> describe(String queue) {
        return groups.describeQueue(queue, timeoutMs);
    }

    /**
     * Sets where a queue without workers begins, and forgets what it has finished in these partitions. Creates the queue if necessary. Fails with
     * {@link ErrorCode#GROUP_NOT_EMPTY} or {@link ErrorCode#UNKNOWN_TOPIC}.
     */
    public CompletableFuture<Void> reset(String queue, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return groups.resetQueue(queue, offsets, timeoutMs);
    }
}
