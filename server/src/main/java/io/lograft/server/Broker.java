package io.lograft.server;

import io.lograft.base.ErrorCode;
import io.lograft.base.Net;
import io.lograft.base.NetServer;
import io.lograft.base.Rng;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.KafkaTimeouts;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.journal.Journal;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.session.BrokerProfile;
import io.lograft.metadata.session.BrokerSession;
import io.lograft.metadata.session.SessionListener;
import io.lograft.metadata.session.SessionSettings;
import io.lograft.proto.Rpc;
import io.lograft.server.bridge.CatchUpFeed;
import io.lograft.server.bridge.ControllerMailbox;
import io.lograft.server.bridge.DataPlaneFeed;
import io.lograft.server.bridge.DeferredServices;
import io.lograft.server.bridge.DirectoryMarks;
import io.lograft.server.bridge.JournalSwitch;
import io.lograft.server.bridge.ListenerPublisher;
import io.lograft.server.bridge.LossWatch;
import io.lograft.server.bridge.OptionPublisher;
import io.lograft.server.bridge.RecoveredReplicas;
import io.lograft.server.bridge.TopicCatalogFeed;
import io.lograft.server.dir.DataDirectories;
import io.lograft.server.dir.DirectoryRefusedException;
import io.lograft.server.options.ClusterOptions;
import io.lograft.server.options.GroupOptions;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.NamedListener;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.ReplicationOptions;
import io.lograft.server.service.GrpcFrontEnd;
import io.lograft.server.tier.NodeTier;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The role {@code broker}: this node's session, metadata and replicas. Started and stopped by one thread; heard of on the
 * loops.
 */
final class Broker {
    private static final Logger LOG = LogManager.getLogger(Broker.class);
    private static final long LEAVE_LIVE_MS = 3_000;
    private static final long LEAVE_LOST_MS = 1_000;
    private static final long MARK_MS = 1_000;
    private static final long DRAIN_MS = 1_000;
    private static final long CLOSE_MS = 4_000;

    private final NodeOptions options;
    private final NodeThreads threads;
    private final Net net;
    private final SessionSettings settings;
    private final DataDirectories directories;
    private final NodeTier tier;
    private final Consumer<NodeFailure> onFailure;
    private final MetadataView view;
    private final CatchUp catchUp;
    private final BrokerSession session;
    private final DeferredServices deferred = new DeferredServices();
    private final RecoveredReplicas replicas = new RecoveredReplicas();
    private final LossWatch losses;
    private volatile DirectoryMarks marks;
    private volatile DataPlane dataPlane;
    private volatile Consumer<Boolean> onService = inService -> {};
    private volatile IntConsumer onControllerGone = nodeId -> {};

    /** @param onFailure told, once, when the node must not go on */
    Broker(
            NodeOptions options,
            NodeThreads threads,
            NodeNetworks networks,
            Rng rng,
            SessionSettings settings,
            DataDirectories directories,
            NodeTier tier,
            Consumer<NodeFailure> onFailure) {
        this.tier = tier;
        this.options = options;
        this.threads = threads;
        this.net = networks.replication();
        this.settings = settings;
        this.directories = directories;
        this.onFailure = onFailure;
        this.view = new MetadataView(threads.intake());
        this.losses = new LossWatch(options.nodeId().value(), this::incarnation);
        this.catchUp = new CatchUp(options.nodeId().value());
        this.session = new BrokerSession(
                profile(),
                () -> replicas.storage(directories),
                options.voters(),
                networks.control(),
                threads.liveness(),
                threads.intake(),
                rng,
                settings,
                new SessionEvents(),
                (delta, complete) -> view.publish(delta));
    }

    private BrokerProfile profile() {
        return new BrokerProfile(
                options.nodeId().value(),
                directories.clusterId(),
                options.clientAddress(),
                options.nodeAddress(),
                options.rack());
    }

    /** Registers what brokers answer on the node port. */
    void serve(NetServer nodePort) {
        session.serve(nodePort);
        deferred.defer(nodePort, Rpc.REPLICATE);
        deferred.defer(nodePort, Rpc.PRODUCE);
        deferred.defer(nodePort, Rpc.FETCH);
        deferred.defer(nodePort, Rpc.LEASE);
        GrpcFrontEnd.GATEWAY_CALLS.forEach(type -> deferred.defer(nodePort, type));
        deferred.defer(nodePort, Rpc.WATCH_METADATA);
        deferred.defer(nodePort, Rpc.RUN_TRANSACTION_STEPS);
        deferred.defer(nodePort, Rpc.JOIN_GROUP);
        deferred.defer(nodePort, Rpc.DESCRIBE_STORAGE);
        deferred.defer(nodePort, Rpc.DESCRIBE_LIMITS);
        deferred.defer(nodePort, Rpc.DESCRIBE_PROBLEMS);
        deferred.defer(nodePort, Rpc.TRAFFIC);
        deferred.defer(nodePort, Rpc.LINK_PROGRESS);
        deferred.defer(nodePort, Rpc.MIRROR_OFFSETS);
        deferred.defer(nodePort, Rpc.COPIED_OFFSETS);
    }

