package io.lograft.client.core;

import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.Timer;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.WatchMetadataRequest;
import io.lograft.proto.v1.WatchMetadataResponse;

/**
 * A metadata watch on one node. After each question it expects an answer: silence for {@code hedgeMs} is reported, and
 * silence for {@code attemptMs} ends it. Owned by the client's loop.
 */
final class WatchAttempt implements LinkHandler<WatchMetadataResponse> {
    /** Who tries. */
    interface Owner {
        void onAnswer(WatchAttempt attempt, WatchMetadataResponse message);

        void onSilence(WatchAttempt attempt);

        void onEnd(WatchAttempt attempt, Closed cause);
    }

    private final Address address;
    private final WatchTimeouts pace;
    private final EventLoop loop;
    private final Owner owner;
    private Link<WatchMetadataRequest> link;
    private boolean ended;
    private boolean heard;
    private boolean overdue;

    private long heardMs;
    private long askedMs;
    private Timer silence;
    private Timer limit;

    WatchAttempt(Address address, WatchTimeouts pace, EventLoop loop, Owner owner) {
        this.address = address;
        this.pace = pace;
        this.loop = loop;
        this.owner = owner;
    }

    Address address() {
        return address;
    }

    void open(Net net, WatchMetadataRequest request) {
        heardMs = loop.clock().monotonicMs();
        link = net.open(address, Rpc.WATCH_METADATA, this, loop);
        ask(request);
    }

    void ask(WatchMetadataRequest request) {
        if (ended) {
            return;
        }
        link.send(request);
        if (silence == null) {
            askedMs = loop.clock().monotonicMs();
            long limitMs = pace.attemptMs();
            silence = loop.schedule(pace.hedgeMs(), () -> owner.onSilence(this));
            long overdueMs = Math.min(limitMs, pace.overdueMs());
            limit = loop.schedule(overdueMs, () -> onOverdue(limitMs - overdueMs, limitMs));
        }
    }

    long silentMs() {
        return loop.clock().monotonicMs() - heardMs;
    }

    /** While the pace is slow, pushed changes do not replace a ping: only a response can show that the cluster is fast again. */
    boolean needsPing() {
        long sinceMs = pace.isSlow() ? askedMs : heardMs;
        return silence == null && loop.clock().monotonicMs() - sinceMs >= pace.pingMs();
    }

    boolean isOverdue() {
        return overdue;
    }

    /** Whether it ever said anything. */
    boolean heard() {
        return heard;
    }

    /** Whether it has owed an answer for long enough to ask another node. */
    boolean owesAnswer() {
        return silence != null && loop.clock().monotonicMs() - askedMs >= pace.hedgeMs();
    }

    void close() {
        if (!ended) {
            end();
            // There is none when the network broke while it was to be opened.
            if (link != null) {
                link.close();
            }
        }
    }

    void refuse(ErrorCode code, String why) {
        end();
        link.closeWithError(code, why);
    }

    @Override
    public void onMessage(WatchMetadataResponse message) {
        if (ended) {
            return;
        }
        heardMs = loop.clock().monotonicMs();
        if (silence != null && message.getComplete()) {
            pace.onResponse(askedMs, heardMs, !heard);
        }
        heard = true;
        overdue = false;

        cancelTimers();
        owner.onAnswer(this, message);
    }

    @Override
    public void onClosed(Closed cause) {
        if (!ended) {
            end();
            owner.onEnd(this, cause);
        }
    }

    private void onOverdue(long leftMs, long limitMs) {
        if (leftMs == 0) {
            giveUp(limitMs);
            return;
        }
        overdue = true;
        limit = loop.schedule(leftMs, () -> giveUp(limitMs));
        owner.onSilence(this);
    }

    private void giveUp(long limitMs) {
        if (!ended) {
            pace.onTimeout(limitMs);
            String why = "no response within " + limitMs + " ms";
            refuse(ErrorCode.TIMED_OUT, why);
            owner.onEnd(this, new Closed(ErrorCode.TIMED_OUT, false, why));
        }
    }

    private void end() {
        ended = true;
        cancelTimers();
    }

    private void cancelTimers() {
        if (silence != null) {
            silence.cancel();
            limit.cancel();
            silence = null;
            limit = null;
        }
    }
}
