package io.lograft.client.core;

import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Timer;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Assignment;
import io.lograft.proto.v1.CommitResult;
import io.lograft.proto.v1.Ended;
import io.lograft.proto.v1.JoinRequest;
import io.lograft.proto.v1.JoinResponse;
import io.lograft.proto.v1.Joined;
import io.lograft.proto.v1.KeepAlive;
import io.lograft.proto.v1.Leave;
import io.lograft.proto.v1.MemberStart;

/**
 * A member's stream to one coordinator. Says that the member is alive while there is nothing else to say. Owned by the
 * client's loop.
 */
final class GroupConnection implements LinkHandler<JoinResponse> {
    /** Who is the member. */
    interface Owner {
        void onJoined(GroupConnection connection, Joined joined);

        void onAssignment(GroupConnection connection, Assignment assignment);

        void onCommitted(CommitResult result);

        /**
         * The last call, unless the member ended it itself.
         *
         * @param coordinator who is to be asked instead, or null
         */
        void onEnd(GroupConnection connection, LograftException why, Address coordinator);
    }

    private static final long KEEP_ALIVE_MS_MIN = 100;

    private final Address address;
    private final long since;
    private final EventLoop loop;
    private final Owner owner;
    private Link<JoinRequest> link;
    private Timer timer;
    private long keepAliveMs;
    private long saidMs;
    private boolean joined;
    private boolean ended;

    GroupConnection(Address address, EventLoop loop, Owner owner) {
        this.address = address;
        this.loop = loop;
        this.owner = owner;
        this.since = loop.clock().monotonicMs();
    }

    Address address() {
        return address;
    }

    /** Whether the coordinator has let the member in here. */
    boolean isJoined() {
        return joined;
    }

    /** For how long it has been there, in ms. */
    long ageMs() {
        return loop.clock().monotonicMs() - since;
    }

    void open(Net net, long joinMs, MemberStart start) {
        timer = loop.schedule(
                joinMs, () -> abort(ErrorCode.TIMED_OUT, "it did not admit the member within " + joinMs + " ms"));
        link = net.open(address, Rpc.JOIN_GROUP, this, loop);
        send(JoinRequest.newBuilder().setStart(start).build());
    }

    void send(JoinRequest request) {
        if (!ended) {
            saidMs = loop.clock().monotonicMs();
            link.send(request);
        }
    }

    /** The member goes for good. */
    void leave() {
        send(JoinRequest.newBuilder().setLeave(Leave.getDefaultInstance()).build());
        close();
    }

    /** Ends the stream without a word: the member may come back. */
    void close() {
        if (!ended) {
            end();
            link.close();
        }
    }

    void abort(ErrorCode code, String why) {
        if (!ended) {
            end();
            link.closeWithError(code, why);
            owner.onEnd(this, new LograftException(code, "the coordinator " + address + ": " + why), null);
        }
    }

    @Override
    public void onMessage(JoinResponse message) {
        if (ended) {
            return;
        }
        switch (message.getResponseCase()) {
            case JOINED -> begin(message.getJoined());
            case ASSIGNMENT -> owner.onAssignment(this, message.getAssignment());
            case COMMITTED -> owner.onCommitted(message.getCommitted());
            case ENDED -> onEnded(message.getEnded());
            case RESPONSE_NOT_SET -> {
                return; // Of a newer version.
            }
        }
    }

    @Override
    public void onClosed(Closed cause) {
        if (!ended) {
            end();
            LograftException why = cause.code() == ErrorCode.NONE
                    ? new LograftException(
                            ErrorCode.UNREACHABLE,
                            "the coordinator " + address + " closed the stream without a response")
                    : Failures.of(cause);
            owner.onEnd(this, why, null);
        }
    }

    private void begin(Joined message) {
        joined = true;
        keepAliveMs = Math.max(KEEP_ALIVE_MS_MIN, message.getKeepAliveIntervalMs());
        timer.cancel();
        keepAlive();
        owner.onJoined(this, message);
    }

    private void onEnded(Ended message) {
        end();
        link.close();
        owner.onEnd(this, Failures.of(message.getError()), CoordinatorRoute.address(message.getCoordinator()));
    }

    private void keepAlive() {
        if (ended) {
            return;
        }
        long silentMs = loop.clock().monotonicMs() - saidMs;
        if (silentMs >= keepAliveMs) {
            send(JoinRequest.newBuilder()
                    .setKeepAlive(KeepAlive.getDefaultInstance())
                    .build());
            silentMs = 0;
        }
        timer = loop.schedule(keepAliveMs - silentMs, this::keepAlive);
    }

    private void end() {
        ended = true;
        timer.cancel();
    }
}
