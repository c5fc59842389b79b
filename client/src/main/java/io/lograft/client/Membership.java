package io.lograft.client;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.GroupAssignment;
import io.lograft.client.core.GroupMember;
import io.lograft.client.core.GroupNews;
import io.lograft.client.core.GroupSubscription;
import io.lograft.proto.v1.GroupOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A consumer's place in its group, as the application's thread sees it: takes and gives up partitions within polls, and
 * commits what it has. Owned by that thread; the membership itself lives on the client's loop, whatever the application does.
 */
final class Membership implements OffsetCommitter {
    private static final Logger LOG = LogManager.getLogger(Membership.class);

    private final String group;
    private final AssignedPartitions partitions;
    private final AutoCommit autoCommit;
    private final EventLoop loop;
    private final GroupMember member;
    private final PollLimit limit;
    private final Map<TopicPartition, TopicIdPartition> assigned = new TreeMap<>();
    private RebalanceListener listener = RebalanceListener.NONE;
    private GroupAssignment acted;

    /**
     * @param newMember makes the member, given whom it tells of news
     */
    Membership(
            ConsumerConfig config,
            AssignedPartitions partitions,
            AutoCommit autoCommit,
            EventLoop loop,
            Function<Runnable, GroupMember> newMember) {
        this.group = config.get(ConsumerConfig.GROUP_ID);
        this.partitions = partitions;
        this.autoCommit = autoCommit;
        this.loop = loop;
        this.member = newMember.apply(partitions::nudge);
        this.limit = new PollLimit(config.maxPollIntervalMs(), loop, () -> member.abandon(stoppedPolling(config)));
    }

    private LograftException stoppedPolling(ConsumerConfig config) {
        return new LograftException(
                ErrorCode.UNKNOWN_MEMBER,
                "the application did not poll for " + ConsumerConfig.MAX_POLL_INTERVAL_MS + "="
                        + config.maxPollIntervalMs()
                        + ", so the consumer left the group; poll more often, with fewer records ("
                        + ConsumerConfig.MAX_POLL_RECORDS + "), or raise the limit.");
    }

    void subscribe(GroupSubscription wanted, RebalanceListener newListener) {
        listener = newListener;
        loop.run(() -> {
            limit.watch();
            member.subscribe(wanted);
        });
    }

    String memberId() {
        return member.inbox().memberId();
    }

    /** The generation of the group that the assignment belongs to; -1 before the first. */
    int groupEpoch() {
        return acted == null ? -1 : acted.groupEpoch();
    }

    @Override
    public void beginPoll() {
        limit.beginPoll();
    }

    @Override
    public void endPoll() {
        limit.endPoll();
    }

    @Override
    public boolean mayRead() {
        return !member.inbox().isInDoubt();
    }

    @Override
    public void onPoll() {
        GroupNews news = member.inbox().take();
        if (news != null) {
            act(news);
        }
        autoCommit.onPoll(this);
    }

    @Override
    public CompletableFuture<Void> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        List<GroupOffset> messages = new ArrayList<>(offsets.size());
        for (Map.Entry<TopicPartition, OffsetAndMetadata> offset : offsets.entrySet()) {
            TopicIdPartition id = assigned.get(offset.getKey());
            if (id == null) {
                return CompletableFuture.failedFuture(notAssigned(offset.getKey()));
            }
            messages.add(offset.getValue().toMessage(id));
        }
        long serial = acted == null ? 0 : acted.serial();
        return onLoop(() -> member.commit(serial, messages));
    }

    /** Gives everything up, and leaves the group. */
    @Override
    public CompletableFuture<Void> end() {
        List<TopicPartition> all = List.copyOf(assigned.keySet());
        RuntimeException failed = all.isEmpty() ? null : tell(listener::onPartitionsRevoked, all);
        drop(all);
        CompletableFuture<Void> left = onLoop(() -> {
            limit.stop();
            return member.leave();
        });
        if (failed != null) {
            throw failed;
        }
        return left;
    }

    @Override
    public void abort() {
        limit.stop();
        member.close();
    }

    private void act(GroupNews news) {
        RuntimeException failed = null;
        if (news.lost() != null) {
            failed = lose(news.lost());
        }
        if (news.lost() != null || news.failure() != null) {
            loop.run(() -> {
                limit.watch();
                member.join();
            });
        }
        if (news.assignment() != null) {
            failed = first(failed, act(news.assignment()));
        }
        if (first(failed, news.failure()) != null) {
            throw first(failed, news.failure());
        }
    }

    private RuntimeException lose(LograftException why) {
        List<TopicPartition> lost = List.copyOf(assigned.keySet());
        LOG.warn(
                "Group '{}' removed this consumer, which had {} partitions: {} It is rejoining; other"
                        + " members will consume uncommitted records again.",
                group,
                lost.size(),
                why.getMessage());
        RuntimeException failed = lost.isEmpty() ? null : tell(listener::onPartitionsLost, lost);
        drop(lost);
        return failed;
    }

    private RuntimeException act(GroupAssignment next) {
        List<TopicPartition> revoked = new ArrayList<>();
        assigned.forEach((partition, id) -> {
            if (!next.partitions().containsKey(id)) {
                revoked.add(partition);
            }
        });
        RuntimeException failed = revoked.isEmpty() ? null : revoke(revoked);
        acted = next;
        loop.run(() -> member.settle(next));
        Map<TopicPartition, TopicIdPartition> added = new LinkedHashMap<>();
        next.partitions().forEach((id, partition) -> {
            if (!assigned.containsKey(partition)) {
                added.put(partition, id);
            }
        });
        return added.isEmpty() ? failed : first(failed, take(added, next));
    }

    private RuntimeException revoke(List<TopicPartition> revoked) {
        autoCommit.onRevoked(this, revoked);
        RuntimeException failed = tell(listener::onPartitionsRevoked, revoked);
        drop(revoked);
        return failed;
    }

    private RuntimeException take(Map<TopicPartition, TopicIdPartition> added, GroupAssignment from) {
        assigned.putAll(added);
        partitions.add(added, from.groupEpoch());
        added.forEach((partition, id) -> {
            GroupOffset committed = from.offsets().get(id);
            if (committed != null) {
                partitions.seek(partition, OffsetAndMetadata.of(committed));
            }
        });
        return tell(listener::onPartitionsAssigned, added.keySet());
    }

    private void drop(List<TopicPartition> gone) {
        gone.forEach(assigned::remove);
        partitions.remove(gone);
    }

    /** Returns what the listener threw: the change is made all the same. */
    private static RuntimeException tell(
            Consumer<Collection<TopicPartition>> listener, Collection<TopicPartition> what) {
        try {
            listener.accept(List.copyOf(what));
            return null;
        } catch (RuntimeException failed) {
            return failed;
        }
    }

    private static RuntimeException first(RuntimeException one, RuntimeException other) {
        return one == null ? other : one;
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> action) {
        CompletableFuture<T> result = new CompletableFuture<>();
        loop.run(() -> action.get().whenComplete((value, failed) -> {
            if (failed == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failed);
            }
        }));
        return result;
    }

    private LograftException notAssigned(TopicPartition partition) {
        return new LograftException(
                ErrorCode.NOT_ASSIGNED,
                "nothing was committed: " + partition + " is not assigned to this member of group '" + group
                        + "', which has " + assigned.keySet()
                        + "; commit a partition's offsets before it is revoked");
    }
}
