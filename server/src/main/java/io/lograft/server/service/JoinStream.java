package io.lograft.server.service;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Peer;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupMemberListener;
import io.lograft.dataplane.api.group.GroupMembership;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.MemberAssignment;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.proto.v1.CommitRequest;
import io.lograft.proto.v1.CommitResult;
import io.lograft.proto.v1.Ended;
import io.lograft.proto.v1.JoinRequest;
import io.lograft.proto.v1.JoinResponse;
import io.lograft.proto.v1.Joined;
import io.lograft.proto.v1.MemberStart;
import java.util.List;

/**
 * One member's stream: passes on what the member says to the group's coordinator, and what that answers, each in its order.
 * Owned by the connection's loop, to which the coordinator's answers change over. A member that does not take what it is
 * told is not listened to either, so that its session ends.
 */
final class JoinStream implements LinkHandler<JoinRequest> {
    /** Commits that may wait for their results. */
    static final int COMMITS_MAX = 100;

    /** So many signs of life fit the session timeout. */
    private static final int KEEP_ALIVES_PER_SESSION = 4;

    private final Caller caller;
    private final GroupCoordinator coordinator;
    private final GroupMessages messages;
    private final CoordinatorHints hints;
    private final RequestListener listener;
    private final Link<JoinResponse> link;
    private final EventLoop loop;

    private String group;
    private GroupMembership membership;
    private int commits;
    private boolean reading = true;
    private boolean left;
    private boolean over;

    /** Who speaks; only a gateway, on the node port, may name another host than its own. */
    record Caller(Link<JoinResponse> link, Peer peer, EventLoop loop, boolean isGateway) {}

    JoinStream(
            Caller caller,
            GroupCoordinator coordinator,
            GroupMessages messages,
            CoordinatorHints hints,
            RequestListener listener) {
        this.caller = caller;
        this.coordinator = coordinator;
        this.messages = messages;
        this.hints = hints;
        this.listener = listener;
        this.link = caller.link();
        this.loop = caller.loop();
    }

    // ---- what the member says

    @Override
    public void onMessage(JoinRequest request) {
        if (over || left) {
            return;
        }
        if (request.hasStart() != (membership == null)) {
            refuse(membership == null ? "the first request has no start" : "only the first request may have a start");
            return;
        }
        try {
            take(request);
        } catch (LograftException malformed) {
            refuse(malformed.getMessage());
        }
    }

    private void take(JoinRequest request) {
        switch (request.getRequestCase()) {
            case START -> start(request.getStart());
            case RELEASED -> membership.released(request.getReleased().getAssignment());
            case COMMIT -> commit(request.getCommit());
            case SUBSCRIPTION -> membership.subscribe(GroupMessages.subscription(request.getSubscription()));
            case KEEP_ALIVE, REQUEST_NOT_SET -> membership.onAlive();
            case LEAVE -> leave();
        }
    }

    private void start(MemberStart start) {
        group = start.getGroup();
        String host = caller.isGateway() && !start.getClientHost().isEmpty()
                ? start.getClientHost()
                : caller.peer().address();
        membership = coordinator.join(GroupMessages.start(start, host), new Told());
    }

    private void commit(CommitRequest request) {
        CommitReply reply = new CommitReply(request.getCorrelationId());
        if (++commits > COMMITS_MAX) {
            membership.onAlive();
            reply.onError(
                    ErrorCode.THROTTLED,
                    COMMITS_MAX + " commits of this member wait for their results; wait for one of them",
                    LeaderHint.UNKNOWN);
            return;
        }
        membership.commit(GroupMessages.offsets(request.getOffsetsList()), reply);
    }

    /** Commits that were sent before still get their results. */
    private void leave() {
        left = true;
        membership.leave();
        closeIfDone();
    }

    private void closeIfDone() {
        if (left && commits == 0 && !over) {
            over = true;
            link.close();
        }
    }

    private void refuse(String problem) {
        if (membership != null) {
            membership.disconnected();
        }
        end(ErrorCode.INVALID_REQUEST, problem + "; see group.proto", LeaderHint.UNKNOWN);
    }

    @Override
    public void onReady() {
        gateReading();
    }

    @Override
    public void onClosed(Closed cause) {
        if (!over && !left && membership != null) {
            membership.disconnected();
        }
        over = true;
    }

    // ---- what it is told

    private void send(JoinResponse.Builder response) {
        if (!over) {
            link.send(response.build());
            gateReading();
        }
    }

    private void gateReading() {
        if (!over && link.isReady() != reading) {
            reading = link.isReady();
            link.setReading(reading);
        }
    }

    private void end(ErrorCode error, String message, LeaderHint coordinatorTold) {
        if (over) {
            return;
        }
        Ended.Builder ended = Ended.newBuilder().setError(Messages.error(error, message));
        if (error == ErrorCode.NOT_COORDINATOR) {
            ended.setCoordinator(Hints.message(hints.best(group, coordinatorTold)));
        }
        send(JoinResponse.newBuilder().setEnded(ended));
        over = true;
        link.close();
    }

    /** Hears of the membership on the loop of the group's partition. */
    private final class Told implements GroupMemberListener {
        private final long arrivedNs = loop.clock().monotonicNs();
        private boolean joined;

        @Override
        public void onJoined(int sessionTimeoutMs, String assignor) {
            answered(ErrorCode.NONE);
            Joined.Builder message = Joined.newBuilder()
                    .setKeepAliveIntervalMs(sessionTimeoutMs / KEEP_ALIVES_PER_SESSION)
                    .setSessionTimeoutMs(sessionTimeoutMs)
                    .setAssignor(assignor);
            loop.execute(() -> send(JoinResponse.newBuilder().setJoined(message)));
        }

        @Override
        public void onAssignment(MemberAssignment assignment) {
            loop.execute(() -> send(JoinResponse.newBuilder().setAssignment(messages.assignment(assignment))));
        }

        @Override
        public void onEnded(ErrorCode error, String message, LeaderHint coordinatorTold) {
            if (!joined) {
                answered(error);
            }
            loop.execute(() -> end(error, message, coordinatorTold));
        }

        private void answered(ErrorCode error) {
            joined = true;
            listener.onAnswered(RequestKind.JOIN_GROUP, loop.clock().monotonicNs() - arrivedNs, error);
        }
    }

    /** Hears what became of one commit on the loop of the group's partition. */
    private final class CommitReply implements GroupReply<List<RefusedOffset>> {
        private final long correlationId;
        private final long arrivedNs = loop.clock().monotonicNs();

        private CommitReply(long correlationId) {
            this.correlationId = correlationId;
        }

        @Override
        public void onReply(List<RefusedOffset> refused) {
            answered(
                    refused.isEmpty() ? ErrorCode.NONE : refused.get(0).error(),
                    result().addAllRefused(GroupMessages.refused(refused)));
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint coordinatorTold) {
            answered(error, result().setError(Messages.error(error, message)));
        }

        private CommitResult.Builder result() {
            return CommitResult.newBuilder().setCorrelationId(correlationId);
        }

        private void answered(ErrorCode error, CommitResult.Builder result) {
            listener.onAnswered(RequestKind.COMMIT_OFFSETS, loop.clock().monotonicNs() - arrivedNs, error);
            loop.execute(() -> {
                commits--;
                send(JoinResponse.newBuilder().setCommitted(result));
                closeIfDone();
            });
        }
    }
}
