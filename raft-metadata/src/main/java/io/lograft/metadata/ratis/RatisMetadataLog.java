package io.lograft.metadata.ratis;

import io.lograft.base.ErrorCode;
import io.lograft.base.FatalHandler;
import io.lograft.base.LograftException;
import io.lograft.base.real.RealDisk;
import io.lograft.metadata.identity.LogEnd;
import io.lograft.metadata.identity.QuorumIdentity;
import io.lograft.metadata.identity.QuorumVoters;
import io.lograft.metadata.identity.RaftView;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.log.AppendCallback;
import io.lograft.metadata.log.AppendOutcome;
import io.lograft.metadata.log.ApplyResult;
import io.lograft.metadata.log.BarrierCallback;
import io.lograft.metadata.log.EntryCodec;
import io.lograft.metadata.log.Leadership;
import io.lograft.metadata.log.MetadataLog;
import io.lograft.metadata.log.MetadataLogListener;
import io.lograft.metadata.log.QuorumStatus;
import io.lograft.metadata.log.VoterChangeCallback;
import io.lograft.security.tls.NodeTls;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * The metadata log on one Raft server of Apache Ratis: one group, one directory, gRPC between the voters. Entries are
 * submitted inside the process, to the own server; a voter that does not lead answers NOT_LEADER and forwards nothing.
 * Ratis' threads call the listener and the callbacks, which only post to a loop of their own. {@link #start} and {@link
 * #close} block for a moment (files and ports are opened and closed); the rest never does.
 */
public final class RatisMetadataLog implements MetadataLog, RaftView, AutoCloseable {
    private static final Logger LOG = LogManager.getLogger(RatisMetadataLog.class);

    private static final long FAILED_START_CLOSE_MS = 500;

    private final QuorumIdentity identity;
    private final RatisVoters voters;
    private final RaftOptions options;
    private final Runnable beforeVoting;
    private final Runnable removed;
    private final FatalHandler fatal;
    private final RaftGroupId groupId;
    private final RaftPeerId self;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong nextCallId = new AtomicLong();
    private final FollowerRepair repair = new FollowerRepair();
    private final CommitBarriers barriers = new CommitBarriers(this);
    private volatile NodeTls tls;
    private volatile RaftPortGuard port;

    private volatile RaftServer server;
    private volatile RaftServer.Division division;
    private volatile RaftStateMachine stateMachine;
    private volatile RaftWatchdog watchdog;

    /**
     * @param beforeVoting called once the Raft directory exists and before this voter can vote: records durably that it
     *     has done so ({@code QuorumBootstrap.markStarted})
     * @param removed told when the quorum goes on without this voter, and Raft has ended here; on a thread of Ratis'
     * @param fatal told when Raft cannot go on; ends the process
     */
    public RatisMetadataLog(
            QuorumIdentity identity,
            QuorumVoters voters,
            RaftOptions options,
            Runnable beforeVoting,
            Runnable removed,
            FatalHandler fatal) {
        this.identity = identity;
        this.voters = new RatisVoters(identity, voters);
        this.options = options;
        this.beforeVoting = beforeVoting;
        this.removed = removed;
        this.fatal = fatal;
        this.groupId = RaftGroupId.valueOf(identity.groupId());
        this.self = RaftPeerId.valueOf(identity.peerId());
    }

    /** Secures the Raft port and the connections to other voters. Before {@link #start}. */
    public void useTls(NodeTls settings) {
        tls = settings;
    }

