package io.lograft.broker.metadata;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.BarrierRequest;
import io.lograft.proto.internal.v1.BarrierResponse;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Makes answers current: waits until the node's image holds everything that was committed when it was asked, as long as a
 * controller can be asked, and not for long. Thread-safe.
 */
public final class Barrier {
    static final long TIMEOUT_MS = 2_000;

    private final ControllerAccess controller;
    private final MetadataView view;

    /** Callers that arrived after the running barrier was sent. Guarded by this, like {@link #running}. */
    private final List<Waiter> next = new ArrayList<>();

    private boolean running;

    public Barrier(ControllerAccess controller, MetadataView view) {
        this.controller = controller;
        this.view = view;
    }

    /** Runs the task on the loop once the image is current, or cannot be made so in time. */
    public void pass(EventLoop loop, Runnable then) {
        pass(TIMEOUT_MS, loop, then);
    }

    /** As above, with the caller's time limit. On the loop. Concurrent callers share one request to the controller. */
    public void pass(long timeoutMs, EventLoop loop, Runnable then) {
        enqueue(timeoutMs, loop, current -> then.run());
    }

    /** As {@link #pass}, and tells the task whether the image is current. */
    public void confirm(EventLoop loop, Consumer<Boolean> then) {
        enqueue(TIMEOUT_MS, loop, then);
    }

    private void enqueue(long timeoutMs, EventLoop loop, Consumer<Boolean> then) {
        Waiter waiter = new Waiter(loop, timeoutMs, then);
        synchronized (this) {
            next.add(waiter);
            if (running) {
                return;
            }
            running = true;
        }
        sendNext(loop);
    }

    private void sendNext(EventLoop loop) {
        List<Waiter> waiters;
        synchronized (this) {
            waiters = List.copyOf(next);
            next.clear();
            running = !waiters.isEmpty();
        }
        if (!waiters.isEmpty()) {
            pass(BarrierRequest.getDefaultInstance(), loop, (passed, current) -> {
                waiters.forEach(waiter -> waiter.loop.run(() -> waiter.end(current)));
                sendNext(loop);
            });
        }
    }

    /** As {@link #pass}, and gives the task what only the controller knows; an empty answer if it cannot be asked. */
    public void describe(EventLoop loop, Consumer<BarrierResponse> then) {
        pass(BarrierRequest.newBuilder().setDescribe(true).build(), loop, (passed, current) -> then.accept(passed));
    }

    private void pass(BarrierRequest barrier, EventLoop loop, BiConsumer<BarrierResponse, Boolean> then) {
        long deadlineMs = loop.clock().monotonicMs() + TIMEOUT_MS;
        ControlRequest request = ControlRequest.newBuilder().setBarrier(barrier).build();
        controller.ask(request, TIMEOUT_MS, loop, new ControlHandler() {
            @Override
            public void onReply(ControlResponse reply) {
                long left = Math.max(1, deadlineMs - loop.clock().monotonicMs());
                view.await(
                        reply.getMetadataVersion(),
                        left,
                        loop,
                        reached -> then.accept(reply.getBarrier(), reached && !reply.hasError()));
            }

            @Override
            public void onFailure(ErrorCode code, String message) {
                then.accept(BarrierResponse.getDefaultInstance(), false);
            }
        });
    }

    /** Runs the task on the loop once the image has this version, or the time has passed. */
    public void await(long version, EventLoop loop, Runnable then) {
        view.await(version, TIMEOUT_MS, loop, reached -> then.run());
    }

    /** A task that runs once, when its barrier has passed or its time is up. Owned by its loop. */
    private static final class Waiter {
        private final EventLoop loop;
        private final Timer timer;
        private Consumer<Boolean> task;

        Waiter(EventLoop loop, long timeoutMs, Consumer<Boolean> task) {
            this.loop = loop;
            this.task = task;
            this.timer = loop.schedule(timeoutMs, () -> end(false));
        }

        void end(boolean current) {
            Consumer<Boolean> once = task;
            task = again -> {};
            timer.cancel();
            once.accept(current);
        }
    }
}
