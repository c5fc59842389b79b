package io.lograft.server;

import io.lograft.base.ErrorCode;
import io.lograft.base.NetServer;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.session.BrokerSession;
import io.lograft.metadata.session.SessionListener;
import io.lograft.server.assembly.BrokerAssembly;
import io.lograft.server.assembly.BrokerLifecycle;
import io.lograft.server.assembly.OpenBroker;
import io.lograft.server.bridge.LossWatch;
import io.lograft.server.dir.DataDirectories;
import io.lograft.server.dir.DirectoryRefusedException;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.NodeOptions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The role {@code broker}: this node's session, metadata and replicas. Started and stopped by one thread; heard of on the
 * loops.
 */
final class Broker {
    private static final Logger LOG = LogManager.getLogger(Broker.class);

    private final NodeOptions options;
    private final NodeThreads threads;
    private final DataDirectories directories;
    private final Consumer<NodeFailure> onFailure;
    private final BrokerAssembly assembly;
    private final BrokerLifecycle lifecycle;
    private final BrokerSession session;
    private final CatchUp catchUp;
    private volatile Consumer<Boolean> onService = inService -> {};
    private volatile IntConsumer onControllerGone = nodeId -> {};

    /** @param onFailure told, once, when the node must not go on */
    Broker(
            NodeOptions options,
            NodeThreads threads,
            BrokerAssembly assembly,
            DataDirectories directories,
            Consumer<NodeFailure> onFailure) {
        this.options = options;
        this.threads = threads;
        this.assembly = assembly;
        this.directories = directories;
        this.onFailure = onFailure;
        this.catchUp = new CatchUp(options.nodeId().value());
        this.lifecycle = new BrokerLifecycle(
                assembly, directories.clusterId(), () -> assembly.replicas().storage(directories), new SessionEvents());
        this.session = lifecycle.session();
    }

    /** Registers what brokers answer on the node port. */
    void serve(NetServer nodePort) {
        lifecycle.serve(nodePort);
    }

    /** What is served on the node port once the logs are recovered. */
    NetServer deferred() {
        return assembly.nodePort();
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
    OpenBroker open(LogStore store, List<DiskLogs> disks, LiveOptions live) {
        return lifecycle.open(store, disks, live);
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

    /** Takes, on the intake loop, whether the controller has put the broker into service; before the start. */
    void onService(Consumer<Boolean> told) {
        onService = told;
    }

    /** Takes, on the liveness loop, the id of a controller whose process is gone; before the start. Must not block. */
    void onControllerGone(IntConsumer told) {
        onControllerGone = told;
    }

    LossWatch losses() {
        return assembly.losses();
    }

    MetadataView view() {
        return assembly.view();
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
        if (view().image().version() < session.brokerEpoch()) {
            return Optional.of("the metadata has not caught up");
        }
        return Optional.empty();
    }

    /** What a broker that serves has yet to catch up with since its start, if anything. On the HTTP thread. */
    Optional<String> behind() {
        return catchUp.obstacle(view().image());
    }

    /** Leaves gracefully, and waits for that. On the stopping thread. */
    void leave() {
        try {
            lifecycle.leave().get(BrokerLifecycle.LEAVE_MS_MAX + 1_000, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException failed) {
            LOG.warn("The broker could not leave the cluster gracefully; the shutdown continues.", failed);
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
