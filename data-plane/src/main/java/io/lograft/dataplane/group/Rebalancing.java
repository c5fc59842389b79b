package io.lograft.dataplane.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.group.image.Members;
import io.lograft.dataplane.group.op.Outcome;
import io.lograft.dataplane.group.op.Rebalance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * When a group's targets are made anew: at the end of the loop's turn, so that what happens at once costs one rebalance, and in
 * a large group after a pause. Owned by the partition's loop.
 */
final class Rebalancing {
    private static final Logger LOG = LogManager.getLogger(Rebalancing.class);
    private static final long RETRY_MS = 1_000;

    /** Members and partitions for each ms of pause: sharing them out takes a small part of that. */
    private static final int SIZE_PER_PAUSE_MS = 50;

    private static final long PAUSE_MAX_MS = 500;

    private final LiveGroup group;
    private final GroupShard owner;
    private final EventLoop loop;
    private boolean due;
    private long pausedUntilMs;
    private long balancedBytes;
    private boolean throttled;
    private Map<TopicId, Integer> firstPartitionCounts = Map.of();
    private Set<GroupSubscription> balancedSubscriptions = Set.of();
    private Set<TopicId> createdTopics = Set.of();

    Rebalancing(LiveGroup group, GroupShard owner) {
        this.group = group;
        this.owner = owner;
        this.loop = owner.loop();
        this.pausedUntilMs = loop.clock().monotonicMs();
        this.balancedBytes = membershipBytes();
    }

    /** The partition count of each subscribed topic when this coordinator first assigned it. */
    Map<TopicId, Integer> firstPartitionCounts() {
        return firstPartitionCounts;
    }

    /** Whether the topic appeared while members were subscribed to its name, so that none of its records precedes them. */
    boolean wasCreatedMeanwhile(TopicId topic) {
        return createdTopics.contains(topic);
    }

    private void noteCreatedTopics(Map<GroupSubscription, List<TopicCatalog.Entry>> topics) {
        createdTopics = topics.entrySet().stream()
                .flatMap(subscribed -> subscribed.getValue().stream()
                        .map(TopicCatalog.Entry::id)
                        .filter(id -> createdTopics.contains(id)
                                || (balancedSubscriptions.contains(subscribed.getKey())
                                        && !firstPartitionCounts.containsKey(id))))
                .collect(Collectors.toUnmodifiableSet());
        balancedSubscriptions = Set.copyOf(topics.keySet());
    }

    private long membershipBytes() {
        return owner.shard().speculative().group(group.name()).membershipBytes();
    }

    void soon() {
        if (due) {
            return;
        }
        due = true;
        long nowMs = loop.clock().monotonicMs();
        if (pausedUntilMs > nowMs) {
            loop.schedule(pausedUntilMs - nowMs, this::rebalance);
        } else {
            loop.execute(this::rebalance);
        }
    }

    private void rebalance() {
        due = false;
        Members members = owner.shard().speculative().group(group.name()).members();
        if (!owner.has(group) || members.isEmpty()) {
            return;
        }
        Map<GroupSubscription, List<TopicCatalog.Entry>> topics =
                owner.subscribedTopics().resolve(group, members.subscriptions());
        owner.recount();
        if (topics != null) {
            pause(Math.min(PAUSE_MAX_MS, size(members, topics) / SIZE_PER_PAUSE_MS));
            Rebalance rebalance = new Rebalance(group.name(), topics);
            if (group.submit(
                    owner.budget().rebalance(rebalance, balancedBytes - membershipBytes()),
                    this::onDecided,
                    this::onRefused)) {
                balancedBytes = membershipBytes();
                noteCreatedTopics(topics);
                firstPartitionCounts = topics.values().stream()
                        .flatMap(List::stream)
                        .collect(Collectors.toUnmodifiableMap(
                                TopicCatalog.Entry::id,
                                topic -> firstPartitionCounts.getOrDefault(topic.id(), topic.partitions()),
                                Math::min));
            }
        }
    }

    private void onDecided(Outcome outcome) {
        if (outcome.done()) {
            throttled = false;
            group.rebalanced(outcome);
            return;
        }
        if (!throttled) {
            LOG.warn("group '{}' keeps its old assignments for now: {}", group.name(), outcome.message());
        }
        throttled = true;
        pause(RETRY_MS);
        soon();
    }

    private static int size(Members members, Map<GroupSubscription, List<TopicCatalog.Entry>> topics) {
        return members.size()
                + topics.values().stream()
                        .flatMap(List::stream)
                        .distinct()
                        .mapToInt(TopicCatalog.Entry::partitions)
                        .sum();
    }

    private void pause(long ms) {
        pausedUntilMs = loop.clock().monotonicMs() + ms;
    }

    private void onRefused(ErrorCode error, String message, LeaderHint coordinator) {
        if (error == ErrorCode.REQUEST_TOO_LARGE) {
            LOG.warn(
                    "group '{}' keeps its old assignments, since it has too many members or partitions: {}",
                    group.name(),
                    message);
        }
        pause(RETRY_MS);
        soon();
    }
}
