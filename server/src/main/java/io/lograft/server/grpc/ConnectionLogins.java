package io.lograft.server.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.health.v1.HealthGrpc;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.broker.login.Login;
import io.lograft.broker.login.LoginWatch;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.client.grpc.Peers;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Authenticates the calls of one client connection. Each call carries its credentials; they are checked once. Owned by the connection's loop. */
@NullMarked
final class ConnectionLogins implements ServerInterceptor {
    /** A proxy may send the calls of several users over one connection. */
    private static final int REMEMBERED_MAX = 4;

    private final Logins logins;
    private final Transport transport;
    private final @Nullable String refusal;
    private final EventLoop loop;
    private final BiFunction<EventLoop, Runnable, Timer> accessChanges;

    /** By authorization header, the oldest first. */
    private final Map<String, CompletableFuture<Login>> remembered = new LinkedHashMap<>(2);

    ConnectionLogins(
            Logins logins,
            Transport transport,
            @Nullable String refusal,
            EventLoop loop,
            BiFunction<EventLoop, Runnable, Timer> accessChanges) {
        this.logins = logins;
        this.transport = transport;
        this.refusal = refusal;
        this.loop = loop;
        this.accessChanges = accessChanges;
    }

    @Override
    public <Q, P> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
        if (refusal != null) {
            return MemoryGate.refuse(call, ErrorCode.UNAUTHENTICATED, refusal);
        }
        if (HealthGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName())) {
            return next.startCall(call, headers);
        }
        LoginCall<Q, P> guarded = new LoginCall<>(call);
        Context context = Context.current();
        CompletableFuture<Login> login = login(Objects.requireNonNullElse(headers.get(Peers.AUTHORIZATION), ""));
        if (login.isDone() && !login.isCompletedExceptionally()) {
            start(guarded, login.join(), headers, next);
        } else {
            // A task of its own, because the future would swallow what a handler throws.
            var unused = login.whenComplete((done, failure) -> loop.execute(context.wrap(() -> {
                if (failure instanceof LograftException refused) {
                    guarded.end(refused.code(), refused.code(), String.valueOf(refused.getMessage()));
                } else {
                    start(guarded, done, headers, next);
                }
            })));
        }
        return guarded.listener();
    }

    private <Q, P> void start(LoginCall<Q, P> call, Login login, Metadata headers, ServerCallHandler<Q, P> next) {
        if (call.start(login, headers, next)) {
            // Also a unary call, whose request may follow its headers at any time.
            call.whenOver(new LoginWatch(
                    logins,
                    login,
                    loop,
                    accessChanges,
                    ended -> call.end(ErrorCode.UNAUTHENTICATED, ended.code(), ended.message()))::cancel);
        }
    }

    private CompletableFuture<Login> login(String header) {
        CompletableFuture<Login> known = remembered.get(header);
        if (known != null
                && (!known.isDone()
                        || (!known.isCompletedExceptionally()
                                && logins.ended(known.join(), loop.clock().wallMs()) == null))) {
            return known;
        }
        CompletableFuture<Login> login;
        try {
            login = header.isEmpty()
                    ? CompletableFuture.completedFuture(logins.implicit(transport))
                    : logins.header(transport, header, loop);
        } catch (LograftException refused) {
            return CompletableFuture.failedFuture(refused);
        }
        remembered.put(header, login);
        // Only a success displaces another, so that wrong passwords behind a proxy do not cost the other users their
        // logins.
        var unused = login.whenComplete((done, failure) -> {
            if (failure != null) {
                remembered.remove(header);
            } else if (remembered.size() > REMEMBERED_MAX) {
                remembered.remove(remembered.keySet().iterator().next());
            }
        });
        return login;
    }
}
