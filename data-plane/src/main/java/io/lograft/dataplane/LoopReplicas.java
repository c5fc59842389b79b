package io.lograft.dataplane;

import io.lograft.base.ErrorCode;
import io.lograft.base.Net;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.BrokerPeer;
import io.lograft.dataplane.api.DeleteReply;
import io.lograft.dataplane.api.FetchSubscription.End;
import io.lograft.dataplane.api.KeyReply;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.coordinator.HostedReplica;
import io.lograft.dataplane.coordinator.ReplayScheduler;
import io.lograft.dataplane.coordinator.ShardHost;
import io.lograft.dataplane.replica.FollowerState;
import io.lograft.dataplane.replica.LeaderLine;
import io.lograft.dataplane.replica.LeaderLines;
import io.lograft.dataplane.replica.Offer;
import io.lograft.dataplane.replica.OfferAnswers;
import io.lograft.dataplane.replica.ParkedOffers;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.replica.ReplicaContext;
import io.lograft.dataplane.replica.ReplicaListener;
import io.lograft.dataplane.replica.ReplicaRepairs;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.dataplane.replica.Subscription;
import io.lograft.dataplane.replication.FollowerLink;
import io.lograft.dataplane.replication.OfferIntake;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.v1.ActiveProducer;
import io.lograft.proto.v1.ReadKeyRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The replicas that are hashed to one data loop, and the links on which they follow. Owned by that loop.
 */
final class LoopReplicas implements OfferIntake, LeaderLines, ReplicaRepairs {
    private static final Logger LOG = LogManager.getLogger(LoopReplicas.class);
    private static final long DRAIN_CHECK_MS = 10;

    /** One step of metadata, as far as this loop is concerned; {@code brokers} is null where nothing changed. */
    record Step(
            ToLongFunction<TopicIdPartition> removedAt,
            boolean complete,
            List<PartitionState> changed,
            List<TopicIdPartition> removed,
            Map<Integer, BrokerPeer> brokers,
            long ownBrokerEpoch) {}

    private final ReplicaContext context;
    private final Net net;
    private final ReplayScheduler replays;
    private final Map<String, ShardHost<?>> hosts;
    private final Map<TopicIdPartition, Partition> partitions = new LinkedHashMap<>();
    private final Map<TopicIdPartition, ParkedOffers> offersForUnknown = new HashMap<>();
    private final Map<TopicIdPartition, PartitionState> ending = new HashMap<>();
    private final Map<Integer, FollowerLink> followerLinks = new LinkedHashMap<>();
    private final Set<TopicIdPartition> unclaimed;
    private boolean stopped;

    /**
     * No replica yet.
     *
     * @param hosts what lives on the partitions of internal topics, by their names
     * @param found replicas of this loop that are on disk
     */
    LoopReplicas(ReplicaContext context, Net net, Map<String, ShardHost<?>> hosts, Collection<TopicIdPartition> found) {
        this.context = context;
        this.net = net;
        this.replays = new ReplayScheduler(context.loop());
        this.hosts = hosts;
        this.unclaimed = new HashSet<>(found);
    }

    @Override
    public ReplicaContext context() {
        return context;
    }

    Collection<Partition> partitions() {
        return partitions.values();
    }

    Partition partition(TopicIdPartition id) {
        return partitions.get(id);
    }

    void apply(Step step) {
        if (stopped) {
            return;
        }
        boolean newEpoch = step.ownBrokerEpoch() != context.ownBrokerEpoch();
        context.setOwnBrokerEpoch(step.ownBrokerEpoch());
        if (step.brokers() != null) {
            context.setPeers(step.brokers());
        }
        step.removed().forEach(this::remove);
        // Producers wait for the new leaders of their partitions; coordinators come after them.
        step.changed().stream()
                .filter(state -> !hosts.containsKey(state.topic()))
                .forEach(this::change);
        step.changed().stream()
                .filter(state -> hosts.containsKey(state.topic()))
                .forEach(this::change);
        if (step.complete()) {
            setStraysAside(step.changed(), step.removedAt());
        }
        if (newEpoch) {
            List.copyOf(partitions.values()).forEach(Partition::onOwnBrokerEpoch);
        }
        if (step.brokers() != null) {
            partitions.values().forEach(Partition::onPeers);
            standBy();
            followerLinks.values().forEach(FollowerLink::onPeers);
        }
        forgetOffers();
    }

    /** Whoever has a replica that is also here may lead it next, and then has to be reached at once. */
    private void standBy() {
        Set<Integer> others = new TreeSet<>();
        partitions
                .values()
                .forEach(partition -> others.addAll(partition.metadata().replicas()));
        others.remove(context.brokerId());
        others.forEach(id -> followerLink(id).standBy());
    }

