package io.lograft.client;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.Failures;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Commits what polls have returned, when a later call shows that the application is done with it. Owned by the
 * application's thread.
 */
final class AutoCommit {
    private static final Logger LOG = LogManager.getLogger(AutoCommit.class);

    private boolean enabled;
    private final long intervalMs;
    private final String group;
    private final AssignedPartitions partitions;
    private final EventLoop loop;
    private final AtomicBoolean failedSinceLast = new AtomicBoolean();
    private long nextMs;
    private CompletableFuture<Void> startCommit = CompletableFuture.completedFuture(null);
    private volatile boolean reminded = true;

    AutoCommit(ConsumerConfig config, AssignedPartitions partitions, EventLoop loop) {
        this.enabled = config.autoCommit();
        this.intervalMs = config.autoCommitIntervalMs();
        this.group = config.get(ConsumerConfig.GROUP_ID);
        this.partitions = partitions;
        this.loop = loop;
        this.nextMs = loop.clock().monotonicMs() + intervalMs;
    }

    void disable() {
        enabled = false;
    }

    /** A poll begins, or goes on without records: what earlier ones returned is committed if it is time. */
    void onPoll(OffsetCommitter into) {
        if (!enabled) {
            return;
        }
        commitStarts(into);
        long leftMs = nextMs - loop.clock().monotonicMs();
        if (leftMs <= 0) {
            commit(into, partitions.done(!failedSinceLast.getAndSet(false)));
        } else if (reminded) {
            // A poll may wait for longer than that.
            reminded = false;
            loop.schedule(leftMs, () -> {
                reminded = true;
                partitions.nudge();
            });
        }
    }

    /**
     * Commits start positions without waiting for the interval. Otherwise the next consumer would look up "latest" again,
     * and skip what was written in between. Positions that arrive during one such commit share the next.
     */
    private void commitStarts(OffsetCommitter into) {
        Map<TopicPartition, OffsetAndMetadata> starts = startCommit.isDone() ? partitions.takeStarts() : Map.of();
        if (!starts.isEmpty()) {
            startCommit = send(into, starts);
            startCommit.whenComplete((committed, failed) -> partitions.nudge());
        }
    }

    /** These are given up. */
    void onRevoked(OffsetCommitter into, Collection<TopicPartition> revoked) {
        if (enabled) {
            partitions.awaitStarts();
            Map<TopicPartition, OffsetAndMetadata> done = partitions.done(!failedSinceLast.get());
            done.keySet().retainAll(revoked);
            commit(into, done);
        }
    }

    /** The consumer is closed. */
    void onClose(OffsetCommitter into) {
        if (enabled) {
            partitions.awaitStarts();
            commit(into, partitions.done(!failedSinceLast.get()));
        }
    }

    private void commit(OffsetCommitter into, Map<TopicPartition, OffsetAndMetadata> done) {
        nextMs = loop.clock().monotonicMs() + intervalMs;
        if (!done.isEmpty()) {
            send(into, done);
        }
    }

    private CompletableFuture<Void> send(OffsetCommitter into, Map<TopicPartition, OffsetAndMetadata> done) {
        partitions.committed(done);
        return into.commit(done).whenComplete((committed, failed) -> {
            LograftException why = failed == null ? null : Failures.of(failed);
            // A topic that is gone has no offsets to keep.
            if (why != null && why.code() != ErrorCode.UNKNOWN_TOPIC) {
                // The next commit also repeats offsets that have not changed.
                failedSinceLast.set(true);
                LOG.warn(
                        "The offsets of {} partitions were not committed to group '{}': {} Records"
                                + " consumed from them since the last commit will be consumed again.",
                        done.size(),
                        group,
                        why.getMessage());
            }
        });
    }
}
