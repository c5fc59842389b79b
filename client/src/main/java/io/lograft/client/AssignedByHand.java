package io.lograft.client;

import io.lograft.base.TopicPartition;
import io.lograft.client.core.Failures;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The group's offsets for a consumer that chooses its partitions itself: it begins where the group is, and commits from
 * outside of the membership, which a group with members refuses. Owned by the application's thread.
 */
final class AssignedByHand implements OffsetCommitter {
    private final String group;
    private final long timeoutMs;
    private final Groups groups;
    private final AssignedPartitions partitions;
    private final AutoCommit autoCommit;
    private final Set<TopicPartition> asked = new HashSet<>();
    private CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> starts;
    private CompletableFuture<Void> lastCommit = CompletableFuture.completedFuture(null);

    AssignedByHand(ConsumerConfig config, Groups groups, AssignedPartitions partitions, AutoCommit autoCommit) {
        this.group = config.get(ConsumerConfig.GROUP_ID);
        this.timeoutMs = config.apiTimeoutMs();
        this.groups = groups;
        this.partitions = partitions;
        this.autoCommit = autoCommit;
    }

    /** These are read from now on. */
    void assign(Collection<TopicPartition> now) {
        asked.retainAll(Set.copyOf(now));
        partitions.assign(now);
    }

    @Override
    public void onPoll() {
        autoCommit.onPoll(this);
    }

    /** Asks the group, once for each partition. */
    @Override
    public boolean knowsStarts() {
        if (starts != null && starts.isDone()) {
            take();
        }
        if (starts == null) {
            List<TopicPartition> unsought = partitions.unsought().stream()
                    .filter(partition -> !asked.contains(partition))
                    .toList();
            if (!unsought.isEmpty()) {
                asked.addAll(unsought);
                starts = groups.stableOffsets(group, unsought, timeoutMs);
                starts.whenComplete((found, failed) -> partitions.nudge());
            }
        }
        return starts == null;
    }

    private void take() {
        CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> answer = starts;
        starts = null;
        try {
            answer.join().forEach((partition, committed) -> {
                if (partitions.unsought().contains(partition)) {
                    partitions.seek(partition, committed);
                }
            });
        } catch (RuntimeException failed) {
            asked.clear();
            throw Failures.of(failed);
        }
    }

    /** One request after the other, so that none overtakes a later one. */
    @Override
    public CompletableFuture<Void> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        lastCommit = lastCommit
                .exceptionally(failed -> null)
                .thenCompose(before -> groups.commitOffsets(group, offsets, timeoutMs));
        return lastCommit;
    }

    @Override
    public CompletableFuture<Void> end() {
        return lastCommit.exceptionally(failed -> null);
    }

    @Override
    public void abort() {}
}
