package io.lograft.dataplane;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.NetServer;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.BrokerPeer;
import io.lograft.dataplane.api.CatchUpLimits;
import io.lograft.dataplane.api.ControllerCalls;
import io.lograft.dataplane.api.DataPlaneMetrics;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.DeleteReply;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.dataplane.api.KeyReply;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.MetadataUpdate;
import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.ReplicaFigures;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.dataplane.coordinator.ShardHost;
import io.lograft.dataplane.group.NodeGroups;
import io.lograft.dataplane.index.IdPages;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.replica.Counters;
import io.lograft.dataplane.replica.LargePushes;
import io.lograft.dataplane.replica.MirrorLeader;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.replica.ReplicaContext;
import io.lograft.dataplane.replica.ReplicaExtension;
import io.lograft.dataplane.replica.Subscription;
import io.lograft.dataplane.replication.CatchUpThrottle;
import io.lograft.dataplane.replication.LeaderLink;
import io.lograft.dataplane.transaction.NodeTransactions;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.v1.ActiveProducer;
import io.lograft.proto.v1.ReadKeyRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The data plane of a node: replicas hashed to data loops. Thread-safe; does nothing itself but to find the loop.
 */
public final class NodeDataPlane implements DataPlane, MirrorLogs {
    private record Leadership(int leader, int leaderEpoch) {}

    private final CatchUpThrottle catchUp = new CatchUpThrottle();
    private final DataPlaneOptions options;
    private final List<EventLoop> loops;
    private final List<LoopReplicas> replicas;
    private final Counters counters = new Counters();
    private final LargePushes largePushes = new LargePushes();
    private final IdPages idPages;
    private final NodeGroups groups;
    private final NodeTransactions transactions;
    private final Map<TopicIdPartition, Leadership> leaderships = new ConcurrentHashMap<>();
    private final Map<String, ShardHost<?>> hosts = new ConcurrentHashMap<>();

    /** In the order of their arrival, so that a simulated shutdown repeats exactly. */
    private final Set<LeaderLink> leaderLinks = new CopyOnWriteArraySet<>();

    private volatile Map<Integer, BrokerPeer> brokers = Map.of();

    /** As below, with the defaults for consumer groups. */
    public NodeDataPlane(
            DataPlaneOptions options,
            List<? extends EventLoop> loops,
            LogStore store,
            Net net,
            ControllerCalls controller,
            LongSupplier lastControllerContactMs) {
        this(options, loops, store, net, controller, lastControllerContactMs, () -> GroupLimits.DEFAULTS);
    }

    /**
     * Wires; nothing runs before the first metadata.
     *
     * @param loops the data loops, at least one
     * @param store the node's logs, recovered
     * @param net dials other nodes
     * @param controller where ISR proposals and reports go
     * @param lastControllerContactMs when the controller's session last showed a sign of life, monotonic ms on the loops'
     *     clock
     * @param groupLimits what this node takes for consumer groups now; asked on the data loops
     */
    public NodeDataPlane(
            DataPlaneOptions options,
            List<? extends EventLoop> loops,
            LogStore store,
            Net net,
            ControllerCalls controller,
            LongSupplier lastControllerContactMs,
            Supplier<GroupLimits> groupLimits) {
        this.options = options;
        this.idPages = new IdPages(options.indexes().messageIdBytes());
        this.loops = List.copyOf(loops);
        List<List<TopicIdPartition>> found = new ArrayList<>();
        this.loops.forEach(loop -> found.add(new ArrayList<>()));
        store.found().forEach(id -> found.get(indexOf(id)).add(id));
        List<LoopReplicas> perLoop = new ArrayList<>();
        for (int i = 0; i < this.loops.size(); i++) {
            ReplicaContext context = new ReplicaContext(
                    options,
                    this.loops.get(i),
                    store,
                    controller,
                    lastControllerContactMs,
                    this::leaderOf,
                    counters,
                    largePushes,
                    idPages);
            perLoop.add(new LoopReplicas(context, net, hosts, found.get(i)));
        }
        this.replicas = List.copyOf(perLoop);
        this.groups = new NodeGroups(options.brokerId(), groupLimits, this::loopOf, this::leaderOf);
        host(GroupCoordinator.TOPIC, groups);
        this.transactions = new NodeTransactions(options.brokerId());
        host(TransactionCoordinator.TOPIC, transactions);
    }