    /** What is served on the node port once the logs are recovered. */
    NetServer deferred() {
        return deferred;
    }

    /** Node ids of the quorum's voters, as far as this node knows. */
    List<Integer> voterIds() {
        return session.voters().stream().map(Voter::id).toList();
    }

    /** Begins to learn the metadata. */
    void follow() {
        List<Voter> known = directories.knownVoters();
        if (known.isEmpty()) {
            LOG.info("Looking for the controller at the addresses in quorum.voters: {}.", options.voters());
        } else {
            LOG.info(
                    "Looking for the controller among the last known voters, {}; quorum.voters={} is"
                            + " used only if none of them responds.",
                    known,
                    options.voters());
            session.remember(known);
        }
        session.startFollowing();
    }

    /** The logs are recovered: replicas come to life as the metadata says, once the broker has joined. */
    NodeDataPlane open(LogStore store, List<DiskLogs> disks, LiveOptions live) {
        replicas.recovered(store, disks);
        DataPlaneOptions settingsOfReplicas = DataPlaneOptions.of(
                        options.nodeId().value())
                .withReplicaLagTimeMaxMs(options.get(ReplicationOptions.REPLICA_LAG_TIME_MAX))
                .withControllerSessionTimeoutMs(settings.sessionTimeoutMs());
        NodeDataPlane made = new NodeDataPlane(
                settingsOfReplicas,
                threads.data().all(),
                store,
                net,
                new ControllerMailbox(session::control, replicas, threads.intake()),
                this::lastContactMs,
                () -> groupLimits(live));
        made.useRemoteStorage(tier.storage());
        dataPlane = made;
        made.serveReplication(deferred);
        String incarnation = incarnation();
        DataPlaneFeed feed = new DataPlaneFeed(options.nodeId(), incarnation, update -> {
            made.apply(update);
            if (update.complete()) {
                session.ready();
            }
        });
        JournalSwitch journal = new JournalSwitch(store, Journal.DEFAULT_FILE_BYTES);
        view.watch(journal, journal::begin);
        // Groups first: a new coordinator must not know fewer topics than the one before it.
        TopicCatalogFeed topics = new TopicCatalogFeed(made.groups()::apply);
        view.watch(topics, topics::begin);
        view.watch(feed, feed::begin);
        view.watch(losses, losses::begin);
        marks = new DirectoryMarks(options.nodeId().value(), incarnation, disks, session::control, threads.intake());
        view.watch(marks, marks::check);
        CatchUpFeed catchUp = new CatchUpFeed(options.nodeId().value(), made::throttleCatchUp);
        view.watch(catchUp, catchUp::begin);
        ListenerPublisher listeners = new ListenerPublisher(
                options.nodeId().value(),
                options.namedListeners().stream()
                        .collect(Collectors.toMap(NamedListener::name, NamedListener::advertised)),
                session::control,
                threads.intake());
        view.watch(listeners, listeners::check);
        OptionPublisher published = new OptionPublisher(
                options.nodeId().value(), ClusterOptions.published(options), session::control, threads.intake());
        view.watch(published, published::check);
        return made;
    }

