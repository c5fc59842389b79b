package io.lograft.broker.background;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import java.util.concurrent.CompletableFuture;

/** Asks the controller for changes of the metadata. Futures complete on the loop. */
public record ControllerChanges(ControllerAccess controller, Barrier barrier, EventLoop loop) {
    private static final long TIMEOUT_MS = 10_000;

    /** Completes once this node's metadata has the change. */
    public CompletableFuture<ControlResponse> change(ControlRequest.Builder request) {
        CompletableFuture<ControlResponse> result = new CompletableFuture<>();
        controller.ask(request.build(), TIMEOUT_MS, loop, new ControlHandler() {
            @Override
            public void onReply(ControlResponse response) {
                if (response.hasError()) {
                    onFailure(
                            Messages.code(response.getError()),
                            response.getError().getMessage());
                } else {
                    barrier.await(response.getMetadataVersion(), loop, () -> result.complete(response));
                }
            }

            @Override
            public void onFailure(ErrorCode code, String message) {
                result.completeExceptionally(new LograftException(code, message));
            }
        });
        return result;
    }
}
