package io.lograft.metadata.ratis;

import io.lograft.base.Clock;
import io.lograft.base.FatalHandler;
import io.lograft.base.PeerSilence;
import io.lograft.base.real.SystemClock;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Looks after the Raft member ten times a second: a division that closed itself ends the node (the server around it would go
 * on and look healthy); {@link LeaderWatch} and {@link PeerConnections} act on silent members; and a snapshot is written from time
 * to time even where few entries come.
 */
final class RaftWatchdog {
    static final long PERIOD_MS = 100;

    private static final Logger LOG = LogManager.getLogger(RaftWatchdog.class);

    /** A member that was removed closes its division too, and says so once that is done. */
    private static final long CLOSED_LIMIT_MS = 3_000;

    private static final long SNAPSHOT_LIMIT_MS = 60_000;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final RaftStateMachine machine;
    private final FollowerRepair repair;
    private final FastElection election;
    private final RaftOptions options;
    private final FatalHandler fatal;
    private final ScheduledExecutorService timer;
    private final ClientId clientId = ClientId.randomId();
    private final Clock clock = new SystemClock();
    private final LeaderWatch leader;
    private final PeerConnections connections;
    private final FollowerConnections followers =
            new FollowerConnections(clock, this::probeFollower, this::disconnectFollower);

    private long openAtMs = clock.monotonicMs();
    private final PeerSilence closed = new PeerSilence(PERIOD_MS, openAtMs, openAtMs);
    private long leaderSeenAtMs = clock.monotonicMs();
    private long snapshotAtNanos = System.nanoTime();
    private long snapshotIndex;
    private long callId;
    private volatile boolean wasMember;

    RaftWatchdog(
            RaftServer.Division division,
            RaftStateMachine machine,
            FollowerRepair repair,
            SerialAppends appends,
            RaftOptions options,
            boolean tls,
            FatalHandler fatal) {
        this.server = division.getRaftServer();
        this.division = division;
        this.machine = machine;
        this.repair = repair;
        this.options = options;
        this.fatal = fatal;
        this.timer = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "raft-watchdog");
            thread.setDaemon(true);
            return thread;
        });
        this.election = new FastElection(server, division, appends, timer, options);
        ElectionTimeouts timeouts = new ElectionTimeouts(options, clock, division.getInfo()::isLeader);
        timeouts.install(division);
        this.leader = new LeaderWatch(division, timeouts, clock, options, this::gone);
        this.connections = new PeerConnections(clock, tls, peer -> PeerConnections.reset(server, peer));
        this.snapshotIndex = division.getInfo().getLastAppliedIndex();
    }

    /** Whether the configuration names this member, or did at an earlier check. From any thread. */
    boolean wasMember() {
        noteMembership();
        return wasMember;
    }

    private void noteMembership() {
        if (division.getRaftConf().getPeer(server.getId()) != null) {
            wasMember = true;
        }
    }

    void start() {
        noteMembership();
        timer.scheduleWithFixedDelay(this::look, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    /** The process of this node is gone. From any thread. */
    void gone(int nodeId) {
        post(() -> {
            leader.gone(nodeId);
            election.gone(nodeId, System.nanoTime());
        });
    }

    /** This member asks for a vote, so it is running. From any thread. */
    void running(RaftPeerId member) {
        post(() -> {
            connections.running(member);
            followers.running(member);
        });
    }

    /** See {@link FastElection#preVoteGranted}. */
    void preVoteGranted(long term) {
        election.preVoteGranted(term);
    }

    /** Whether the configured election timeout, without its backoff, would have ended this member's leadership. */
    boolean isCutOff() {
        return leader.majoritySilentMs() > options.electionTimeoutMaxMs();
    }

    private void post(Runnable event) {
        try {
            timer.execute(event);
        } catch (RejectedExecutionException stopped) {
            LOG.debug("The Raft watchdog has stopped, and ignores an event.");
        }
    }

    void stop() {
        timer.shutdown();
    }

    private void look() {
        try {
            LifeCycle.State state = division.getInfo().getLifeCycleState();
            if (state.isClosingOrClosed() || state == LifeCycle.State.EXCEPTION) {
                boolean forLong = closed.check(openAtMs, clock.monotonicMs()) > CLOSED_LIMIT_MS;
                if (forLong && !timer.isShutdown()) {
                    fatal.fatal("Raft is " + state + " while this node is running", null);
                }
                return;
            }
            openAtMs = clock.monotonicMs();
            leader.look();
            election.look();
            noteMembership();
            machine.noteEnd();
            repair.look(division, System.nanoTime());
            connections.look(silences());
            snapshotIfDue();
            followers.look(election.otherFollowers());
        } catch (RuntimeException unexpected) {
            LOG.warn("The Raft health check failed: {}", unexpected.toString());
        }
    }

    private void probeFollower(RaftPeerId peer) {
        LogSurvey.inBackground(() ->
                followers.found(peer, LogSurvey.probeBothConnections(division, peer, () -> followers.connected(peer))));
    }

    private void disconnectFollower(RaftPeerId peer) {
        if (election.otherFollowers().contains(peer)) {
            PeerConnections.reset(server, peer);
        }
    }

    /** A leader expects responses from its followers, and a member without a leader from all others. */
    private Map<RaftPeerId, Long> silences() {
        Map<RaftPeerId, Long> silentMs = new HashMap<>();
        if (division.getInfo().getLeaderId() != null) {
            leaderSeenAtMs = clock.monotonicMs();
            RoleInfoProto role = division.getInfo().getRoleInfoProto();
            for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
                // Ratis backdates the last responses of a new leader's followers.
                silentMs.put(
                        RaftPeerId.valueOf(follower.getId().getId()),
                        Math.min(follower.getLastRpcElapsedTimeMs(), role.getRoleElapsedTimeMs()));
            }
            return silentMs;
        }
        for (RaftPeer peer : division.getRaftConf().getCurrentPeers()) {
            silentMs.put(peer.getId(), clock.monotonicMs() - leaderSeenAtMs);
        }
        silentMs.remove(server.getId());
        return silentMs;
    }

    private void snapshotIfDue() {
        long now = System.nanoTime();
        long applied = division.getInfo().getLastAppliedIndex();
        if (now - snapshotAtNanos < TimeUnit.MILLISECONDS.toNanos(options.snapshotIntervalMs())
                || applied == snapshotIndex) {
            return;
        }
        snapshotAtNanos = now;
        snapshotIndex = applied;
        SnapshotManagementRequest request = SnapshotManagementRequest.newCreate(
                clientId, server.getId(), division.getMemberId().getGroupId(), ++callId, SNAPSHOT_LIMIT_MS, 1);
        server.snapshotManagementAsync(request);
    }
}
