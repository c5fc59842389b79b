package io.lograft.dataplane.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.SteadyClock;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.Shard;
import io.lograft.dataplane.coordinator.ShardHost;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.kafka.GroupDraft;
import io.lograft.dataplane.group.op.ExpireFences;
import io.lograft.dataplane.group.op.ExpireGroups;
import io.lograft.dataplane.group.op.ExpireOffsets;
import io.lograft.dataplane.group.op.ForgetPages;
import io.lograft.dataplane.group.op.ForgetTopic;
import io.lograft.dataplane.group.op.GroupKinds;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The groups of one partition of the internal topic, while this node leads it. Every member of a group has a session, also one
 * that has not come back since the coordinator changed. Owned by the partition's loop.
 */
final class GroupShard implements ShardHost.Tenant {
    private static final Logger LOG = LogManager.getLogger(GroupShard.class);
    private static final long WARN_EVERY_MS = 60_000;
    private static final long EXPIRE_EVERY_MS = 600_000;

    /** Of the limits on groups. Well below the share at which new groups are refused. */
    private static final double KEPT_SHARE = 0.75;
    /** Far longer than offsets can be on their way after their transaction has ended. */
    private static final long FENCE_MS = 3_600_000;

    private static final long RETRY_MS = 1_000;

    private final Shard<GroupsImage> shard;
    private final EventLoop loop;
    private final SteadyClock ages;
    private final Supplier<GroupLimits> limits;
    private final GroupCounters counters;
    private final Consumer<GroupShard> onOver;
    private final Deadlines deadlines;
    private final SubscribedTopics subscribedTopics;
    private final GroupRequests requests;

    private final Map<String, LiveGroup> live = new HashMap<>();
    private final Set<String> doubtful = new LinkedHashSet<>();

    /** Groups with a change that timed out, and that may still be committed without a reply. */
    private final Set<String> unconfirmed = new LinkedHashSet<>();

    private long pendingBytes;
    private long nextWarningMs = Long.MIN_VALUE;
    private long newestNumber;
    private boolean ended;

    /**
     * Does nothing before {@link #begin}.
     *
     * @param counters of all groups that this node coordinates
     * @param onOver told when the leadership is over
     */
    GroupShard(
            Shard<GroupsImage> shard,
            EventLoop loop,
            Supplier<GroupLimits> limits,
            GroupCounters counters,
            Consumer<GroupShard> onOver) {
        this.shard = shard;
        this.loop = loop;
        this.ages = new SteadyClock(loop.clock());
        this.limits = limits;
        this.counters = counters;
        this.onOver = onOver;
        deadlines = new Deadlines(loop, this::onSessionsEnd);
        subscribedTopics = new SubscribedTopics(loop);

        requests = new GroupRequests(this);
    }

    /**
     * Gives every member its session timeout to come back.
     *
     * @param topics null if there is no metadata yet
     */
    void begin(TopicCatalog topics) {
        onCommitted();
        shard.committed().groups().forEach((name, group) -> {
            if (!group.members().isEmpty()) {
                group(name).startOver();
                group(name).rebalanceSoon();
            }
        });
        if (topics != null) {
            onTopics(topics, Set.of());
        }
        loop.schedule(EXPIRE_EVERY_MS, this::expireGroups);
    }

    // -- for its groups

    GroupCounters counters() {
        return counters;
    }

    Shard<GroupsImage> shard() {
        return shard;
    }

    EventLoop loop() {
        return loop;
    }

    GroupLimits limits() {
        return limits.get();
    }

    Deadlines deadlines() {
        return deadlines;
    }

    SubscribedTopics subscribedTopics() {
        return subscribedTopics;
    }

    StateBudget budget() {
        return new StateBudget(counters.stateBytes(), limits().stateBytes());
    }

    GroupRequests requests() {
        return requests;
    }

