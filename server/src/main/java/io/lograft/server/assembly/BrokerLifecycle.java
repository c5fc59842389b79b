package io.lograft.server.assembly;

import io.lograft.base.EventLoop;
import io.lograft.base.LoopFutures;
import io.lograft.base.NetServer;
import io.lograft.base.Timer;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.features.api.Feature;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.session.BrokerProfile;
import io.lograft.metadata.session.BrokerSession;
import io.lograft.metadata.session.BrokerStorage;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.metadata.session.SessionListener;
import io.lograft.metadata.session.SessionSettings;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.NodeOptions;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** An assembled broker with its session: how it joins the cluster, and how it leaves gracefully. */
public final class BrokerLifecycle {
    private static final Logger LOG = LogManager.getLogger(BrokerLifecycle.class);

    private static final long GATEWAY_DRAIN_MS = 500;
    private static final long MARK_MS = 1_000;
    private static final long LEAVE_LIVE_MS = 3_000;
    private static final long LEAVE_LOST_MS = 1_000;
    private static final long DRAIN_MS = 1_000;
    private static final long CLOSE_MS = 4_000;

    /** The longest that {@link #leave} takes. */
    public static final long LEAVE_MS_MAX = GATEWAY_DRAIN_MS + MARK_MS + LEAVE_LIVE_MS + DRAIN_MS + CLOSE_MS;

    private final BrokerAssembly assembly;
    private final BrokerPlatform.Loops loops;
    private final SessionSettings settings;
    private final BrokerSession session;
    private volatile @Nullable OpenBroker open;

    /**
     * Starts nothing.
     *
     * @param clusterId the cluster that the data directories belong to; empty if they are new
     * @param storage describes those directories, for each registration
     */
    public BrokerLifecycle(
            BrokerAssembly assembly, String clusterId, Supplier<BrokerStorage> storage, SessionListener listener) {
        NodeOptions options = assembly.settings().options();
        BrokerPlatform platform = assembly.platform();
        this.assembly = assembly;
        this.loops = platform.loops();
        this.settings = BrokerSettings.sessions(options);
        this.session = new BrokerSession(
                new BrokerProfile(
                        options.nodeId().value(),
                        clusterId,
                        options.clientAddress(),
                        options.nodeAddress(),
                        options.rack()),
                storage,
                options.voters(),
                platform.nets().control(),
                loops.liveness(),
                loops.intake(),
                platform.rng(),
                settings,
                listener,
                (delta, complete) -> assembly.view().publish(delta));
    }

    /** Registers what a broker serves on the node port. */
    public void serve(NetServer nodePort) {
        session.serve(nodePort);
        assembly.serve(nodePort);
    }

    /** The caller first has the session follow the metadata, then calls this with the recovered logs, and then starts the session. */
    public OpenBroker open(LogStore store, List<DiskLogs> disks, LiveOptions live) {
        OpenBroker opened = assembly.open(new SessionMembership(), store, disks, live);
        open = opened;
        return opened;
    }

    public BrokerSession session() {
        return session;
    }

    /** As the metadata writes it. */
    public String incarnation() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(session.incarnation());
    }

    /** Hands over the leaderships, and closes the replicas. Each step has a time limit. From any thread, once. */
    public CompletableFuture<Void> leave() {
        OpenBroker broker = open;
        CompletableFuture<Void> left = LoopFutures.on(
                        loops.liveness(), () -> broker == null ? LoopFutures.done() : handOver(broker))
                .thenRun(() -> {
                    session.stop();
                    assembly.features().forEach(Feature::close);
                    if (broker != null) {
                        broker.gateway().close();
                    }
                });
        LoopFutures.detach(loops.liveness(), left);
        return left;
    }

    private CompletableFuture<Void> handOver(OpenBroker broker) {
        assembly.features().forEach(Feature::beginShutdown);
        // What callers have given to the gateway and is not answered in time continues to the leaders while these move
        // away.
        return step(
                        "The gateway's last requests",
                        GATEWAY_DRAIN_MS,
                        done -> LoopFutures.detach(
                                loops.liveness(), broker.gateway().drain().thenRun(done)))
                .thenCompose(drained -> session.live()
                        ? step(
                                "Marking the data directories",
                                MARK_MS,
                                done -> loops.intake()
                                        .execute(() -> broker.marks().markNow(done)))
                        : LoopFutures.done())
                .thenCompose(marked -> moveLeaderships())
                .thenCompose(moved -> step(
                        "Closing the replicas",
                        DRAIN_MS + CLOSE_MS,
                        done -> broker.dataPlane().stop(DRAIN_MS, done)));
    }

    private CompletableFuture<Void> moveLeaderships() {
        long limitMs = session.live() ? LEAVE_LIVE_MS : LEAVE_LOST_MS;
        return step(
                "Moving the leaderships",
                limitMs,
                done -> session.beginShutdown(limitMs, agreed -> {
                    LOG.info(
                            agreed
                                    ? "Leaderships are moved away."
                                    : "No controller agreed to the stop; stopping anyway.");
                    done.run();
                }));
    }

    /** Completes on the liveness loop, which no disk can block, when the step is done or its time is up. */
    private CompletableFuture<Void> step(String name, long limitMs, Consumer<Runnable> work) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        Timer limit = loops.liveness().schedule(limitMs, () -> {
            LOG.warn("{} took longer than {} ms; the shutdown continues meanwhile.", name, limitMs);
            over.complete(null);
        });
        work.accept(() -> loops.liveness().execute(() -> {
            limit.cancel();
            over.complete(null);
        }));
        return over;
    }

    private final class SessionMembership implements Membership {
        @Override
        public void ask(ControlRequest request, long timeoutMs, EventLoop loop, ControlHandler handler) {
            session.control(request, timeoutMs, loop, handler);
        }

        @Override
        public String incarnation() {
            return BrokerLifecycle.this.incarnation();
        }

        /** A node that is the whole cluster cannot have been replaced, however late its heartbeats to itself are. */
        @Override
        public long lastContactMs() {
            long lastMs = session.lastContactMs();
            long nowMs = loops.liveness().clock().monotonicMs();
            boolean late = lastMs < nowMs - settings.sessionTimeoutMs();
            return late
                            && !session.fenced()
                            && assembly.view().image().brokers().size() == 1
                            && voterIds().equals(List.of(assembly.settings().brokerId()))
                    ? nowMs
                    : lastMs;
        }

        @Override
        public List<Integer> voterIds() {
            return session.voters().stream().map(Voter::id).toList();
        }

        @Override
        public void onReplicasReady() {
            session.ready();
        }
    }
}
