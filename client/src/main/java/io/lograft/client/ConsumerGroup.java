package io.lograft.client;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.GroupMember;
import io.lograft.client.core.GroupSubscription;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a consumer has to do with the group that its options name, if they do: it is a member that gets partitions, or
 * chooses them itself and keeps its offsets there. Owned by the application's thread.
 */
final class ConsumerGroup {
    private static final long LEAVE_MS = 5_000;

    private final ConsumerConfig config;
    private final AssignedPartitions partitions;
    private final Groups groups;
    private final EventLoop loop;
    private final Function<Runnable, GroupMember> newMember;
    private final AutoCommit autoCommit;
    private volatile AssignedByHand byHand;
    private GroupSubscription subscription;
    private volatile Membership membership;

    /**
     * @param newMember makes a member of the group, given whom it tells of news
     */
    ConsumerGroup(
            ConsumerConfig config,
            AssignedPartitions partitions,
            Groups groups,
            EventLoop loop,
            Function<Runnable, GroupMember> newMember) {
        this.config = config;
        this.partitions = partitions;
        this.groups = groups;
        this.loop = loop;
        this.newMember = newMember;
        this.autoCommit = new AutoCommit(config, partitions, loop);
    }

    /** Whether there is something to commit or to leave. From any thread. */
    boolean isUsed() {
        return committer() != null;
    }

    void assign(Collection<TopicPartition> chosen) {
        if (membership != null) {
            throw new IllegalStateException("the consumer is subscribed to " + describe(subscription)
                    + ", and its group assigns its partitions; unsubscribe before you assign");
        }
        if (!config.hasGroup()) {
            partitions.assign(chosen);
            return;
        }
        if (byHand == null) {
            byHand = new AssignedByHand(config, groups, partitions, autoCommit);
            partitions.controlledBy(byHand);
        }
        byHand.assign(chosen);
    }

    void subscribe(GroupSubscription wanted, RebalanceListener listener) {
        name();
        if (membership == null) {
            if (!partitions.all().isEmpty()) {
                throw new IllegalStateException("partitions were assigned by hand: " + partitions.all()
                        + "; unsubscribe before you subscribe to " + describe(wanted));
            }
            byHand = null;
            membership = new Membership(config, partitions, autoCommit, loop, newMember);
            partitions.controlledBy(membership);
        }
        subscription = wanted;
        membership.subscribe(wanted, listener);
    }

    Set<String> subscription() {
        if (subscription == null) {
            return Set.of();
        }
        return subscription.pattern().isEmpty() ? Set.copyOf(subscription.topics()) : topicsOf(partitions.all());
    }

    ConsumerGroupMetadata metadata() {
        String group = name();
        if (config.autoCommit()) {
            // Otherwise closing the consumer after this error would commit records that were never processed.
            autoCommit.disable();
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    "the consumer of group '" + group
                            + "' commits automatically, which would skip the input of aborted transactions; set enable.auto.commit=false");
        }
        return new ConsumerGroupMetadata(group, membership == null ? "" : membership.memberId());
    }

    int groupEpoch() {
        return membership == null ? -1 : membership.groupEpoch();
    }

    /** All that was returned, or only some of it. */
    CompletableFuture<Void> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        name();
        OffsetCommitter committer = committer();
        if (offsets.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        if (committer == null) {
            throw new IllegalStateException(
                    "the consumer has no subscription or assignment, so there is nothing to commit");
        }
        partitions.committed(offsets);
        return committer.commit(offsets);
    }

    Map<TopicPartition, OffsetAndMetadata> committed(Collection<TopicPartition> asked) {
        return asked.isEmpty()
                ? Map.of()
                : PartitionOffsets.await(
                        groups.stableOffsets(name(), asked, config.apiTimeoutMs()), config.apiTimeoutMs());
    }

    /**
     * Reads nothing any more. Commits what is done, as far as that is automatic, gives up all partitions and leaves; waits
     * for that for a few seconds at most. An exception may have ended the processing of the last poll, so neither this nor a
     * listener's commit includes it.
     */
    void leave() {
        partitions.forgetLastPoll();
        OffsetCommitter committer = committer();
        subscription = null;
        try {
            if (committer != null) {
                autoCommit.onClose(committer);
                await(committer.end());
            }
        } finally {
            abort();
            membership = null;
            byHand = null;
            partitions.controlledBy(ReadingControl.NONE);
            partitions.assign(Set.of());
        }
    }

    /** Leaves at once, without any commit. From any thread. */
    void abort() {
        Membership left = membership;
        if (left != null) {
            loop.run(left::abort);
        }
    }

    private OffsetCommitter committer() {
        return membership == null ? byHand : membership;
    }

    private String name() {
        if (!config.hasGroup()) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    "the consumer has no group; create it with the option " + ConsumerConfig.GROUP_ID);
        }
        return config.get(ConsumerConfig.GROUP_ID);
    }

    private static void await(CompletableFuture<Void> left) {
        try {
            left.get(LEAVE_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException unreachable) {
            // The group will notice: by the end of the connection, or of the session.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Set<String> topicsOf(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toUnmodifiableSet());
    }

    private static String describe(GroupSubscription subscription) {
        return subscription.pattern().isEmpty()
                ? subscription.topics().toString()
                : "topics like " + subscription.pattern();
    }
}
