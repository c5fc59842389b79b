package io.lograft.server;

import io.lograft.base.Address;
import io.lograft.base.Disk;
import io.lograft.base.FatalHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.NetServer;
import io.lograft.base.Rng;
import io.lograft.metadata.balance.BrokerDisks;
import io.lograft.metadata.controller.Controller;
import io.lograft.metadata.identity.QuorumBootstrap;
import io.lograft.metadata.identity.QuorumIdentity;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.membership.QuorumChanges;
import io.lograft.metadata.ratis.LeaderWarmUp;
import io.lograft.metadata.ratis.RaftOptions;
import io.lograft.metadata.ratis.RatisMetadataLog;
import io.lograft.metadata.session.BrokerSession;
import io.lograft.metadata.session.ControllerEndpoint;
import io.lograft.security.tls.NodeTls;
import io.lograft.server.assembly.ControllerAssembly;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.ReplicationOptions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The role {@code controller}: this node's vote in the metadata quorum, which it may get, lose and get again while it runs.
 * Started and stopped by one thread; Raft begins and ends on the controller's loop.
 */
final class Voter implements QuorumBootstrap.Listener {
    private static final Logger LOG = LogManager.getLogger(Voter.class);

    /** By then the controller has told who votes, if this node lost its vote. */
    private static final long DOUBT_MS = 5_000;

    private final NodeOptions options;
    private final NodeThreads threads;
    private final Net net;
    private final Rng rng;
    private final FatalHandler fatal;
    private final QuorumBootstrap bootstrap;
    private final ControllerAssembly assembly;
    private final ControllerEndpoint endpoint;
    private final CompletableFuture<Void> settled = new CompletableFuture<>();
    private volatile NodeTls tls;
    private volatile BrokerSession broker;
    private volatile RatisMetadataLog log;
    private volatile Controller controller;
    private volatile boolean stopped;
    private QuorumIdentity member;

    Voter(NodeOptions options, NodeThreads threads, Disk disk, Net net, Rng rng, FatalHandler fatal) {

        int self = options.nodeId().value();
        this.options = options;
        this.threads = threads;
        this.net = net;
        this.rng = rng;
        this.fatal = fatal;
        this.bootstrap = new QuorumBootstrap(
                self, options.voters(), disk, options.metadataDir(), net, threads.controller(), rng);
        this.assembly = new ControllerAssembly(options, threads.controller(), threads.feed(), net, rng);
        this.endpoint = assembly.endpoint();
    }

    /** Before the start. */
    void useTls(NodeTls settings) {
        tls = settings;
    }

    /** The newest committed metadata; empty while this node has no vote. */
    ClusterImage image() {
        Controller current = controller;
        return current == null ? ClusterImage.EMPTY : current.image();
    }

    /** Registers what voters answer on the node port. */
    void serve(NetServer nodePort) {
        bootstrap.serve(nodePort, options.asVoter());
        endpoint.serve(nodePort);
    }

    /** This node's broker hears who votes, also while this node does not. */
    void listenTo(BrokerSession session) {
        broker = session;
        endpoint.withoutVote(session::voters);
    }

    /**
     * Finds out which quorum this voter belongs to, and starts Raft; a fresh one does so once all voters have been reached.
     * Completes when that is done, or when it is clear that the node waits until it is added to a quorum.
     *
     * @param clusterId the cluster that the node's data belongs to; empty if to none
     */
    CompletableFuture<Void> start(String clusterId) {
        bootstrap.start(clusterId, this);
        return settled;
    }

    @Override
    public void onOutsider(String why) {
        if (options.voters().all().size() == 1
                && options.voters().find(options.nodeId().value()).isPresent()) {
            LOG.warn(
                    "metadata.dir={} has no quorum's state, although this node has data and is its only configured voter."
                            + " If that directory is not mounted, stop the node and mount it: without it or other voters,"
                            + " the node serves nothing.",
                    options.metadataDir());
        }
        LOG.info(
                "Node {} does not vote in the metadata quorum: {}. To make it a voter, run `lograft"
                        + " quorum add {}` against any node of the cluster.",
                options.nodeId(),
                why,
                options.nodeId());
        settled.complete(null);
    }

    @Override
    public void onRefused(LograftException why) {
        settled.completeExceptionally(why);
    }

    /** Starts Raft as this member, and the controller on it. Blocks for a moment. */
    @Override
    public void onIdentity(QuorumIdentity identity) {
        if (stopped) {
            return;
        }
        RatisMetadataLog raft = new RatisMetadataLog(
                identity,
                options.voters(),
                raftOptions(),
                bootstrap::markStarted,
                () -> threads.controller().execute(() -> raftStopped(identity)),
                fatal);
        raft.useTls(tls);
        Controller made = assembly.open(raft, threads.planner(), new BrokerDisks(net));
        endpoint.attach(
                new QuorumChanges(identity.nodeId(), made, raft, threads.controller(), net, bootstrap::invitation));
        try {
            made.start();
        } catch (RuntimeException failed) {
            if (settled.completeExceptionally(failed)) {
                return;
            }
            throw failed;
        }
        member = identity;
        log = raft;
        controller = made;
        bootstrap.raftKnows(raft);
        settled.complete(null);
        if (stopped) {
            stopRaft();
        }
    }

