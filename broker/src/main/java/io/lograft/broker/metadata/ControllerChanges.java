package io.lograft.broker.metadata;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Asks the controller for a change, and answers once this node's own metadata has it, so that a client finds here what it was told. Thread-safe;
 * answers arrive on the caller's loop.
 */
@NullMarked
public record ControllerChanges(ControllerAccess controller, Barrier barrier) {
    /** A controller that cannot be reached is reported as the error of the response. */
    public void ask(ControlRequest.Builder change, long timeoutMs, EventLoop loop, Consumer<ControlResponse> then) {
        controller.ask(change.build(), timeoutMs, loop, new ControlHandler() {
            @Override
            public void onReply(ControlResponse response) {
                barrier.await(response.getMetadataVersion(), loop, () -> then.accept(response));
            }

            @Override
            public void onFailure(ErrorCode code, String message) {
                then.accept(ControlResponse.newBuilder()
                        .setError(Messages.error(code, message))
                        .build());
            }
        });
    }

    /** As {@link #ask}, but an error fails the result. */
    public CompletableFuture<ControlResponse> change(ControlRequest.Builder change, long timeoutMs, EventLoop loop) {
        CompletableFuture<ControlResponse> result = new CompletableFuture<>();
        ask(change, timeoutMs, loop, response -> {
            if (response.hasError()) {
                result.completeExceptionally(Messages.failure(response.getError()));
            } else {
                result.complete(response);
            }
        });
        return result;
    }
}
