package io.lograft.client;

import io.lograft.base.CallType;
import io.lograft.base.LograftException;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.Failures;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.proto.v1.AlterLinkResponse;
import io.lograft.proto.v1.CheckLinkRequest;
import io.lograft.proto.v1.CheckLinkResponse;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.CreateLinkResponse;
import io.lograft.proto.v1.DeleteLinkRequest;
import io.lograft.proto.v1.DeleteLinkResponse;
import io.lograft.proto.v1.DescribeLinksRequest;
import io.lograft.proto.v1.DescribeLinksResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.proto.v1.PromoteLinkResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Administers cluster links, with the messages of {@code link.proto}. Calls are retried as those of {@link Admin} are. Futures fail with
 * {@link LograftException} and complete on the client's thread. Thread-safe.
 */
@NullMarked
public final class LinkAdmin {
    private final AdminCalls calls;
    private final long timeoutMs;

    LinkAdmin(AdminCalls calls, long timeoutMs) {
        this.calls = calls;
        this.timeoutMs = timeoutMs;
    }

    public CompletableFuture<CreateLinkResponse> create(CreateLinkRequest request) {
        return call(Rpc.CREATE_LINK, request, CreateLinkResponse::getError, true);
    }

    public CompletableFuture<CheckLinkResponse> check(CheckLinkRequest request) {
        return call(Rpc.CHECK_LINK, request, CheckLinkResponse::getError, false);
    }

    public CompletableFuture<DescribeLinksResponse> describe(DescribeLinksRequest request) {
        return call(Rpc.DESCRIBE_LINKS, request, DescribeLinksResponse::getError, false);
    }

    public CompletableFuture<AlterLinkResponse> alter(AlterLinkRequest request) {
        return call(Rpc.ALTER_LINK, request, AlterLinkResponse::getError, true);
    }

    public CompletableFuture<PromoteLinkResponse> promote(PromoteLinkRequest request) {
        return call(Rpc.PROMOTE_LINK, request, PromoteLinkResponse::getError, true);
    }

    public CompletableFuture<DeleteLinkResponse> delete(DeleteLinkRequest request) {
        return call(Rpc.DELETE_LINK, request, DeleteLinkResponse::getError, true);
    }

    private <Q, P> CompletableFuture<P> call(CallType<Q, P> type, Q request, Function<P, Error> error, boolean change) {
        return calls.patient().call(type, request, error, change, timeoutMs).thenApply(answer -> {
            Failures.check(error.apply(answer.reply()));
            return answer.reply();
        });
    }
}
