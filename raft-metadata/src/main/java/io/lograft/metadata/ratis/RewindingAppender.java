package io.lograft.metadata.ratis;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Replicates to one follower, and corrects its position where Ratis 3.3.0 would keep a wrong one. */
@NullMarked
final class RewindingAppender extends GrpcLogAppender {
    /** A few rejections can be older than the acknowledgement, or concern duplicates. */
    private static final int STALE_REJECTIONS_MAX = 4;

    private static final long JOIN_CHECK_MS = 500;

    private final AtomicLong resendFrom = new AtomicLong(Long.MAX_VALUE);
    private long disputedIndex = -1;
    private long rejections;

    RewindingAppender(RaftServer.Division division, LeaderState state, FollowerInfo follower) {
        super(division, state, follower);
        if (state.isFollowerBootstrapping(follower) && division.getRaftConf().getPeer(follower.getId()) != null) {
            resumeAsVoter(follower, division.getRaftLog().getNextIndex() - 1);
        }
    }

    /** After an appender has failed, Ratis treats its voter as a joining member: it sends a snapshot, and ignores a higher term. */
    private static void resumeAsVoter(FollowerInfo follower, long nextIndex) {
        try {
            Method catchUp = follower.getClass().getDeclaredMethod("catchUp");
            catchUp.setAccessible(true);
            catchUp.invoke(follower);
        } catch (ReflectiveOperationException refused) {
            throw new LinkageError("this version of Ratis is not supported", refused);
        }
        follower.setNextIndex(nextIndex);
    }

    @Override
    public void run() throws IOException {
        try {
            super.run();
        } catch (IOException | RuntimeException failure) {
            awaitEndOfJoin();
            throw failure;
        }
    }

    /**
     * Ratis removes a joining member's failed appender without replacing it, and then makes the member a voter that is sent nothing.
     * While this one stays, silent, the staging timeout fails the change instead.
     */
    private void awaitEndOfJoin() {
        try {
            while (isRunning() && getServer().getRaftConf().getPeer(getFollowerId()) == null) {
                // Makes Ratis check the timeout, which it otherwise does only when idle.
                getLeaderState().onFollowerSuccessAppendEntries(getFollower());
                Thread.sleep(JOIN_CHECK_MS);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Takes effect with the next request, under Ratis' lock. From any thread. */
    void resendFrom(long index) {
        resendFrom.set(index);
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        long index = resendFrom.getAndSet(Long.MAX_VALUE);
        if (index > getFollower().getMatchIndex() && index < getFollower().getNextIndex()) {
            getFollower().setNextIndex(index);
        }
        return super.newAppendEntriesRequest(callId, heartbeat);
    }

    /**
     * Sends acknowledged entries again if the follower keeps reporting that it lacks them, as one without {@link SerialAppends} can.
     * Ratis would repeat a rejected heartbeat for minutes, and its backoff leaves no time for entries.
     */
    @Override
    protected synchronized long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        long matchIndex = getFollower().getMatchIndex();
        rejections = matchIndex == disputedIndex ? rejections + 1 : 1;
        disputedIndex = matchIndex;
        if (rejections == STALE_REJECTIONS_MAX + 1) {
            // The next backoff could outlast the follower's election timeout.
            getFollower().getErrorState().updateErrorCount(false);
        }
        long next = super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
        return rejections > STALE_REJECTIONS_MAX ? Math.min(next, replyNextIndex) : next;
    }
}