    GroupDraft draft(GroupsImage image, String group, long nowMs) {
        return new GroupDraft(image, group, subscribedTopics.catalog(), limits(), nowMs);
    }

    void chargePending(long bytes) {
        pendingBytes += bytes;
        recount();
    }

    /** Most of Kafka's group responses have no room for a reason. */
    void warnThrottled(String reason) {
        if (loop.clock().monotonicMs() >= nextWarningMs) {
            nextWarningMs = loop.clock().monotonicMs() + WARN_EVERY_MS;
            LOG.warn("Refusing group requests of Kafka clients: {}", reason);
        }
    }

    long nextNumber() {
        return ++newestNumber;
    }

    /** Whether the group still acts here. */
    boolean has(LiveGroup group) {
        return !ended && live.get(group.name()) == group;
    }

    void dropIfEmpty(LiveGroup group) {
        if (group.isEmpty()) {
            live.remove(group.name(), group);
            subscribedTopics.forget(group);
        }
    }

    /** Lets a group go by the image alone, once whoever is being told of a failure has been. */
    void startOver(String group) {
        if (shard.committed().group(group) != shard.speculative().group(group)) {
            unconfirmed.add(group);
        }
        reconsider(group);
    }

    private void reconsider(String group) {
        recount();
        if (doubtful.isEmpty()) {
            loop.execute(() -> {
                List<String> names = List.copyOf(doubtful);
                doubtful.clear();
                names.stream().filter(name -> !ended).forEach(name -> {
                    LiveGroup again = group(name);
                    again.startOver();
                    dropIfEmpty(again);
                });
            });
        }
        doubtful.add(group);
    }

    private LiveGroup group(String name) {
        return live.computeIfAbsent(name, any -> new LiveGroup(name, this));
    }

    // -- what happens

    void join(MemberConnection connection) {
        String name = connection.start().group();
        boolean asQueue = connection.start().assignor().equals(GroupType.QUEUE_ASSIGNOR);
        String conflict = conflict(name, asQueue);
        if (conflict != null) {
            connection.end(ErrorCode.INVALID_REQUEST, conflict, LeaderHint.UNKNOWN);
        } else if (asQueue && !subscribedTopics.catalog().hasQueues()) {
            connection.end(ErrorCode.UNSUPPORTED_VERSION, GroupKinds.NEEDS_LEVEL, LeaderHint.UNKNOWN);
        } else {
            group(name).join(connection);
        }
    }

    /** As {@link GroupKinds#conflict}. */
    String conflict(String name, boolean asQueue) {
        return GroupKinds.conflict(name, shard.speculative().group(name), asQueue);
    }

    <T> void serve(MemberRequest<T> request, GroupReply<MemberResult<T>> reply) {
        MemberResult<T> checked = KafkaChecks.check(request, limits().kafka());
        String conflict = conflict(request.group(), request instanceof MemberRequest.ShareHeartbeat);
        if (checked.failed()) {
            reply.onReply(checked);
        } else if (conflict != null) {
            reply.onReply(MemberResult.refused(
                    request instanceof MemberRequest.Join
                            ? MemberError.INCONSISTENT_GROUP_PROTOCOL
                            : MemberError.GROUP_ID_NOT_FOUND,
                    conflict));
        } else if (subscribedTopics.catalog() == null) {
            reply.onError(ErrorCode.NOT_READY, "the node has no metadata yet; retry", LeaderHint.UNKNOWN);
        } else {
            LiveGroup group = group(request.group());
            request.dispatch(group.kafka(), reply);
            dropIfEmpty(group);
        }
    }

    void withTransactions(String name, Consumer<TransactionalOffsets> action) {
        LiveGroup group = group(name);
        action.accept(new TransactionalOffsets(group, this));
        dropIfEmpty(group);
    }

    /** Updates the node's total, which includes changes in flight. */
    void recount() {
        if (!ended) {
            counters.setStateBytes(
                    shard.partition(), shard.speculative().bytes() + subscribedTopics.bytes() + pendingBytes);
        }
    }