    /**
     * {@inheritDoc}
     *
     * @throws LograftException the port is taken, or the state on disk cannot be read
     */
    @Override
    public void start(MetadataLogListener listener) {
        RatisProcess.keepRatisFromExiting();
        RaftPort.requireFree(options);
        RaftStateMachine machine =
                new RaftStateMachine(new RealDisk(), listener, this::directoryExists, this::endedByOthers, fatal);
        stateMachine = machine;
        port = new RaftPortGuard(tls, this::beforeVote, this::onPreVoteGranted);
        SerialAppends appends = new SerialAppends();
        Parameters parameters = repair.parameters(appends);
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, port);
        if (tls != null) {
            RaftTls.configureDialling(tls, parameters);
        }
        try {
            RaftServer built = RaftServer.newBuilder()
                    .setServerId(self)
                    .setGroup(voters.firstGroup())
                    .setStateMachine(machine)
                    .setProperties(RatisSettings.of(options, identity.raftDirectory(), voters.foundedAlone()))
                    .setParameters(parameters)
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .setThreadGroup(new RatisProcess.FatalThreads(self.toString(), fatal))
                    .build();
            server = built;
            built.getServerRpc().addRaftPeers(voters.founders());
            built.start();
            division = built.getDivision(groupId);
        } catch (IOException | RuntimeException failed) {
            close();
            throw explained(failed);
        }
        watchdog = new RaftWatchdog(division, machine, repair, appends, options, tls != null, fatal);
        watchdog.start();
        listener.onLeadershipChanged();
        LOG.info("Raft member {} of group {} listens on port {}.", self, groupId.getUuid(), options.bindPort());
    }

    private void beforeVote(RequestVoteRequestProto vote) {
        RaftServer.Division current = division;
        if (current != null) {
            NewMemberVote.enable(current, vote);
        }
        RaftWatchdog watching = watchdog;
        if (watching != null) {
            watching.running(RaftPeerId.valueOf(vote.getServerRequest().getRequestorId()));
        }
    }

    private void onPreVoteGranted(long term) {
        RaftWatchdog watching = watchdog;
        if (watching != null) {
            watching.preVoteGranted(term);
        }
    }

    private void directoryExists() {
        DirectorySync.enable(identity.raftDirectory());
        beforeVoting.run();
    }

    private void endedByOthers() {
        watchdog.stop();
        LOG.info("Raft member {} stopped because it is not in the quorum's configuration.", self);
        removed.run();
    }

    /**
     * Whether this member has been in its own configuration since the start. Ratis also stops a new member whose election
     * timeout expires before the entry that adds it arrives, although the others may already count it.
     */
    public boolean wasMember() {
        return watchdog.wasMember();
    }

    /** Whether the last configuration here is the joint one of this member's removal, in which its vote still counts. */
    public boolean isLeaving() {
        return division.getRaftConf().getPreviousPeers().stream()
                .anyMatch(peer -> peer.getId().equals(self));
    }

    private LograftException explained(Exception failed) {
        for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
            if (cause instanceof LograftException known) {
                return known;
            }
        }
        return new LograftException(
                ErrorCode.STORAGE_ERROR,
                "Cannot start the metadata quorum's Raft member " + self + " in " + identity.raftDirectory()
                        + " on port "
                        + options.bindPort() + ": " + failed
                        + ". Check that no other process uses this metadata.dir, that its disk is healthy and has space.",
                failed);
    }

    @Override
    public void append(byte[] entry, AppendCallback callback) {
        if (entry.length > EntryCodec.ENTRY_BYTES_MAX) {
            // Ratis would make the leader step down, over and over if the caller insists.
            throw new IllegalArgumentException(
                    "an entry of " + entry.length + " bytes; the limit is " + EntryCodec.ENTRY_BYTES_MAX);
        }
        RaftServer.Division current = division;
        if (current == null || !current.getInfo().isLeaderReady()) {
            callback.onOutcome(AppendOutcome.failed(AppendOutcome.Kind.NOT_LEADER, "this voter does not lead"));
            return;
        }
        Message message = Message.valueOf(UnsafeByteOperations.unsafeWrap(entry));
        submit(message).whenComplete((reply, failure) -> callback.onOutcome(outcome(reply, failure)));
    }

    /**
     * Only an applied reply is certain. A leader that steps down answers NotLeader also for entries that are in the log
     * and may yet be committed.
     */
    private static AppendOutcome outcome(RaftClientReply reply, Throwable failure) {
        if (failure != null) {
            return AppendOutcome.failed(AppendOutcome.Kind.UNKNOWN, String.valueOf(failure.getMessage()));
        }
        if (reply.isSuccess()) {
            return AppendOutcome.committed(
                    ApplyResult.fromBytes(reply.getMessage().getContent().toByteArray()));
        }
        boolean neverLogged =
                reply.getLeaderNotReadyException() != null || reply.getLeaderSteppingDownException() != null;
        return AppendOutcome.failed(
                neverLogged ? AppendOutcome.Kind.NOT_LEADER : AppendOutcome.Kind.UNKNOWN,
                String.valueOf(reply.getException()));
    }

    @Override
    public void barrier(BarrierCallback callback) {
        barriers.pass(callback);
    }

    private CompletableFuture<RaftClientReply> submit(Message message) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(self)
                .setGroupId(groupId)
                .setCallId(nextCallId.incrementAndGet())
                .setType(RaftClientRequest.writeRequestType())
                .setMessage(message)
                .build();
        try {
            return server.submitClientRequestAsync(request);
        } catch (IOException | RuntimeException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    @Override
    public Leadership leadership() {
        RaftServer.Division current = division;
        if (current == null) {
            return new Leadership(0, false, -1);
        }
        DivisionInfo info = current.getInfo();
        long term = info.getCurrentTerm();
        boolean ready = info.isLeaderReady() && info.getCurrentTerm() == term;
        RaftPeerId leader = info.getLeaderId();
        return new Leadership(term, ready, leader == null ? -1 : nodeIdOf(leader));
    }

    @Override
    public QuorumStatus status() {
        RaftServer.Division current = division;
        return current == null
                ? new QuorumStatus(0, 0, 0, 0, List.of(), List.of())
                : RatisQuorum.statusOf(current, repair::matchIndex);
    }

    @Override
    public void transferLeadership() {
        RaftServer.Division current = division;
        if (current != null) {
            LeadershipTransfer.begin(server, current, clientId, nextCallId.incrementAndGet());
        }
    }

    @Override
    public void transferLeadership(int nodeId) {
        RaftServer.Division current = division;
        if (current != null) {
            current.getRaftConf().getCurrentPeers().stream()
                    .map(RaftPeer::getId)
                    .filter(peer -> nodeIdOf(peer) == nodeId)
                    .forEach(peer ->
                            LeadershipTransfer.to(peer, server, current, clientId, nextCallId.incrementAndGet()));
        }
    }

    @Override
    public List<Voter> voters() {
        RaftServer.Division current = division;
        return current == null ? List.of() : voters.of(current.getRaftConf());
    }

    @Override
    public LogEnd end() {
        RaftServer.Division current = division;
        if (current == null || !current.getInfo().isAlive()) {
            return LogEnd.UNKNOWN;
        }
        TermIndex last = current.getRaftLog().getLastEntryTermIndex();
        TermIndex newest = last == null ? stateMachine.getLastAppliedTermIndex() : last;
        return newest == null ? LogEnd.EMPTY : new LogEnd(newest.getTerm(), newest.getIndex());
    }

    @Override
    public void addVoter(Voter voter, VoterChangeCallback callback) {
        change(
                peers -> Stream.concat(peers.stream(), Stream.of(RatisVoters.peer(voter)))
                        .toList(),
                callback);
    }

    @Override
    public void removeVoter(int nodeId, VoterChangeCallback callback) {
        change(
                peers -> peers.stream()
                        .filter(peer -> nodeIdOf(peer.getId()) != nodeId)
                        .toList(),
                callback);
    }

    private void change(UnaryOperator<List<RaftPeer>> change, VoterChangeCallback callback) {
        RaftServer.Division current = division;
        if (current == null || !current.getInfo().isLeaderReady()) {
            callback.onOutcome("this voter does not lead");
            return;
        }
        VoterChange.submit(server, current, nextCallId.incrementAndGet(), change, callback);
    }

    /**
     * The process of this node is gone: a connection to it was refused. If it led the quorum, another leader is elected
     * without waiting for the election timeout. From any thread.
     */
    public void processGone(int nodeId) {
        RaftWatchdog current = watchdog;
        if (current != null) {
            current.gone(nodeId);
        }
    }

    @Override
    public boolean isCutOff() {
        RaftWatchdog current = watchdog;
        return current != null && current.isCutOff();
    }

    /** Ends without handing leadership over, as a crash does; what is on disk is complete. For tests. */
    void abandon() {
        stateMachine.expectClose();
        watchdog.stop();
        RaftServer current = server;
        server = null;
        RatisProcess.closeWithin(current, options.closeTimeoutMs());
        port.close();
    }

    /** The election timeout that Ratis uses now, at most. */
    int electionTimeoutMaxMs() {
        return division.properties().maxRpcTimeoutMs();
    }

    /** Where this member's log stands. */
    public RaftIndexes indexes() {
        RaftServer.Division current = division;
        if (current == null) {
            return RaftIndexes.NONE;
        }
        RaftLog entries = current.getRaftLog();
        return new RaftIndexes(
                entries.getNextIndex() - 1,
                entries.getLastCommittedIndex(),
                current.getInfo().getLastAppliedIndex(),
                entries.getSnapshotIndex());
    }

    /** What Ratis measures of this member; for the metrics endpoint. */
    public List<RaftMeter> meters() {
        return MetricRegistries.global() instanceof RatisMetricRegistries ours
                ? ours.meters(self.toString())
                : List.of();
    }

    /**
     * Passes leadership on if held, then closes Raft within the time that the options give. What is not closed then (Ratis
     * 3.3.0 can deadlock there, RATIS-2719) ends with the process; nothing is lost, since all that counts is on disk.
     */
    @Override
    public void close() {
        RaftStateMachine machine = stateMachine;
        if (machine != null) {
            machine.expectClose();
        }
        if (watchdog != null) {
            watchdog.stop();
        }
        RaftServer current = server;
        if (current != null) {
            server = null;
            LeadershipTransfer.await(current, division, clientId, nextCallId.incrementAndGet());
            RatisProcess.closeWithin(current, division == null ? FAILED_START_CLOSE_MS : options.closeTimeoutMs());
            machine.noteEnd();
        }
        if (port != null) {
            port.close();
        }
    }

    static int nodeIdOf(RaftPeerId peer) {
        return RatisVoters.nodeIdOf(peer);
    }
}
