package io.lograft.server.service;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.request.Pacer;
import org.jspecify.annotations.NullMarked;

/** A reply that waits until its caller's pause is over. */
@NullMarked
final class PacedReply<P> implements CallReply<P>, Pacer {
    private final CallReply<P> reply;
    private final EventLoop loop;
    private volatile long endMs = Long.MIN_VALUE;

    PacedReply(CallReply<P> reply, EventLoop loop) {
        this.reply = reply;
        this.loop = loop;
    }

    @Override
    public void pause(long delayMs) {
        endMs = loop.clock().monotonicMs() + delayMs;
    }

    @Override
    public void reply(P response) {
        afterPause(() -> reply.reply(response));
    }

    @Override
    public void fail(ErrorCode code, String message) {
        afterPause(() -> reply.fail(code, message));
    }

    private void afterPause(Runnable answer) {
        long nowMs = loop.clock().monotonicMs();
        if (endMs > nowMs) {
            loop.schedule(endMs - nowMs, answer);
        } else {
            answer.run();
        }
    }
}
