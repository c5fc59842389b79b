package io.lograft.metadata.ratis;

import io.lograft.base.Clock;
import java.util.function.IntConsumer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells false alarms from dead leaders. A follower probes a leader that is silent for the configured election timeout: a response
 * makes the timeouts back off, and a refused connection starts an election at once, however far they have backed off. A leader
 * backs off when its majority responds late, and steps down when it stays silent. On the watchdog's thread.
 */
@NullMarked
final class LeaderWatch {
    private final RaftServer.Division division;
    private final ElectionTimeouts timeouts;
    private final Clock clock;
    private final long suspectMs;
    private final IntConsumer onGone;

    private boolean leaderSeen;
    private @Nullable RaftPeerId followed;
    private long heardMs;
    private int goneNode = -1;
    private long goneInTerm;
    private volatile long majoritySilentMs;

    /** One response counts for each silence: a member that has stepped down responds too, but sends no more heartbeats. */
    private volatile boolean probed;

    /** {@code onGone} takes the node ID of a leader that refuses connections, on any thread. */
    LeaderWatch(
            RaftServer.Division division,
            ElectionTimeouts timeouts,
            Clock clock,
            RaftOptions options,
            IntConsumer onGone) {
        this.division = division;
        this.timeouts = timeouts;
        this.clock = clock;
        this.suspectMs = options.electionTimeoutMinMs();
        this.onGone = onGone;
        this.heardMs = clock.monotonicMs();
    }

    void look() {
        timeouts.running();
        RoleInfoProto role = division.getInfo().getRoleInfoProto();
        RaftPeerId leader = division.getInfo().getLeaderId();
        leaderSeen |= leader != null;
        if (!leaderSeen) {
            awaitFirstLeader();
            heardMs = clock.monotonicMs();
        }
        boolean laterTerm = division.getInfo().getCurrentTerm() > goneInTerm;
        if (leader != null && (laterTerm || RatisMetadataLog.nodeIdOf(leader) != goneNode)) {
            goneNode = -1;
            timeouts.leaderGone(false);
        }
        if (role.hasLeaderInfo()) {
            followed = null;
            watchMajority(role);
            heardMs = clock.monotonicMs() - majoritySilentMs;
        } else {
            majoritySilentMs = 0;
            watchLeader(role, leader);
        }
        timeouts.leaderHeardAt(heardMs);
    }

    /** For how long this leader has had no response from a majority; 0 on a follower. From any thread. */
    long majoritySilentMs() {
        return majoritySilentMs;
    }

    /** The process of this node is gone. */
    void gone(int nodeId) {
        if (followed != null && RatisMetadataLog.nodeIdOf(followed) == nodeId) {
            goneNode = nodeId;
            goneInTerm = division.getInfo().getCurrentTerm();
            timeouts.leaderGone(true);
        }
    }

    /** Until the first leader, Ratis reads its timeouts from other settings. Its first wait has begun already, and stays short. */
    private void awaitFirstLeader() {
        timeouts.starting();
        RaftProperties properties = division.getRaftServer().getProperties();
        TimeDuration min = timeouts.minRpcTimeout();
        TimeDuration max = timeouts.maxRpcTimeout();
        if (max.compareTo(RaftServerConfigKeys.Rpc.firstElectionTimeoutMax(properties)) > 0) {
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, max);
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, min);
        }
    }

    private void watchMajority(RoleInfoProto role) {
        long[] silences = role.getLeaderInfo().getFollowerInfoList().stream()
                .mapToLong(ServerRpcProto::getLastRpcElapsedTimeMs)
                .sorted()
                .toArray();
        // Ratis backdates the last responses of a new leader's followers.
        long silentMs =
                silences.length == 0 ? 0 : Math.min(silences[(silences.length - 1) / 2], role.getRoleElapsedTimeMs());
        if (majoritySilentMs > suspectMs && silentMs < majoritySilentMs) {
            timeouts.survived("The quorum's majority was silent", majoritySilentMs);
        }
        majoritySilentMs = silentMs;
        // Each append postpones Ratis' own check, and followers that still receive heartbeats elect no successor.
        if (silentMs > timeouts.maxRpcTimeoutMs() && couldElectSuccessor(silences, suspectMs)) {
            LogSurvey.checkOwnLeadership(division);
        }
    }

    /**
     * Whether enough followers for an election fell silent together. Otherwise the quorum needs this member, and stepping down
     * early would only prolong a follower's pause.
     */
    static boolean couldElectSuccessor(long[] sortedSilencesMs, long togetherMs) {
        int followers = sortedSilencesMs.length;
        int majority = (followers + 1) / 2 + 1;
        return majority <= followers && sortedSilencesMs[majority - 1] - sortedSilencesMs[majority - 2] <= togetherMs;
    }

    private void watchLeader(RoleInfoProto role, @Nullable RaftPeerId leader) {
        long now = clock.monotonicMs();
        if (leader != null && role.hasFollowerInfo()) {
            followed = leader;
            heardMs = now - role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs();
        }
        RaftPeerId suspect = followed;
        long sinceMs = heardMs;
        if (now - sinceMs <= suspectMs) {
            probed = false;
        } else if (suspect != null && !probed && now - sinceMs < timeouts.longestMs()) {
            probed = true;
            LogSurvey.inBackground(() -> probe(suspect, sinceMs));
        }
    }

    private void probe(RaftPeerId suspect, long sinceMs) {
        switch (LogSurvey.probe(division, suspect)) {
            case ALIVE -> timeouts.leaderAlive(suspect.toString(), sinceMs);
            case GONE -> onGone.accept(RatisMetadataLog.nodeIdOf(suspect));
            case SILENT -> probed = false;
        }
    }
}
