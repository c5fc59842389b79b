package io.lograft.client.core.queue;

import io.lograft.base.Address;
import io.lograft.base.Backoff;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.base.Timer;
import io.lograft.base.TopicId;
import io.lograft.client.core.BrokerView;
import io.lograft.client.core.ClientCounters;
import io.lograft.client.core.ClusterView;
import io.lograft.client.core.Failures;
import io.lograft.client.core.GroupMember;
import io.lograft.client.core.GroupNews;
import io.lograft.client.core.GroupSettings;
import io.lograft.client.core.GroupSubscription;
import io.lograft.client.core.MetadataListener;
import io.lograft.client.core.MetadataWatch;
import io.lograft.client.core.PartitionView;
import io.lograft.client.core.TopicView;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.QueueStart;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** A member of a queue. It joins the group, and then keeps a {@link Lease} at each leader of its topic. Owned by the worker's loop. */
public final class QueueMember {
    private static final Logger LOG = LogManager.getLogger(QueueMember.class);

    /** Makes the coordinator treat the group as a queue. */
    private static final String ASSIGNOR = "queue";

    private static final int SESSION_TIMEOUT_MS = 10_000;
    private static final int REBALANCE_TIMEOUT_MS = 60_000;
    private static final long CHECK_MS = 1_000;
    private static final long LEAVE_MS = 5_000;
    private static final Backoff JOIN_BACKOFF = new Backoff(20, 1_000);
    private static final Backoff RECONNECT_BACKOFF = new Backoff(100, 500);

    private static final Set<ErrorCode> SAME_AT_EVERY_LEADER =
            Set.of(ErrorCode.NOT_ALLOWED, ErrorCode.INVALID_REQUEST, ErrorCode.INVALID_GROUP);
    private static final Set<ErrorCode> WORTH_A_WARNING = Set.of(
            ErrorCode.UNKNOWN,
            ErrorCode.THROTTLED,
            ErrorCode.BATCH_TOO_LARGE,
            ErrorCode.CORRUPT_BATCH,
            ErrorCode.INVALID_BATCH,
            ErrorCode.UNAUTHENTICATED,
            ErrorCode.UNSUPPORTED_VERSION);

    /** Told on the loop, and not after {@link #leave}. */
    public interface Worker {
        /** Returns how many of the first records it takes. The others are given back. */
        int onRecords(Lease from, List<LeasedRecord> records);

        /** A fetch could not read a partition, and is repeated. */
        default void onFetchFailed(Error why) {}

        /** The lease's locks have ended. */
        void onLost(Lease lease);

        /** Results have arrived, or {@link Leases#fetch} may have something to do. */
        void onChanged();

        /** The worker must leave. */
        void onFailed(LograftException why);
    }

    private final QueueStart start;
    private final long workerId;
    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch metadata;
    private final Rng rng;
    private final Worker worker;
    private final GroupMember member;
    private final Events events = new Events();
    private final Map<Integer, Lease> byBroker = new TreeMap<>();
    private final Leases leases = new Leases(byBroker.values());

    /** By broker: leases in a row that ended. */
    private final Map<Integer, Integer> losses = new HashMap<>();

    /** By broker: the refusal that was last logged, until it answers. */
    private final Map<Integer, ErrorCode> logged = new HashMap<>();

    private final Set<Integer> resting = new HashSet<>();
    private @Nullable TopicId topic;
    private @Nullable TopicView routed;
    private boolean routing;
    private boolean joined;
    private boolean pulls;
    private boolean left;

    /** {@code host} is the worker's address if that is not the connection's, and empty otherwise. */
    public QueueMember(
            QueueStart start,
            String host,
            Net net,
            EventLoop loop,
            MetadataWatch metadata,
            Rng rng,
            ClientCounters counters,
            Worker worker) {
        this.start = start;
        this.workerId = rng.nextLong();
        this.net = net;
        this.loop = loop;
        this.metadata = metadata;
        this.rng = rng;
        this.worker = worker;
        GroupSettings group = new GroupSettings(
                start.getQueue(),
                "",
                start.getClientId(),
                "",
                ASSIGNOR,
                SESSION_TIMEOUT_MS,
                REBALANCE_TIMEOUT_MS,
                JOIN_BACKOFF,
                host);
        this.member = new GroupMember(group, net, loop, metadata, rng, counters, () -> loop.execute(this::onNews));
    }

    /** Once, when the topic is found. */
    public void join(TopicId found) {
        if (!left) {
            watch(found);
            member.subscribe(GroupSubscription.to(List.of(start.getTopic())));
        }
    }

    /** Connects to the leaders for locks that have an ID. A decision about those needs no {@link #join}, which may follow. At most once. */
    public void connectForPulls(TopicId found) {
        if (!left) {
            pulls = true;
            watch(found);
            beginRouting();
        }
    }

    private void watch(TopicId found) {
        if (topic == null) {
            topic = found;
            // Keeps the topic in the watch.
            var unused = metadata.topic(start.getTopic(), CHECK_MS);
        }
    }

    private void beginRouting() {
        if (!routing) {
            routing = true;
            metadata.addListener(events);
            metadata.beginWatching();
            route();
            check();
        }
    }

    /** Whether the coordinator has admitted it. */
    public boolean hasJoined() {
        return joined;
    }

    /** Of the topic, as far as it knows. */
    public int partitionCount() {
        return routed == null ? 0 : routed.partitions().size();
    }

    public Leases leases() {
        return leases;
    }

    /** The stream to the partition's leader; null if there is none, and so no lock either. */
    public @Nullable Lease leaseOf(int partition) {
        return routed == null
                        || partition < 0
                        || partition >= routed.partitions().size()
                ? null
                : byBroker.get(routed.partitions().get(partition).leader());
    }

