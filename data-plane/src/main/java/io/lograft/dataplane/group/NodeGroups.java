package io.lograft.dataplane.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupMemberListener;
import io.lograft.dataplane.api.group.GroupMembership;
import io.lograft.dataplane.api.group.GroupNames;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.KafkaTimeouts;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.OffsetCopy;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TopicAccess;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.coordinator.Shard;
import io.lograft.dataplane.coordinator.ShardHost;
import io.lograft.dataplane.coordinator.StateMachine;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.proto.internal.v1.ShareState;
import io.lograft.proto.internal.v1.TransactionResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The groups that a node coordinates: finds a group's partition and its loop, and names the coordinator where that is another
 * node. Thread-safe; what acts is the {@link GroupShard} of each partition that the node leads.
 */
public final class NodeGroups implements GroupCoordinator, ShardHost<GroupsImage> {
    private static final TopicId NO_TOPIC = new TopicId(0, 0);

    private final int brokerId;
    private final Supplier<GroupLimits> limits;
    private final Function<TopicIdPartition, EventLoop> loopOf;
    private final Function<TopicIdPartition, LeaderHint> leaderOf;
    private final StateMachine<GroupsImage> stateMachine = new GroupStateMachine();
    private final Map<Integer, GroupShard> shards = new ConcurrentHashMap<>();
    private final GroupCounters counters = new GroupCounters();
    private volatile TopicCatalog topics;
    private volatile TopicAccess access = TopicAccess.ALL;

    /**
     * Coordinates nothing yet.
     *
     * @param brokerId this node
     * @param loopOf the loop of a partition, whether it has a replica here or not
     * @param leaderOf who leads a partition, as far as this node knows
     */
    public NodeGroups(
            int brokerId,
            Supplier<GroupLimits> limits,
            Function<TopicIdPartition, EventLoop> loopOf,
            Function<TopicIdPartition, LeaderHint> leaderOf) {
        this.brokerId = brokerId;
        this.limits = limits;
        this.loopOf = loopOf;
        this.leaderOf = leaderOf;
    }

    // -- partitions

    @Override
    public StateMachine<GroupsImage> stateMachine() {
        return stateMachine;
    }

    @Override
    public Tenant lead(Shard<GroupsImage> shard, EventLoop loop) {
        GroupShard led = new GroupShard(shard, loop, limits, counters, over -> shards.remove(shard.partition(), over));
        shards.put(shard.partition(), led);
        led.subscribedTopics().restrict(access);
        // Topics are read after that line: whatever is newer comes by apply.
        led.begin(topics);
        return led;
    }

    @Override
    public void onReplicaImage(int partition, GroupsImage image) {
        counters.setStateBytes(partition, image.bytes());
    }

    @Override
    public void apply(TopicCatalog newer) {
        TopicCatalog older = topics;
        topics = newer;
        Set<String> changed = older == null ? new HashSet<>(newer.names()) : changed(older, newer);
        shards.values().forEach(shard -> shard.loop().execute(() -> shard.onTopics(newer, changed)));
    }

    @Override
    public void restrictPatterns(TopicAccess newer) {
        access = newer;
        shards.values()
                .forEach(shard ->
                        shard.loop().execute(() -> shard.subscribedTopics().restrict(newer)));
    }

    private static Set<String> changed(TopicCatalog older, TopicCatalog newer) {
        Set<String> changed = new HashSet<>();
        for (String name : newer.names()) {
            if (!newer.topic(name).equals(older.topic(name))) {
                changed.add(name);
            }
        }
        for (String name : older.names()) {
            if (newer.topic(name) == null) {
                changed.add(name);
            }
        }
        return changed;
    }

    /** Takes why this node does not coordinate a group. */
    @FunctionalInterface
    private interface Elsewhere {
        void accept(ErrorCode error, String message, LeaderHint coordinator);
    }