    /** The used part of {@code message.id.bytes.max}. */
    public long messageIdBytes() {
        return idPages.usedBytes();
    }

    /** Gives every replica these extensions, in this order. Before the first metadata. */
    public void extendReplicas(List<ReplicaExtension.Factory> extensions) {
        replicas.forEach(loop -> loop.context().setExtensions(extensions));
    }

    /** Has something live on the partitions of an internal topic, and alone write to them. Before the first metadata. */
    public void host(String topic, ShardHost<?> host) {
        hosts.put(topic, host);
    }

    @Override
    public void apply(MetadataUpdate update) {
        if (update.brokers() != null) {
            brokers = Map.copyOf(update.brokers());
        }
        if (update.complete()) {
            leaderships.clear();
        }
        update.removed().forEach(leaderships::remove);
        List<List<PartitionState>> changed = new ArrayList<>();
        List<List<TopicIdPartition>> removed = new ArrayList<>();
        for (int i = 0; i < loops.size(); i++) {
            changed.add(new ArrayList<>());
            removed.add(new ArrayList<>());
        }
        for (PartitionState state : update.changed()) {
            leaderships.put(state.id(), new Leadership(state.leader(), state.leaderEpoch()));
            changed.get(indexOf(state.id())).add(state);
        }
        update.removed().forEach(id -> removed.get(indexOf(id)).add(id));
        Map<Integer, BrokerPeer> newBrokers = update.brokers() == null ? null : brokers;
        for (int i = 0; i < loops.size(); i++) {
            LoopReplicas target = replicas.get(i);
            LoopReplicas.Step step = new LoopReplicas.Step(
                    update.removedAt(),
                    update.complete(),
                    changed.get(i),
                    removed.get(i),
                    newBrokers,
                    update.ownBrokerEpoch());
            loops.get(i).execute(() -> target.apply(step));
        }
    }

    @Override
    public void throttleCatchUp(CatchUpLimits limits) {
        catchUp.limit(limits);
    }

    @Override
    public void produce(
            TopicIdPartition id, int leaderEpoch, Acks acks, long timeoutMs, ByteBuffer batch, ProduceReply reply) {
        int index = indexOf(id);
        LoopReplicas target = replicas.get(index);
        loops.get(index).run(() -> target.produce(id, leaderEpoch, acks, timeoutMs, batch, reply));
    }

    @Override
    public FetchSubscription subscribe(
            TopicIdPartition id, int leaderEpoch, long offset, int lastEpoch, boolean readCommitted) {
        int index = indexOf(id);
        LoopReplicas target = replicas.get(index);
        return new Subscription(
                id, leaderEpoch, offset, lastEpoch, readCommitted, loops.get(index), target::read, target::forget);
    }

    @Override
    public FetchSubscription subscribeInSync(
            TopicIdPartition id, int leaderEpoch, long offset, int lastEpoch, boolean readCommitted) {
        int index = indexOf(id);
        LoopReplicas target = replicas.get(index);
        return new Subscription(
                id,
                leaderEpoch,
                offset,
                lastEpoch,
                readCommitted,
                loops.get(index),
                target::readInSync,
                target::forget);
    }

    @Override
    public int brokerId() {
        return options.brokerId();
    }

    @Override
    public void listOffset(TopicIdPartition id, int leaderEpoch, OffsetQuery query, OffsetReply reply) {
        int index = indexOf(id);
        LoopReplicas target = replicas.get(index);
        loops.get(index).run(() -> target.listOffset(id, leaderEpoch, query, reply));
    }

    @Override
    public void deleteRecords(TopicIdPartition id, int leaderEpoch, long beforeOffset, DeleteReply reply) {
        int index = indexOf(id);
        LoopReplicas target = replicas.get(index);
        loops.get(index).run(() -> target.deleteRecords(id, leaderEpoch, beforeOffset, reply));
    }

    @Override
    public void readKey(TopicIdPartition id, int leaderEpoch, ReadKeyRequest query, KeyReply reply) {
        int index = indexOf(id);
        loops.get(index).run(() -> replicas.get(index).readKey(id, leaderEpoch, query, reply));
    }

    @Override
    public void writeMarker(TopicIdPartition id, Marker marker, ProduceReply reply) {
        int index = indexOf(id);
        loops.get(index).execute(() -> replicas.get(index).writeMarker(id, marker, reply));
    }

