package io.lograft.client.core;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.DeleteTopicResponse;
import io.lograft.proto.v1.Error;
import java.util.concurrent.CompletableFuture;

/**
 * Deletes the topic that has a name now, and no later one of that name: requests can be late, and come twice. So the controller
 * is asked first which one it is. Any thread may call; futures complete on the client's loop.
 */
public final class TopicDeletion {
    private final AdminCalls calls;

    public TopicDeletion(AdminCalls calls) {
        this.calls = calls;
    }

    /** {@link ErrorCode#UNKNOWN_TOPIC} if there is none of that name, {@link ErrorCode#NOT_ALLOWED} for an internal one. */
    public CompletableFuture<Void> delete(String name, long timeoutMs) {
        long deadlineMs = calls.nowMs() + timeoutMs;
        DeleteTopicRequest request =
                DeleteTopicRequest.newBuilder().setName(name).build();
        return call(request.toBuilder().setValidateOnly(true).build(), false, timeoutMs)
                .thenCompose(found -> {
                    Failures.check(found.reply().getError());
                    ByteString id = found.reply().getTopicId();
                    return call(
                                    request.toBuilder().setTopicId(id).build(),
                                    true,
                                    Math.max(1, deadlineMs - calls.nowMs()))
                            .thenApply(TopicDeletion::checked);
                });
    }

    private CompletableFuture<AdminCalls.Answer<DeleteTopicResponse>> call(
            DeleteTopicRequest request, boolean change, long timeoutMs) {
        return calls.call(Rpc.DELETE_TOPIC, request, DeleteTopicResponse::getError, change, timeoutMs);
    }

    private static Void checked(AdminCalls.Answer<DeleteTopicResponse> answer) {
        Error error = answer.reply().getError();
        boolean ownWork = answer.doubted() && Failures.code(error) == ErrorCode.UNKNOWN_TOPIC;
        if (!ownWork) {
            Failures.check(error);
        }
        return null;
    }
}
