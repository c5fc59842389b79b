package io.lograft.server.service;

import com.google.protobuf.MessageLite;
import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.memory.InFlightBudget;
import io.lograft.broker.request.Throttler;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/** A reply that waits until its caller's pause is over, if there is memory to hold it. */
@NullMarked
final class ThrottledReply<P> implements CallReply<P>, Throttler {
    private static final int TIMER_BYTES = 512;

    private final CallReply<P> reply;
    private final InFlightBudget memory;
    private final EventLoop loop;
    private volatile long endMs = Long.MIN_VALUE;

    ThrottledReply(CallReply<P> reply, EventLoop loop, InFlightBudget memory) {
        this.memory = memory;
        this.reply = reply;
        this.loop = loop;
    }

    @Override
    public void pause(long delayMs) {
        endMs = loop.clock().monotonicMs() + delayMs;
    }

    @Override
    public void reply(P response) {
        afterPause(() -> ((MessageLite) response).getSerializedSize(), () -> reply.reply(response));
    }

    @Override
    public void fail(ErrorCode code, String message) {
        afterPause(message::length, () -> reply.fail(code, message));
    }

    /** For a call that waits before it runs instead. */
    void afterPause(Runnable call) {
        afterPause(() -> 0, call);
    }

    private void afterPause(IntSupplier size, Runnable answer) {
        long nowMs = loop.clock().monotonicMs();
        long bytes = endMs > nowMs ? (long) TIMER_BYTES + size.getAsInt() : 0;
        // Half of the pool stays free for connections.
        if (bytes == 0 || memory.bytesInFlight() + bytes > memory.bytesMax() / 2 || !memory.tryTake(bytes)) {
            answer.run();
            return;
        }
        loop.schedule(endMs - nowMs, () -> {
            memory.release(bytes);
            answer.run();
        });
    }
}