    /** Sends what is decided and ends all locks. Completes when the coordinator is told, or cannot be. Once. */
    public CompletableFuture<Void> leave() {
        left = true;
        List<Lease> open = List.copyOf(byBroker.values());
        byBroker.clear();
        open.forEach(Lease::close);
        if (routing) {
            metadata.endWatching();
            metadata.removeListener(events);
        }
        if (topic != null) {
            metadata.release(start.getTopic());
        }
        Timer late = loop.schedule(LEAVE_MS, member::close);
        return member.leave().whenComplete((done, failed) -> late.cancel());
    }

    private void onNews() {
        GroupNews update = left ? null : member.inbox().take();
        if (update != null && update.failure() != null) {
            onRefused(update.failure());
        } else if (update != null && update.assignment() != null) {
            member.settle(update.assignment());
            if (!joined) {
                joined = true;
                if (routing) {
                    worker.onChanged();
                }
                beginRouting();
            }
        }
    }

    private void onRefused(LograftException why) {
        if (!isFinal(why.code())) {
            LOG.warn("A worker of queue {} joins again: {}", start.getQueue(), why.getMessage());
            loop.schedule(CHECK_MS, member::join);
        } else if (String.valueOf(why.getMessage()).contains("no assignor '" + ASSIGNOR + "'")) {
            worker.onFailed(new LograftException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the coordinator's release has no queues; upgrade all nodes, then run: lograft feature upgrade"));
        } else {
            worker.onFailed(why);
        }
    }

    private void check() {
        if (!left) {
            dropSilent();
            loop.schedule(CHECK_MS, this::check);
        }
    }

    private void dropSilent() {
        Map<Integer, BrokerView> brokers = metadata.view().brokers();
        new TreeMap<>(byBroker)
                .forEach((broker, lease) -> lease.check(
                        !brokers.containsKey(broker) || brokers.get(broker).fenced()));
    }

    private void route() {
        ClusterView view = metadata.view();
        TopicId id = Objects.requireNonNull(topic);
        routed = view.topic(id);
        if (routed == null) {
            if (view.saidUnknown(start.getTopic())
                    || view.isDenied(start.getTopic())
                    || view.topic(start.getTopic()) != null) {
                worker.onFailed(new LograftException(
                        ErrorCode.UNKNOWN_TOPIC,
                        "topic '" + start.getTopic() + "' was deleted, or may no longer be described"));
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
                byBroker.computeIfAbsent(broker, absent -> open(address));
            }
        }
        byBroker.forEach((broker, lease) -> lease.read(id, led.getOrDefault(broker, List.of())));
        worker.onChanged();
    }

    private Lease open(Address leader) {
        // Pulls come from many workers.
        Lease lease = new Lease(net, loop, leader, start, pulls ? 0 : workerId, events);
        if (pulls) {
            lease.lockUnder(() -> (rng.nextLong() >>> 1) | 1);
        }
        return lease;
    }

    private void reconnectLater(int broker, Lease lost, Closed cause) {
        int count = lost.hasAnswered() ? 1 : losses.getOrDefault(broker, 0) + 1;
        losses.put(broker, count);
        if (lost.hasAnswered()) {
            logged.remove(broker);
        }
        if (WORTH_A_WARNING.contains(cause.code()) && logged.put(broker, cause.code()) != cause.code()) {
            LOG.warn("A worker of queue {} reconnects to broker {}: {}", start.getQueue(), broker, cause.message());
        }
        resting.add(broker);
        loop.schedule(RECONNECT_BACKOFF.delayMs(count, rng), () -> {
            resting.remove(broker);
            if (!left) {
                route();
            }
        });
    }

    private void warn(Lease from, Error error) {
        ErrorCode code = Failures.code(error);
        byBroker.forEach((broker, lease) -> {
            if (lease.equals(from) && WORTH_A_WARNING.contains(code) && logged.put(broker, code) != code) {
                LOG.warn("A worker of queue {} waits for broker {}: {}", start.getQueue(), broker, error.getMessage());
            }
        });
    }

    /** Whether another attempt would fail too. */
    static boolean isFinal(ErrorCode code) {
        return code != ErrorCode.NONE && code != ErrorCode.UNKNOWN && !code.retriable();
    }

    private final class Events implements Lease.Owner, MetadataListener {
        @Override
        public void onView(ClusterView before, ClusterView after) {
            loop.execute(() -> {
                dropSilent();
                if (!left && !Objects.equals(metadata.view().topic(Objects.requireNonNull(topic)), routed)) {
                    route();
                }
            });
        }

        @Override
        public void onResponse(Lease from, List<LeasedRecord> records, Error error) {
            if (!records.isEmpty()) {
                from.giveBack(records.subList(worker.onRecords(from, records), records.size()));
            }
            if (left) {
                return;
            }
            if (Failures.code(error) == ErrorCode.NOT_ALLOWED) {
                worker.onFailed(Failures.of(error));
                return;
            }
            if (Failures.code(error) != ErrorCode.NONE) {
                warn(from, error);
                worker.onFetchFailed(error);
                metadata.hedge();
            }
            worker.onChanged();
        }

        @Override
        public void onLost(Lease lease, Closed cause) {
            for (int broker : List.copyOf(byBroker.keySet())) {
                if (byBroker.remove(broker, lease)) {
                    reconnectLater(broker, lease, cause);
                }
            }
            worker.onLost(lease);
            if (SAME_AT_EVERY_LEADER.contains(cause.code())) {
                worker.onFailed(Failures.of(cause));
            } else {
                metadata.hedge();
                worker.onChanged();
            }
        }

        @Override
        public void onResumed() {
            worker.onChanged();
        }
    }
}
