package io.lograft.metadata.ratis;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.jspecify.annotations.NullMarked;

/**
 * Sends acknowledged entries again if the follower keeps reporting that it lacks them, as one without {@link SerialAppends} can.
 * Ratis 3.3.0 would repeat a rejected heartbeat for minutes, and its backoff leaves no time for entries.
 */
@NullMarked
final class RewindingAppender extends GrpcLogAppender {
    /** A few rejections can be older than the acknowledgement, or concern duplicates. */
    private static final int STALE_REJECTIONS_MAX = 4;

    private long disputedIndex = -1;
    private long rejections;

    RewindingAppender(RaftServer.Division division, LeaderState state, FollowerInfo follower) {
        super(division, state, follower);
    }

    @Override
    protected synchronized long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        long matchIndex = getFollower().getMatchIndex();
        rejections = matchIndex == disputedIndex ? rejections + 1 : 1;
        disputedIndex = matchIndex;
        long next = super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
        return rejections > STALE_REJECTIONS_MAX ? Math.min(next, replyNextIndex) : next;
    }
}
