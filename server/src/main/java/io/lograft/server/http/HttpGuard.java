package io.lograft.server.http;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.broker.login.Login;
import io.lograft.broker.login.Transport;
import io.lograft.broker.request.Refusal;
import io.lograft.server.security.NodeSecurity;
import io.lograft.server.security.PortTls;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides who may read the pages of a node with TLS. Health pages need no login; all others need Describe on the cluster. Thread-safe. */
@NullMarked
public final class HttpGuard {
    private final NodeSecurity security;
    private final PortTls tls;

    public HttpGuard(NodeSecurity security) {
        this.security = security;
        this.tls = security.httpPort();
    }

    PortTls tls() {
        return tls;
    }

    /** Completes on the loop, with the answer to give instead of the page, if there is one. {@code page} is null for an unknown path. */
    CompletableFuture<Optional<HttpAnswer>> check(
            Channel channel, HttpRequest request, @Nullable HttpPage page, EventLoop loop) {
        Transport transport = PortTls.transport(channel);
        String plaintext = tls.refusal(transport);
        if (plaintext != null) {
            return CompletableFuture.completedFuture(Optional.of(HttpAnswer.text(400, plaintext + "\n")));
        }
        if (page == null || page.path().startsWith("/health/")) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return login(transport, request.headers().get(HttpHeaderNames.AUTHORIZATION), loop)
                .handle((login, failure) -> {
                    Refusal refusal = failure instanceof LograftException refused
                            ? new Refusal(refused.code(), String.valueOf(refused.getMessage()))
                            : security.authorizePage(login.at(transport.address(), ""), page.path());
                    return Optional.ofNullable(refusal).map(why -> answer(why, request, page));
                });
    }

    /** Prometheus takes any status but 200 for a node that is down, so it gets the denial as a metric. */
    private static HttpAnswer answer(Refusal why, HttpRequest request, HttpPage page) {
        return why.code() == ErrorCode.NOT_ALLOWED
                        && page.path().equals("/metrics")
                        && request.headers().contains("X-Prometheus-Scrape-Timeout-Seconds")
                ? HttpAnswer.text(200, "lograft_metrics_denied 1\n")
                : HttpAnswer.text(status(why.code()), why.message() + "\n");
    }

    private CompletableFuture<Login> login(Transport transport, @Nullable String header, EventLoop loop) {
        try {
            return header == null
                    ? CompletableFuture.completedFuture(security.logins().implicit(transport))
                    : security.logins().header(transport, header, loop);
        } catch (LograftException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    private static int status(ErrorCode code) {
        return switch (code) {
            case UNAUTHENTICATED -> 401;
            case NOT_ALLOWED -> 403;
            case THROTTLED -> 429;
            default -> 503;
        };
    }
}