    @Override
    public void describeProducers(TopicIdPartition id, int countMax, Consumer<Optional<List<ActiveProducer>>> reply) {
        int index = indexOf(id);
        loops.get(index).run(() -> reply.accept(replicas.get(index).describeProducers(id, countMax)));
    }

    @Override
    public CompletableFuture<MirrorLogs.Position> describe(TopicIdPartition id, int leaderEpoch, boolean forAppends) {
        return onMirror(id, leaderEpoch, mirror -> mirror.describe(forAppends));
    }

    @Override
    public CompletableFuture<Void> append(TopicIdPartition id, int leaderEpoch, ByteBuffer batches) {
        return onMirror(id, leaderEpoch, mirror -> mirror.append(batches));
    }

    @Override
    public CompletableFuture<Long> advanceStart(TopicIdPartition id, int leaderEpoch, long offset) {
        return onMirror(id, leaderEpoch, mirror -> mirror.advanceStart(offset));
    }

    /** The step runs as a task of its own, so that a defect in it stops the node instead of failing the future. */
    private <T> CompletableFuture<T> onMirror(
            TopicIdPartition id, int leaderEpoch, Function<MirrorLeader, CompletableFuture<T>> step) {
        int index = indexOf(id);
        CompletableFuture<CompletableFuture<T>> started = new CompletableFuture<>();
        loops.get(index)
                .execute(() ->
                        started.complete(Optional.ofNullable(replicas.get(index).partition(id))
                                .flatMap(partition -> partition.mirror(leaderEpoch))
                                .map(step)
                                .orElseGet(() -> CompletableFuture.failedFuture(new LograftException(
                                        ErrorCode.NOT_LEADER, "this node does not lead it in epoch " + leaderEpoch)))));
        return started.thenCompose(Function.identity());
    }

    @Override
    public TransactionCoordinator transactions() {
        return transactions;
    }

    @Override
    public LeaderHint leaderOf(TopicIdPartition id) {
        Leadership known = leaderships.get(id);
        if (known == null) {
            return LeaderHint.UNKNOWN;
        }
        BrokerPeer leader = brokers.get(known.leader());
        return new LeaderHint(known.leader(), known.leaderEpoch(), leader == null ? null : leader.clientAddress());
    }

    @Override
    public GroupCoordinator groups() {
        return groups;
    }

    @Override
    public void serveReplication(NetServer server) {
        server.serve(Rpc.REPLICATE, (link, peer, loop) -> {
            LeaderLink accepted = new LeaderLink(
                    link, loop, replicas, this::indexOf, options.silentFollowerMs(), catchUp, leaderLinks::remove);
            leaderLinks.add(accepted);
            return accepted;
        });
    }

    @Override
    public DataPlaneMetrics metrics() {
        return counters;
    }

    @Override
    public void lookAtReplicas(Consumer<List<ReplicaFigures>> reply) {
        List<ReplicaFigures> all = Collections.synchronizedList(new ArrayList<>());
        AtomicInteger left = new AtomicInteger(loops.size());
        for (int i = 0; i < loops.size(); i++) {
            LoopReplicas target = replicas.get(i);
            loops.get(i).execute(() -> {
                all.addAll(target.partitions().stream().map(Partition::figures).toList());
                if (left.decrementAndGet() == 0) {
                    reply.accept(List.copyOf(all));
                }
            });
        }
    }

    @Override
    public void stop(long drainMs, Runnable done) {
        AtomicInteger left = new AtomicInteger(loops.size());
        for (int i = 0; i < loops.size(); i++) {
            LoopReplicas target = replicas.get(i);
            EventLoop loop = loops.get(i);
            loop.run(() -> target.stop(loop.clock().monotonicMs() + drainMs, () -> {
                if (left.decrementAndGet() == 0) {
                    leaderLinks.forEach(LeaderLink::shutDown);
                    done.run();
                }
            }));
        }
    }

    @Override
    public EventLoop loopOf(TopicIdPartition id) {
        return loops.get(indexOf(id));
    }

    private int indexOf(TopicIdPartition id) {
        return Math.floorMod(id.topicId().hashCode() * 31 + id.partition(), loops.size());
    }

    /** For the simulation's invariants: the replicas of one loop. */
    LoopReplicas replicasOf(int loop) {
        return replicas.get(loop);
    }
}
