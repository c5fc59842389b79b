package io.lograft.gateway;

import io.lograft.base.Address;
import io.lograft.base.TopicId;
import io.lograft.client.core.BrokerView;
import io.lograft.client.core.ClusterView;
import io.lograft.client.core.MetadataListener;
import io.lograft.client.core.PartitionView;
import io.lograft.client.core.TopicView;
import io.lograft.proto.v1.QueueStart;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A worker's streams to the leaders of its topic, and the division of its credit among them. Owned by the worker's loop. */
@NullMarked
final class Leases implements MetadataListener {
    private static final long RECONNECT_MS = 100;
    private static final long CHECK_MS = 1_000;

    private final LoopGateway here;
    private final QueueStart start;
    private final TopicId topic;
    private final Lease.Owner owner;
    private final Runnable onTopicDeleted;
    private final Map<Integer, Lease> byBroker = new TreeMap<>();
    private final Set<Integer> resting = new HashSet<>();
    private @Nullable TopicView routed;
    private long turns;

    /** Half of the highest credit so far. A leader that stalls holds no more than this. */
    private long pullMax = 1;

    private boolean closed;

    Leases(LoopGateway here, QueueStart start, TopicId topic, Lease.Owner owner, Runnable onTopicDeleted) {
        this.here = here;
        this.start = start;
        this.topic = topic;
        this.owner = owner;
        this.onTopicDeleted = onTopicDeleted;
    }

    void open() {
        // Keeps the topic in the watch.
        var unused = here.metadata().topic(start.getTopic(), CHECK_MS);
        here.metadata().addListener(this);
        here.metadata().beginWatching();
        route();
        check();
    }

    void returnAll() {
        byBroker.values().forEach(Lease::returnAll);
    }

    void close() {
        closed = true;
        byBroker.values().forEach(Lease::close);
        byBroker.clear();
        here.metadata().endWatching();
        here.metadata().removeListener(this);
        here.metadata().release(start.getTopic());
    }

    private void check() {
        if (!closed) {
            dropSilent();
            here.loop().schedule(CHECK_MS, this::check);
        }
    }

    private void dropSilent() {
        Map<Integer, BrokerView> brokers = here.metadata().view().brokers();
        new TreeMap<>(byBroker)
                .forEach((broker, lease) -> lease.check(
                        !brokers.containsKey(broker) || brokers.get(broker).fenced()));
    }

    @Override
    public void onView(ClusterView before, ClusterView after) {
        here.loop().execute(() -> {
            if (!closed) {
                dropSilent();
            }
            if (!closed && !Objects.equals(here.metadata().view().topic(topic), routed)) {
                route();
            }
        });
    }

    private void route() {
        ClusterView view = here.metadata().view();
        routed = view.topic(topic);
        if (routed == null) {
            if (view.saidUnknown(start.getTopic())
                    || view.isDenied(start.getTopic())
                    || view.topic(start.getTopic()) != null) {
                onTopicDeleted.run();
            }
            return;
        }
        Map<Integer, List<Integer>> led = routed.partitions().stream()
                .filter(PartitionView::hasLeader)
                .collect(Collectors.groupingBy(
                        PartitionView::leader,
                        TreeMap::new,
                        Collectors.mapping(PartitionView::partition, Collectors.toList())));
        for (int broker : led.keySet()) {
            Address address = view.address(broker);
            if (address != null && !resting.contains(broker)) {
                byBroker.computeIfAbsent(broker, absent -> new Lease(here, address, start, owner));
            }
        }
        byBroker.forEach((broker, lease) -> lease.read(topic, led.getOrDefault(broker, List.of())));
        owner.onResumed();
    }

    /** Connects again after a pause. */
    void onLost(Lease lease) {
        here.metadata().hedge();
        for (int broker : List.copyOf(byBroker.keySet())) {
            if (byBroker.remove(broker, lease)) {
                resting.add(broker);
                here.loop().schedule(RECONNECT_MS, () -> {
                    resting.remove(broker);
                    if (!closed) {
                        route();
                    }
                });
            }
        }
    }

    /** The stream to the partition's leader; null if there is none, and so no lock either. */
    @Nullable
    Lease of(int partition) {
        return routed == null
                        || partition < 0
                        || partition >= routed.partitions().size()
                ? null
                : byBroker.get(routed.partitions().get(partition).leader());
    }

    /** Whether {@link #fetch} would ask a leader that has records. */
    boolean wouldPull(long credit) {
        return isWorthPulling(credit + reserved())
                && byBroker.values().stream().anyMatch(lease -> lease.isIdle() && !lease.isDry());
    }

    /** Small credits are collected while a pull is in progress, since every message and write has a fixed cost. */
    private boolean isWorthPulling(long credit) {
        return free(credit) > (promised() == 0 ? 0 : pullMax / 4);
    }

    private long free(long credit) {
        return credit - promised() - reserved();
    }

    private int reserved() {
        return byBroker.values().stream().mapToInt(Lease::reserved).sum();
    }

    /** Whether closing would end no lock that the worker has not seen. */
    boolean areQuiet() {
        return byBroker.values().stream().allMatch(Lease::isQuiet);
    }

    int promised() {
        return byBroker.values().stream().mapToInt(Lease::promised).sum();
    }

    /**
     * Gives the credit to the leaders that had records left last time, in turn. The others share up to half of it for their waits. They wait only
     * while there is credit, so that a busy worker takes no record from an idle one. A wait holds no memory, so it is for one record while memory is short.
     */
    void fetch(long credit, boolean mayPull, boolean memoryShort) {
        pullMax = Math.max(pullMax, Math.min(GatewayLimits.RECORDS_MAX, (credit + 1) / 2));
        if (credit == 0) {
            byBroker.values().forEach(Lease::stopWaiting);
        } else {
            boolean passedOver = pull(credit, mayPull);
            long share = passedOver || memoryShort ? 1 : Math.min(pullMax, credit / 2) / Math.max(1, byBroker.size());
            for (Lease lease : byBroker.values()) {
                if (lease.isIdle() && lease.isDry()) {
                    lease.await((int) Math.max(1, Math.min(free(credit), share)));
                }
            }
        }
        byBroker.values().forEach(Lease::flush);
    }

    /** Returns whether a leader with records was passed over. */
    private boolean pull(long credit, boolean mayPull) {
        List<Lease> pulling = byBroker.values().stream()
                .filter(lease -> lease.isIdle() && !lease.isDry())
                .sorted(Comparator.comparingLong(Lease::turn))
                .toList();
        if (!pulling.isEmpty() && !isWorthPulling(credit) && isWorthPulling(credit + reserved())) {
            byBroker.values().stream().filter(lease -> lease.reserved() > 0).forEach(Lease::stopWaiting);
        }
        for (Lease lease : pulling) {
            if (!mayPull || !isWorthPulling(credit)) {
                return true;
            }
            lease.pull((int) Math.min(pullMax, free(credit)), ++turns);
        }
        return false;
    }
}