    /** Acts on the loop of the group's partition. */
    private void on(TopicIdPartition partition, String group, Consumer<GroupShard> action, Elsewhere elsewhere) {
        loopOf.apply(partition).execute(() -> {
            GroupShard shard = partition.topicId().equals(NO_TOPIC) ? null : shards.get(partition.partition());
            if (shard != null) {
                action.accept(shard);
                return;
            }
            LeaderHint leader = leaderOf.apply(partition);
            if (leader.leader() == brokerId) {
                elsewhere.accept(
                        ErrorCode.NOT_READY,
                        "this node is taking over the coordination of group '" + group + "'; retry",
                        leader);
            } else {
                elsewhere.accept(
                        ErrorCode.NOT_COORDINATOR,
                        "this node does not coordinate group '" + group + "'; "
                                + (leader.leader() < 0
                                        ? "look up the coordinator again"
                                        : "ask node " + leader.leader()),
                        leader);
            }
        });
    }

    private TopicIdPartition partitionOf(String group) {
        TopicCatalog known = topics;
        TopicCatalog.Entry topic = known == null ? null : known.topic(TOPIC);
        return topic == null
                ? new TopicIdPartition(NO_TOPIC, 0)
                : new TopicIdPartition(topic.id(), GroupCoordinator.partitionOf(group, topic.partitions()));
    }

    /** Kafka clients can create groups with any name, and those can be administered like all others. */
    private <T> void ask(String group, GroupReply<T> reply, Consumer<GroupShard> action) {
        String problem = GroupNames.refusal(group);
        on(
                partitionOf(group),
                group,
                shard -> {
                    if (problem == null
                            || shard.shard().committed().group(group).exists()) {
                        action.accept(shard);
                    } else {
                        reply.onError(ErrorCode.INVALID_GROUP, problem, LeaderHint.UNKNOWN);
                    }
                },
                reply::onError);
    }

    // -- members

    @Override
    public <T> void serve(MemberRequest<T> request, GroupReply<MemberResult<T>> reply) {
        on(partitionOf(request.group()), request.group(), shard -> shard.serve(request, reply), reply::onError);
    }

    @Override
    public GroupMembership join(MemberStart start, GroupMemberListener listener) {
        TopicIdPartition partition = partitionOf(start.group());
        EventLoop loop = loopOf.apply(partition);
        String badGroup = GroupNames.refusal(start.group());
        String problem = badGroup != null ? badGroup : MemberChecks.member(start);
        if (problem != null) {
            MemberConnection refused = new MemberConnection(loop, start, listener);
            ErrorCode error = badGroup != null ? ErrorCode.INVALID_GROUP : ErrorCode.INVALID_REQUEST;
            loop.execute(() -> refused.end(error, problem, LeaderHint.UNKNOWN));
            return refused;
        }
        MemberConnection connection = new MemberConnection(loop, MemberChecks.complete(start), listener);
        on(partition, start.group(), shard -> shard.join(connection), connection::end);
        return connection;
    }

    // -- questions and changes from outside

    @Override
    public long rebalances() {
        return counters.rebalances();
    }

    @Override
    public long stateBytes() {
        return counters.stateBytes();
    }

    @Override
    public void list(GroupReply<List<GroupSummary>> reply) {
        List<GroupShard> led = List.copyOf(shards.values());
        EventLoop loop = loopOf.apply(partitionOf(""));
        if (isTakingOver(led.size())) {
            loop.execute(() -> reply.onError(
                    ErrorCode.NOT_READY,
                    "this node is taking over the coordination of groups; retry",
                    LeaderHint.UNKNOWN));
            return;
        }
        if (led.isEmpty()) {
            loop.execute(() -> reply.onReply(List.of()));
            return;
        }
        List<GroupSummary> all = Collections.synchronizedList(new ArrayList<>());
        AtomicInteger left = new AtomicInteger(led.size());
        led.forEach(shard -> shard.loop().execute(() -> {
            all.addAll(shard.requests().list());
            if (left.decrementAndGet() == 0) {
                reply.onReply(all.stream()
                        .sorted(Comparator.comparing(GroupSummary::group))
                        .toList());
            }
        }));
    }