    private void onSessionsEnd(List<MemberSession> over) {
        over.stream()
                .collect(Collectors.groupingBy(MemberSession::group, LinkedHashMap::new, Collectors.toList()))
                .forEach(LiveGroup::expired);
    }

    void onTopics(TopicCatalog newer, Set<String> changed) {
        if (!ended && subscribedTopics.update(newer, changed)) {
            live.values().stream().filter(group -> group.isConcernedBy(changed)).forEach(LiveGroup::rebalanceSoon);
            onNewTopics();
        }
    }

    /** Offsets go with their topic. */
    private void onNewTopics() {
        TopicCatalog topics = subscribedTopics.catalog();
        if (topics != null) {
            shard.speculative().topics().stream()
                    .filter(topic -> topics.topic(topic) == null)
                    .toList()
                    .forEach(this::forget);
        }
    }

    private void forget(TopicId topic) {
        repeat(new ForgetTopic(topic));
        if (shard.speculative().groups().values().stream()
                .anyMatch(group -> !group.pages().partitions().isEmpty())) {
            forgetPages();
        }
    }

    /** After an operation that may have ended claims, so that other queues need not wait for the periodic expiry to get the memory. */
    void forgetPages() {
        repeat(new ForgetPages());
    }

    private void expireGroups() {
        if (!ended) {
            // A clock that jumped ahead makes groups look idle for longer than they are.
            long aheadMs = Math.max(0, loop.clock().wallMs() - ages.wallMs());
            long retentionMs = limits().offsetsRetentionMs() + aheadMs;
            boolean keepsOffsets = limits().keepsOffsets() && hasRoomForOldOffsets();
            repeat(new ExpireGroups(retentionMs, keepsOffsets));
            forgetPages();
            if (!keepsOffsets) {
                repeat((image, nowMs) ->
                        new ExpireOffsets(retentionMs, subscribedTopics.catalog()).decide(image, nowMs));
            }
            repeat(new ExpireFences(ages.wallMs() - FENCE_MS));
            loop.schedule(EXPIRE_EVERY_MS, this::expireGroups);
        }
    }

    /** A group that lost its offsets would start over, by default at the end, so they go only to make room for other groups. */
    private boolean hasRoomForOldOffsets() {
        int groups = shard.committed().groups().size();
        boolean room =
                counters.stateBytes() < KEPT_SHARE * limits().stateBytes() && groups < KEPT_SHARE * limits().groups();
        if (!room && groups > 0) {
            LOG.warn(
                    "Groups take {} of group.state.bytes.max={}, and partition {} of the offsets topic has {} of at most {}."
                            + " Offsets that were unused for {} ms are deleted; raise the limit, or delete unused groups.",
                    counters.stateBytes(),
                    limits().stateBytes(),
                    shard.partition(),
                    groups,
                    limits().groups(),
                    limits().offsetsRetentionMs());
        }
        return room;
    }

    /** Submits an operation again and again until it says that there is no more to do. */
    private void repeat(Operation<GroupsImage, Boolean> operation) {
        if (ended) {
            return;
        }
        shard.submit(operation, new GroupReply<>() {
            @Override
            public void onReply(Boolean last) {
                if (!last) {
                    loop.execute(() -> repeat(operation));
                }
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                loop.schedule(RETRY_MS, () -> repeat(operation));
            }
        });
    }

    @Override
    public void onCommitted() {
        unconfirmed.forEach(this::reconsider);
        unconfirmed.clear();
        recount();
    }

    @Override
    public void onEnd(ErrorCode error, String message, LeaderHint leader) {
        ended = true;
        onOver.accept(this);

        deadlines.close();
        ErrorCode told = error == ErrorCode.SHUTTING_DOWN ? error : ErrorCode.NOT_COORDINATOR;
        live.values().forEach(group -> group.end(told, message, leader));
        live.clear();
    }
}