    /** As the metadata names it. */
    private String incarnation() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(session.incarnation());
    }

    private GroupLimits groupLimits(LiveOptions live) {
        return new GroupLimits(
                live.get(GroupOptions.MEMBERS_MAX),
                GroupLimits.DEFAULTS.groups(),
                live.get(GroupOptions.STATE_BYTES_MAX),
                live.get(GroupOptions.OFFSETS_RETENTION),
                new KafkaTimeouts(
                        options.get(GroupOptions.INITIAL_DELAY),
                        options.get(GroupOptions.SESSION_MIN),
                        options.get(GroupOptions.SESSION_MAX),
                        options.get(GroupOptions.CONSUMER_SESSION),
                        options.get(GroupOptions.CONSUMER_HEARTBEAT)),
                options.get(GroupOptions.CLASSIC_SIZE),
                options.get(GroupOptions.CONSUMER_SIZE),
                !live.isSet(GroupOptions.OFFSETS_RETENTION));
    }

    /** Registers, and keeps the session from then on. */
    void join(BooleanSupplier disksFull) {
        session.startSession();
        BlockedLoops loops = BlockedLoops.of(threads.data().all());
        threads.liveness().execute(() -> reportHealth(loops, disksFull));
    }

    private void reportHealth(BlockedLoops loops, BooleanSupplier disksFull) {
        session.reportHealth(loops.check(), disksFull.getAsBoolean());
        threads.liveness().schedule(BlockedLoops.CHECK_INTERVAL_MS, () -> reportHealth(loops, disksFull));
    }

    /** A node that is the whole cluster cannot have been replaced, however late its heartbeats to itself are. */
    private long lastContactMs() {
        long lastMs = session.lastContactMs();
        long nowMs = threads.liveness().clock().monotonicMs();
        boolean late = lastMs < nowMs - settings.sessionTimeoutMs();
        return late
                        && !session.fenced()
                        && view.image().brokers().size() == 1
                        && voterIds().equals(List.of(options.nodeId().value()))
                ? nowMs
                : lastMs;
    }

    /** Takes, on the intake loop, whether the controller has put the broker into service; before the start. */
    void onService(Consumer<Boolean> told) {
        onService = told;
    }

    /** Takes, on the liveness loop, the id of a controller whose process is gone; before the start. Must not block. */
    void onControllerGone(IntConsumer told) {
        onControllerGone = told;
    }

    LossWatch losses() {
        return losses;
    }

    NodeTier tier() {
        return tier;
    }

    MetadataView view() {
        return view;
    }

    BrokerSession session() {
        return session;
    }

    /** What keeps the broker from serving now, if anything. */
    Optional<String> obstacle() {
        if (session.brokerEpoch() == 0) {
            return Optional.of("not registered: no active controller was reached, or it refused; a majority of"
                    + " quorum.voters must run");
        }
        if (!session.live()) {
            return Optional.of("the session with the controller is interrupted");
        }
        if (session.fenced()) {
            return Optional.of("fenced: the controller has not yet put this broker into service");
        }
        if (view.image().version() < session.brokerEpoch()) {
            return Optional.of("the metadata has not caught up");
        }
        return Optional.empty();
    }

    /** What a broker that serves has yet to catch up with since its start, if anything. On the HTTP thread. */
    Optional<String> behind() {
        return catchUp.obstacle(view.image());
    }

    /** Leaves in good order, each step bounded; see the design's "Leaving". On the stopping thread. */
    void leave() {
        if (dataPlane == null) {
            session.stop();
            return;
        }
        if (marks != null && session.live()) {
            await(MARK_MS, done -> threads.intake().execute(() -> marks.markNow(done)));
        }
        await(
                session.live() ? LEAVE_LIVE_MS : LEAVE_LOST_MS,
                done -> session.beginShutdown(session.live() ? LEAVE_LIVE_MS : LEAVE_LOST_MS, agreed -> {
                    LOG.info(
                            agreed
                                    ? "Leaderships are moved away."
                                    : "No controller agreed to the stop; stopping anyway.");
                    done.run();
                }));
        await(DRAIN_MS + CLOSE_MS, done -> dataPlane.stop(DRAIN_MS, done));
        session.stop();
    }

    private static void await(long limitMs, Consumer<Runnable> step) {
        CountDownLatch done = new CountDownLatch(1);
        step.accept(done::countDown);
        try {
            if (!done.await(limitMs, TimeUnit.MILLISECONDS)) {
                LOG.warn("A shutdown step took longer than {} ms and continues in the background.", limitMs);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Hears of the session on the liveness loop. */
    private final class SessionEvents implements SessionListener {
        @Override
        public void onRegistered(long brokerEpoch, String clusterId) {
            threads.intake().execute(() -> join(clusterId));
        }

        private void join(String clusterId) {
            try {
                directories.joinCluster(clusterId);
            } catch (IOException | DirectoryRefusedException refused) {
                onFailure.accept(new NodeFailure(refused.getMessage(), refused));
            }
        }

        @Override
        public void onVoters(List<Voter> voters) {
            threads.intake().execute(() -> directories.rememberVoters(voters));
        }

        @Override
        public void onFenced(boolean fenced) {
            threads.intake().execute(() -> {
                Readiness.log(!fenced);
                onService.accept(!fenced);
            });
        }

        @Override
        public void onControllerGone(int nodeId) {
            onControllerGone.accept(nodeId);
        }

        @Override
        public void onRefused(ErrorCode code, String message) {
            if (code == ErrorCode.CLUSTER_MISMATCH || code == ErrorCode.UNSUPPORTED_VERSION) {
                onFailure.accept(new NodeFailure(message));
            }
        }
    }
}
