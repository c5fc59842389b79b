package io.lograft.broker.metadata;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.BarrierRequest;
import io.lograft.proto.internal.v1.BarrierResponse;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import java.util.function.Consumer;

/**
 * Makes answers current: waits until the node's image holds everything that was committed when it was asked, as long as a
 * controller can be asked, and not for long. Thread-safe.
 */
public final class Barrier {
    static final long TIMEOUT_MS = 2_000;

    private final ControllerAccess controller;
    private final MetadataView view;

    public Barrier(ControllerAccess controller, MetadataView view) {
        this.controller = controller;
        this.view = view;
    }

    /** Runs the task on the loop once the image is current, or cannot be made so in time. */
    public void pass(EventLoop loop, Runnable then) {
        pass(BarrierRequest.getDefaultInstance(), loop, nothingMore -> then.run());
    }

    /** As {@link #pass}, and gives the task what only the controller knows; an empty answer if it cannot be asked. */
    public void describe(EventLoop loop, Consumer<BarrierResponse> then) {
        pass(BarrierRequest.newBuilder().setDescribe(true).build(), loop, then);
    }

    private void pass(BarrierRequest barrier, EventLoop loop, Consumer<BarrierResponse> then) {
        long deadlineMs = loop.clock().monotonicMs() + TIMEOUT_MS;
        ControlRequest request = ControlRequest.newBuilder().setBarrier(barrier).build();
        controller.ask(request, TIMEOUT_MS, loop, new ControlHandler() {
            @Override
            public void onReply(ControlResponse reply) {
                long left = Math.max(1, deadlineMs - loop.clock().monotonicMs());
                view.await(reply.getMetadataVersion(), left, loop, reached -> then.accept(reply.getBarrier()));
            }

            @Override
            public void onFailure(ErrorCode code, String message) {
                then.accept(BarrierResponse.getDefaultInstance());
            }
        });
    }

    /** Runs the task on the loop once the image has this version, or the time has passed. */
    public void await(long version, EventLoop loop, Runnable then) {
        view.await(version, TIMEOUT_MS, loop, reached -> then.run());
    }
}