    /** Whether the metadata gives this node more partitions to lead than it is ready for. */
    private boolean isTakingOver(int ready) {
        TopicCatalog known = topics;
        TopicCatalog.Entry topic = known == null ? null : known.topic(TOPIC);
        if (topic == null) {
            return false;
        }
        long led = IntStream.range(0, topic.partitions())
                .filter(index ->
                        leaderOf.apply(new TopicIdPartition(topic.id(), index)).leader() == brokerId)
                .count();
        return led > ready;
    }

    @Override
    public void describe(String group, GroupReply<GroupDescription> reply) {
        ask(group, reply, shard -> shard.requests().describe(group, true, reply));
    }

    @Override
    public void describeMembers(String group, GroupReply<GroupDescription> reply) {
        ask(group, reply, shard -> shard.requests().describe(group, false, reply));
    }

    @Override
    public void delete(String group, GroupReply<Void> reply) {
        ask(group, reply, shard -> shard.requests().delete(group, reply));
    }

    @Override
    public void fetchOffsets(String group, List<TopicIdPartition> partitions, GroupReply<List<GroupOffset>> reply) {
        ask(group, reply, shard -> reply.onReply(shard.requests().offsets(group, partitions)));
    }

    @Override
    public void commitOffsets(String group, List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        ask(group, reply, shard -> shard.requests().setOffsets(group, offsets, false, reply));
    }

    @Override
    public void resetOffsets(String group, List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        ask(group, reply, shard -> shard.requests().setOffsets(group, offsets, true, reply));
    }

    @Override
    public void mirrorOffsets(
            String group,
            boolean queue,
            List<GroupOffset> offsets,
            OffsetCopy copy,
            GroupReply<List<RefusedOffset>> reply) {
        on(
                partitionOf(group),
                group,
                shard -> shard.requests().mirrorOffsets(group, queue, offsets, copy, reply),
                reply::onError);
    }

    @Override
    public void copiedOffsets(String group, GroupReply<List<TopicIdPartition>> reply) {
        ask(group, reply, shard -> reply.onReply(shard.requests().copied(group)));
    }

    @Override
    public void resetQueue(String group, List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        ask(group, reply, shard -> shard.requests().resetQueue(group, offsets, reply));
    }

    @Override
    public void storeShareState(ShareState state, GroupReply<TransactionResponse> reply) {
        on(
                partitionOf(state.getGroup()),
                state.getGroup(),
                shard -> shard.requests().storeShareState(state, reply),
                reply::onError);
    }

    @Override
    public KafkaTimeouts kafkaTimeouts() {
        return limits.get().kafka();
    }

    @Override
    public void deleteOffsets(String group, List<TopicIdPartition> partitions, GroupReply<Void> reply) {
        ask(group, reply, shard -> shard.requests().deleteOffsets(group, partitions, reply));
    }

    @Override
    public void fetchStableOffsets(
            String group, List<TopicIdPartition> partitions, GroupReply<List<GroupOffset>> reply) {
        ask(group, reply, shard -> shard.requests().stableOffsets(group, partitions, reply));
    }

    @Override
    public void addPendingOffsets(
            String group,
            String member,
            List<GroupOffset> offsets,
            TransactionRef transaction,
            GroupReply<Boolean> reply) {
        ask(group, reply, shard -> {
            String conflict = shard.conflict(group, false);
            if (conflict == null) {
                shard.withTransactions(group, pending -> pending.add(member, offsets, transaction, reply));
            } else {
                reply.onError(ErrorCode.INVALID_REQUEST, conflict, LeaderHint.UNKNOWN);
            }
        });
    }

    @Override
    public void endTransaction(String group, TransactionRef transaction, boolean commit, GroupReply<Boolean> reply) {
        on(
                partitionOf(group),
                group,
                shard -> shard.withTransactions(group, pending -> pending.end(transaction, commit, reply)),
                reply::onError);
    }
}