    private FollowerLink followerLink(int leaderId) {
        return followerLinks.computeIfAbsent(leaderId, id -> new FollowerLink(context, net, id));
    }

    void produce(
            TopicIdPartition id, int leaderEpoch, Acks acks, long timeoutMs, ByteBuffer batch, ProduceReply reply) {
        Partition partition = partitions.get(id);
        if (partition == null) {
            reply.onError(ErrorCode.NOT_LEADER, notHere(id), context.hint(id));
            return;
        }
        if (isHosted(partition)) {
            reply.onError(ErrorCode.NOT_ALLOWED, readOnly(partition), context.hint(id));
            return;
        }
        partition.produce(leaderEpoch, acks, timeoutMs, batch, reply);
    }

    void writeMarker(TopicIdPartition id, Marker marker, ProduceReply reply) {
        Partition partition = partitions.get(id);
        if (partition == null) {
            reply.onError(ErrorCode.NOT_LEADER, notHere(id), context.hint(id));
        } else if (isHosted(partition)) {
            reply.onError(ErrorCode.NOT_ALLOWED, readOnly(partition), context.hint(id));
        } else {
            partition.writeMarker(marker, reply);
        }
    }

    Optional<List<ActiveProducer>> describeProducers(TopicIdPartition id, int countMax) {
        return Optional.ofNullable(partitions.get(id))
                .filter(partition -> partition.role() == ReplicaState.LEADING)
                .map(partition -> partition.log().producers().describe(countMax));
    }

    void read(Subscription subscription) {
        Partition partition = partitions.get(subscription.id());
        if (partition == null) {
            TopicIdPartition id = subscription.id();
            subscription.finish(new End(ErrorCode.NOT_LEADER, notHere(id), context.hint(id), -1));
            return;
        }
        partition.read(subscription);
    }

    void readInSync(Subscription subscription) {
        Partition partition = partitions.get(subscription.id());
        if (partition == null) {
            read(subscription);
            return;
        }
        partition.readInSync(subscription);
    }

    void forget(Subscription subscription) {
        Partition partition = partitions.get(subscription.id());
        if (partition != null) {
            partition.forget(subscription);
        }
    }

    void listOffset(TopicIdPartition id, int leaderEpoch, OffsetQuery query, OffsetReply reply) {
        Partition partition = partitions.get(id);
        if (partition == null) {
            reply.onError(ErrorCode.NOT_LEADER, notHere(id), context.hint(id));
            return;
        }
        partition.listOffset(leaderEpoch, query, reply);
    }

    void deleteRecords(TopicIdPartition id, int leaderEpoch, long beforeOffset, DeleteReply reply) {
        Partition partition = partitions.get(id);
        if (partition == null) {
            reply.onError(ErrorCode.NOT_LEADER, notHere(id), context.hint(id));
            return;
        }
        if (isHosted(partition)) {
            reply.onError(ErrorCode.NOT_ALLOWED, readOnly(partition), context.hint(id));
            return;
        }
        partition.deleteRecords(leaderEpoch, beforeOffset, reply);
    }

    void readKey(TopicIdPartition id, int leaderEpoch, ReadKeyRequest query, KeyReply reply) {
        Partition partition = partitions.get(id);
        if (partition == null) {
            reply.onError(ErrorCode.NOT_LEADER, notHere(id));
            return;
        }
        partition.readKey(leaderEpoch, query, reply);
    }

    private static String readOnly(Partition partition) {
        return "topic '" + partition.metadata().topic()
                + "' can only be read: its records are the state of coordinators, which alone write and delete them;"
                + " choose another topic";
    }

    private static boolean isHosted(Partition partition) {
        return partition.listener() != ReplicaListener.NONE;
    }

    @Override
    public void onOffer(Offer offer, OfferAnswers answers) {
        if (stopped) {
            answers.refuse(ErrorCode.SHUTTING_DOWN, "the leader's node is stopping", -1);
            return;
        }
        Partition partition = partitions.get(offer.id());
        if (partition != null) {
            partition.onOffer(offer, answers);
            return;
        }
        offersForUnknown.computeIfAbsent(offer.id(), id -> new ParkedOffers()).park(offer, answers);
    }

    @Override
    public void forgetOffers() {
        offersForUnknown.values().removeIf(offers -> {
            offers.forgetOver();
            return offers.isEmpty();
        });
    }

