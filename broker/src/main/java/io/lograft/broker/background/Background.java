package io.lograft.broker.background;

import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Net;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** This cluster, for work that runs on the broker's background loop. Call it on that loop, where its futures complete. */
public record Background(
        EventLoop loop, MetadataView view, InternalTopicCreation internalTopics, Net net, GroupCoordinator groups) {
    private static final long CHANGE_TIMEOUT_MS = 10_000;
    private static final long PEER_TIMEOUT_MS = 5_000;

    public ClusterImage image() {
        return view.image();
    }

    /** Waits briefly for this node's metadata to have everything that was committed before the call, and returns whether it has. */
    public CompletableFuture<Boolean> confirmMetadata() {
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        internalTopics.changes().barrier().confirm(loop, passed::complete);
        return passed;
    }

    /** Completes once this node's metadata has the change. */
    public CompletableFuture<ControlResponse> change(ControlRequest.Builder change) {
        return internalTopics.changes().change(change, CHANGE_TIMEOUT_MS, loop);
    }

    /** Calls the node port of a broker. An ID of -1, as for a partition without a leader, fails with NO_LEADER. */
    public <Q, P> CompletableFuture<P> ask(int broker, CallType<Q, P> type, Q request) {
        BrokerImage known = image().broker(broker);
        if (known == null) {
            return CompletableFuture.failedFuture(new LograftException(
                    ErrorCode.NO_LEADER,
                    broker < 0
                            ? "a group has no coordinator at the moment"
                            : "broker " + broker + " is not in this node's metadata; retry"));
        }
        CompletableFuture<P> result = new CompletableFuture<>();
        net.call(known.nodeAddress(), type, request, PEER_TIMEOUT_MS, loop, new CallHandler<>() {
            @Override
            public void onReply(P reply) {
                result.complete(reply);
            }

            @Override
            public void onFailure(Closed cause) {
                result.completeExceptionally(new LograftException(
                        ErrorCode.NOT_READY, "broker " + broker + " did not respond: " + cause.message()));
            }
        });
        return result;
    }

    /** Turns a request to this broker's {@link #groups} into a future. */
    public <T> CompletableFuture<T> askCoordinator(Consumer<GroupReply<T>> request) {
        CompletableFuture<T> response = new CompletableFuture<>();
        request.accept(new GroupReply<>() {
            @Override
            public void onReply(T reply) {
                response.complete(reply);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint hint) {
                response.completeExceptionally(new LograftException(error, message));
            }
        });
        return LoopFutures.onLoop(loop, response);
    }
}