    private void raftStopped(QuorumIdentity identity) {
        RatisMetadataLog raft = log;
        if (raft == null || !identity.equals(member)) {
            return;
        }
        if (raft.wasMember()) {
            votesNoMore(identity, raft.isLeaving());
            return;
        }
        LOG.warn("Node {} lost contact with the controller while joining the quorum. Retrying.", identity.nodeId());
        detachRaft();
        onIdentity(identity);
    }

    private void votesNoMore(QuorumIdentity identity, boolean leaving) {
        LOG.warn("The quorum continues without node {}. It votes again once it is added.", identity.nodeId());
        detachRaft();
        lookWhetherCounted(identity, leaving, threads.controller().clock().monotonicMs());
    }

    /** Only what the controller says after the end counts: before, it may not have known of the removal either. */
    private void lookWhetherCounted(QuorumIdentity identity, boolean leaving, long endedAtMs) {
        threads.controller().schedule(DOUBT_MS, () -> {
            BrokerSession told = broker;
            if (log != null || !identity.equals(member)) {
                return;
            }
            Optional<Boolean> counted = Optional.ofNullable(told)
                    .flatMap(session -> session.votersSince(endedAtMs))
                    .map(voters -> voters.stream()
                            .anyMatch(voter ->
                                    voter.id() == identity.nodeId() && voter.generation() == identity.generation()));
            if (leaving && counted.orElse(true)) {
                LOG.info(
                        "The removal of node {} is not confirmed, so it keeps answering vote requests.",
                        identity.nodeId());
                onIdentity(identity);
            } else if (counted.isEmpty()) {
                if (told != null) {
                    lookWhetherCounted(identity, false, endedAtMs);
                }
            } else if (counted.get()) {
                fatal.fatal("the Raft server stopped, but this node is still a voter of the quorum", null);
            }
        });
    }

    @Override
    public void onNewLife() {
        member = null;
        detachRaft();
    }

    private void detachRaft() {
        bootstrap.raftKnows(null);
        stopRaft();
        endpoint.detach();
    }

    private void stopRaft() {
        Controller last = controller;
        RatisMetadataLog raft = log;
        controller = null;
        log = null;
        if (last != null) {
            last.close();
        }
        if (raft != null) {
            raft.close();
        }
    }

    private RaftOptions raftOptions() {
        RaftOptions defaults = RaftOptions.on(new Address(options.bindAddress(), options.raftPort()));
        int electionMs = Math.toIntExact(options.get(ReplicationOptions.ELECTION_TIMEOUT));
        return new RaftOptions(
                defaults.bindHost(),
                defaults.bindPort(),
                electionMs,
                2 * electionMs,
                defaults.snapshotEntries(),
                defaults.keptEntries(),
                defaults.snapshotIntervalMs(),
                defaults.closeTimeoutMs());
    }

    /** The process of this node is gone: if it led the quorum, the next leader is elected at once. From any thread. */
    void processGone(int nodeId) {
        RatisMetadataLog raft = log;
        if (raft != null) {
            endpoint.controllerGone(nodeId);
            raft.processGone(nodeId);
        }
    }

    /** Prepares the JVM for taking over from another voter, in the background. From any thread. */
    void warmUp() {
        RatisMetadataLog raft = log;
        if (raft != null && raft.voters().size() > 1 && !raft.leadership().ready()) {
            var unused = LeaderWarmUp.begin(Path.of(System.getProperty("java.io.tmpdir")));
        }
    }

    /** Passes leadership on if held, and ends this voter's part. */
    void stop() {
        stopped = true;
        bootstrap.stop();
        stopRaft();
    }

    /** What keeps the voter from its work now, if anything. */
    Optional<String> obstacle() {
        RatisMetadataLog raft = log;
        if (raft == null
                || raft.voters().stream()
                        .noneMatch(voter -> voter.id() == options.nodeId().value())) {
            return Optional.of("this node does not vote in the metadata quorum; `lograft quorum add " + options.nodeId()
                    + "` adds it");
        }
        return raft.leadership().leaderId() >= 0
                ? Optional.empty()
                : Optional.of("this voter knows of no quorum leader; a majority of quorum.voters must be running");
    }

    /** Null while this node has no vote. */
    RatisMetadataLog log() {
        return log;
    }

    /** Null while this node has no vote. */
    Controller controller() {
        return controller;
    }

    ControllerEndpoint endpoint() {
        return endpoint;
    }
}
