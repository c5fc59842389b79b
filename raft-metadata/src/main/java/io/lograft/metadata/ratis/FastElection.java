package io.lograft.metadata.ratis;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Lets a follower campaign at once when it is known, not merely feared, that the leader's process is gone: a connection to
 * it was refused. Uses what Ratis has for handing leadership over, as if the dead leader had asked for it. Always safe: an
 * election is decided by votes and logs; at worst a living leader is replaced. The surviving voters stand one after the other,
 * lowest id first, so that the vote is not split; a later one stands only if none before it has won. A survivor whose log is behind
 * does not stand: it would lose, and raise the term, after which Ratis refuses this shortcut to the others. For the same reason,
 * none stands before a majority has answered its survey, or against a candidate that has its pre-vote.
 * If nobody wins this way, Raft's own timeout decides. On the watchdog's thread.
 */
final class FastElection {
    private static final Logger LOG = LogManager.getLogger(FastElection.class);
    private static final long PAUSE_MS = 2_000;

    /** An election takes some 20 to 100 ms; the next survivor leaves this one so much time. */
    private static final long TURN_MS = 200;

    private static final long APPEND_WAIT_MS = 5;
    private static final long RETRY_MS = 20;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final SerialAppends appends;
    private final ScheduledExecutorService timer;
    private final long surveyMs;
    private final long timeoutNanos;

    private boolean tried;
    private long triedAtNanos;
    private volatile PreVote granted = new PreVote(-1, 0);

    /** Ratis forgets its leader when the election timeout expires, which can precede the refused connection. */
    private RaftPeerId lastLeader;

    private long lastLeaderTerm;

    private record PreVote(long term, long atNanos) {}

    FastElection(
            RaftServer server,
            RaftServer.Division division,
            SerialAppends appends,
            ScheduledExecutorService timer,
            RaftOptions options) {
        this.surveyMs = options.electionTimeoutMinMs() / 2;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(options.electionTimeoutMinMs());
        this.server = server;
        this.division = division;
        this.appends = appends;
        this.timer = timer;
    }

    /** The voters that do not lead, but for this one; empty unless this one follows a leader. */
    List<RaftPeerId> otherFollowers() {
        RaftPeerId leader = division.getInfo().getLeaderId();
        return leader == null || leader.equals(server.getId()) ? List.of() : otherFollowers(leader);
    }

    private List<RaftPeerId> otherFollowers(RaftPeerId leader) {
        return division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(peer -> !peer.equals(leader) && !peer.equals(server.getId()))
                .toList();
    }

    /** Notes who leads. */
    void look() {
        long term = division.getInfo().getCurrentTerm();
        RaftPeerId leader = division.getInfo().getLeaderId();
        if (leader != null || term != lastLeaderTerm) {
            lastLeader = leader;
            lastLeaderTerm = term;
        }
    }

    /** This member has granted a pre-vote while it was in this term. From any thread. */
    void preVoteGranted(long term) {
        granted = new PreVote(term, System.nanoTime());
    }

    /** If the node led the quorum, this member campaigns when its turn comes. */
    void gone(int node, long nowNanos) {
        look();
        RaftPeerId leader = lastLeader;
        boolean recently = tried && nowNanos - triedAtNanos < TimeUnit.MILLISECONDS.toNanos(PAUSE_MS);
        if (leader == null || RatisMetadataLog.nodeIdOf(leader) != node || recently || leader.equals(server.getId())) {
            return;
        }
        tried = true;
        triedAtNanos = nowNanos;
        survey(leader, lastLeaderTerm);
    }

    private void retry(Runnable step, long delayMs) {
        if (System.nanoTime() - triedAtNanos < TimeUnit.MILLISECONDS.toNanos(PAUSE_MS)) {
            timer.schedule(step, delayMs, TimeUnit.MILLISECONDS);
        }
    }

    private void survey(RaftPeerId leader, long term) {
        if (division.getInfo().getCurrentTerm() != term) {
            return;
        }
        // Written after the election, the former leader's entries would replace the new one's.
        if (!appends.isIdle()) {
            timer.schedule(() -> survey(leader, term), APPEND_WAIT_MS, TimeUnit.MILLISECONDS);
            return;
        }
        TermIndex own = division.getRaftLog().getLastEntryTermIndex();
        List<RaftPeerId> others = otherFollowers(leader);
        Map<RaftPeerId, TermIndex> ends = LogSurvey.ask(division, others, surveyMs);
        if (own == null || ends.values().stream().anyMatch(end -> end.compareTo(own) > 0)) {
            return;
        }
        int voters = others.size() + 2;
        if (2 * (ends.size() + 1) <= voters) {
            retry(() -> survey(leader, term), RETRY_MS);
            return;
        }
        int ownId = RatisMetadataLog.nodeIdOf(server.getId());
        long before = others.stream()
                .filter(peer -> RatisMetadataLog.nodeIdOf(peer) < ownId
                        && ends.getOrDefault(peer, own).equals(own))
                .count();
        timer.schedule(() -> stand(leader, term), TURN_MS * before, TimeUnit.MILLISECONDS);
    }

    private void stand(RaftPeerId gone, long term) {
        if (division.getInfo().getCurrentTerm() != term) {
            return;
        }
        if (!appends.isIdle()) {
            survey(gone, term);
            return;
        }
        PreVote last = granted;
        boolean rival = last.term() == term && System.nanoTime() - last.atNanos() < timeoutNanos;
        if (rival || division.getInfo().isCandidate()) {
            retry(() -> stand(gone, term), RETRY_MS);
            return;
        }
        RaftPeerId leader = division.getInfo().getLeaderId();
        TermIndex newest = division.getRaftLog().getLastEntryTermIndex();
        boolean replaced = leader != null && !leader.equals(gone);
        if (!replaced && newest != null && division.getInfo().isFollower()) {
            LOG.info("The quorum's leader, {}, is down; member {} starts an election.", gone, server.getId());
            campaign(gone, newest);
        }
    }

    private void campaign(RaftPeerId leader, TermIndex newest) {
        RaftGroupMemberId dead =
                RaftGroupMemberId.valueOf(leader, division.getMemberId().getGroupId());
        StartLeaderElectionRequestProto request = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(ClientProtoUtils.toRaftRpcRequestProtoBuilder(dead, server.getId()))
                .setLeaderLastEntry(newest.toProto())
                .build();
        try {
            if (!server.startLeaderElection(request).getServerReply().getSuccess()) {
                LOG.info("Another election has begun; member {} does not start one.", server.getId());
            }
        } catch (IOException leftToTheTimeout) {
            LOG.info("The election is left to Raft's own timeout: {}.", leftToTheTimeout.toString());
        }
    }
}
