package io.lograft.server.service;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.group.GroupApi;
import io.lograft.broker.group.GroupMessages;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Hints;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Refusal;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupMemberListener;
import io.lograft.dataplane.api.group.GroupMembership;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSubscription;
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
    private final BrokerApi broker;
    private final GroupApi groups;
    private final Link<JoinResponse> link;
    private final EventLoop loop;

    private String group;
    private GroupMembership membership;
    private GroupSubscription subscription;
    private Timer accessWatch;
    private int commits;
    private boolean reading = true;
    private boolean left;
    private boolean over;

    JoinStream(BrokerApi broker, Caller caller, Link<JoinResponse> link, EventLoop loop) {
        this.broker = broker;
        this.groups = broker.groups();
        this.caller = caller;
        this.link = link;
        this.loop = loop;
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
            case SUBSCRIPTION ->
                subscribe(GroupMessages.subscription(request.getSubscription(), groups.subscriber(caller)));
            case KEEP_ALIVE, REQUEST_NOT_SET -> membership.onAlive();
            case LEAVE -> leave();
        }
    }

    private void start(MemberStart start) {
        group = start.getGroup();
        // Only a gateway may name another host than its own.
        String host = caller.listener().equals(Listener.NODE)
                        && !start.getClientHost().isEmpty()
                ? start.getClientHost()
                : caller.peer().address();
        var member = GroupMessages.start(start, host, groups.subscriber(caller));
        subscription = member.subscription();
        accessWatch = broker.onAccessChange(loop, this::reauthorize);
        membership = groups.join(caller, loop, member, new Told());
        left = membership == null;
    }

    private void subscribe(GroupSubscription wanted) {
        subscription = wanted;
        reauthorize();
        if (!over) {
            membership.subscribe(wanted);
        }
    }

    private void reauthorize() {
        Refusal refusal = over || left ? null : groups.membershipRefusal(caller, group, subscription);
        if (refusal != null) {
            membership.disconnected();
            end(refusal.code(), refusal.message(), LeaderHint.UNKNOWN);
        }
    }

    private void commit(CommitRequest request) {
        List<GroupOffset> offsets = groups.messages().offsetsToCommit(request.getOffsetsList());
        commits++;
        groups.commit(caller, loop, group, offsets, this::commit, new CommitReply(request.getCorrelationId()));
    }

    private void commit(List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        if (commits > COMMITS_MAX) {
            membership.onAlive();
            reply.onError(
                    ErrorCode.THROTTLED,
                    COMMITS_MAX + " commits of this member wait for their results; wait for one of them",
                    LeaderHint.UNKNOWN);
            return;
        }
        membership.commit(offsets, reply);
    }

    /** Commits that were sent before still get their results. */
    private void leave() {
        left = true;
        membership.leave();
        closeIfDone();
    }

    private void closeIfDone() {
        if (left && commits == 0 && !over) {
            finish();
            link.close();
        }
    }

    private void finish() {
        over = true;
        if (accessWatch != null) {
            accessWatch.cancel();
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
        finish();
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
            ended.setCoordinator(Hints.message(groups.coordinatorOf(caller, group, coordinatorTold)));
        }
        send(JoinResponse.newBuilder().setEnded(ended));
        finish();
        link.close();
    }

    /** Hears of the membership on the loop of the group's partition. */
    private final class Told implements GroupMemberListener {

        @Override
        public void onJoined(int sessionTimeoutMs, String assignor) {

            Joined.Builder message = Joined.newBuilder()
                    .setKeepAliveIntervalMs(sessionTimeoutMs / KEEP_ALIVES_PER_SESSION)
                    .setSessionTimeoutMs(sessionTimeoutMs)
                    .setAssignor(assignor);
            loop.execute(() -> send(JoinResponse.newBuilder().setJoined(message)));
        }

        @Override
        public void onAssignment(MemberAssignment assignment) {
            loop.execute(() -> send(
                    JoinResponse.newBuilder().setAssignment(groups.messages().assignment(assignment))));
        }

        @Override
        public void onEnded(ErrorCode error, String message, LeaderHint coordinatorTold) {

            loop.execute(() -> end(error, message, coordinatorTold));
        }
    }

    /** Hears what became of one commit on the loop of the group's partition. */
    private final class CommitReply implements GroupReply<List<RefusedOffset>> {
        private final long correlationId;

        private CommitReply(long correlationId) {
            this.correlationId = correlationId;
        }

        @Override
        public void onReply(List<RefusedOffset> refused) {
            answered(result().addAllRefused(GroupMessages.refused(refused)));
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint coordinatorTold) {
            answered(result().setError(Messages.error(error, message)));
        }

        private CommitResult.Builder result() {
            return CommitResult.newBuilder().setCorrelationId(correlationId);
        }

        private void answered(CommitResult.Builder result) {

            loop.execute(() -> {
                commits--;
                send(JoinResponse.newBuilder().setCommitted(result));
                closeIfDone();
            });
        }
    }
}