    @Override
    public LeaderLine open(int leaderId, FollowerState follower) {
        return followerLink(leaderId).open(follower);
    }

    /** Ends everything on this loop: waits for what is unacknowledged until the deadline, then closes the logs. */
    void stop(long drainUntilMs, Runnable done) {
        context.setStopping();
        boolean busy = partitions.values().stream().anyMatch(Partition::hasUnacknowledged);
        if (busy && context.nowMs() < drainUntilMs) {
            context.loop().schedule(DRAIN_CHECK_MS, () -> stop(drainUntilMs, done));
            return;
        }
        stopped = true;
        List<Partition> open = new ArrayList<>(partitions.values());
        partitions.clear();
        Runnable allClosed = countdown(open.size(), () -> {
            followerLinks.values().forEach(FollowerLink::close);
            done.run();
        });
        for (Partition partition : open) {
            partition.close(
                    ErrorCode.SHUTTING_DOWN,
                    "the node stopped before the outcome was known; an idempotent retry at the new leader is safe",
                    allClosed);
        }
    }

    private Runnable countdown(int count, Runnable then) {
        if (count == 0) {
            then.run();
            return () -> {};
        }
        int[] left = {count};
        return () -> context.loop().run(() -> {
            if (--left[0] == 0) {
                then.run();
            }
        });
    }

    private void change(PartitionState state) {
        TopicIdPartition id = state.id();
        if (ending.containsKey(id)) {
            ending.put(id, state);
            return;
        }
        Partition known = partitions.get(id);
        if (known != null) {
            known.apply(state);
            return;
        }
        unclaimed.remove(id);
        if (state.offline()) {
            context.store().withhold(id);
        }
        ParkedOffers waiting = offersForUnknown.remove(id);
        Partition opened = new Partition(context, this, this, waiting == null ? new ParkedOffers() : waiting, state);
        partitions.put(id, opened);
        ShardHost<?> host = hosts.get(state.topic());
        if (host != null) {
            opened.listen(new HostedReplica<>(host, opened, context, replays));
        }
        opened.start();
    }

    /** The partition was deleted, or its replica moved away: its data goes. */
    private void remove(TopicIdPartition id) {
        unclaimed.remove(id);
        if (ending.containsKey(id)) {
            ending.put(id, null);
            return;
        }
        end(
                id,
                "the partition was deleted or its replica moved away",
                () -> context.store().delete(id, () -> context.loop().run(() -> ended(id))));
    }

    @Override
    public void repair(TopicIdPartition id) {
        Partition damaged = partitions.get(id);
        if (damaged == null || stopped) {
            return;
        }
        PartitionState state = damaged.metadata();
        end(
                id,
                "the replica is being repaired",
                () -> context.store().repair(id, () -> context.loop().run(() -> repaired(id))));
        ending.replace(id, state);
    }

    /** Where metadata took the replica away meanwhile, its data goes now. */
    private void repaired(TopicIdPartition id) {
        if (ending.get(id) != null || stopped) {
            ended(id);
            return;
        }
        context.store().delete(id, () -> context.loop().run(() -> ended(id)));
    }

    private void end(TopicIdPartition id, String why, Runnable afterClose) {
        ending.put(id, null);
        Partition partition = partitions.remove(id);
        if (partition == null) {
            afterClose.run();
            return;
        }
        partition.close(
                ErrorCode.NOT_LEADER,
                why + "; refresh metadata",
                () -> context.loop().run(afterClose));
    }

    /** The data is gone; metadata may have given the replica back meanwhile. */
    private void ended(TopicIdPartition id) {
        PartitionState back = ending.remove(id);
        if (back != null && !stopped) {
            change(back);
        }
    }

    /** What metadata does not know is kept under another name. */
    private void setStraysAside(List<PartitionState> known, ToLongFunction<TopicIdPartition> removedAt) {
        Set<TopicIdPartition> mine = new HashSet<>();
        known.forEach(state -> mine.add(state.id()));
        Set<TopicIdPartition> strays = new HashSet<>(partitions.keySet());
        strays.addAll(unclaimed);
        strays.removeAll(mine);
        strays.removeAll(ending.keySet());
        unclaimed.clear();
        for (TopicIdPartition id : strays) {
            LOG.warn("{}: this replica is not in the metadata; its data is set aside", id);
            end(id, "metadata does not know the replica", () -> {
                context.store().setAside(id, removedAt.applyAsLong(id));
                ended(id);
            });
        }
    }

    private static String notHere(TopicIdPartition id) {
        return "this node has no replica of " + id + "; refresh metadata and retry on the leader";
    }
}
