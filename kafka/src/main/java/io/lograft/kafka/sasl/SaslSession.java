package io.lograft.kafka.sasl;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.Peer;
import io.lograft.base.Timer;
import io.lograft.base.text.Values;
import io.lograft.broker.login.Login;
import io.lograft.broker.login.LoginWatch;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.kafka.request.ClientConnection;
import io.lograft.kafka.request.ConnectionState;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.Route;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Who is logged in on one connection. A connection that skips SASL is its certificate's user, or anonymous. It may log in again as the
 * same user, to renew a token (KIP-368). Owned by the connection's loop.
 */
public final class SaslSession implements ConnectionState {
    private static final long LOGIN_TIMEOUT_MS = 60_000;
    private static final int MESSAGE_BYTES_MAX = 4 << 10;
    private static final int TOKEN_BYTES_MAX = 64 << 10;

    private final ClientConnection connection;
    private final @Nullable Logins logins;
    private final Transport transport;
    private final BiConsumer<ErrorCode, String> disconnect;
    private Timer deadline = () -> {};
    private @Nullable LoginWatch watch;
    private @Nullable Peer peer;
    private @Nullable SaslMechanism mechanism;
    private String mechanismName = "";
    private boolean bareTokens;
    private boolean closed;

    /** {@code logins} is null on a node without security. */
    public SaslSession(
            ClientConnection connection,
            @Nullable Logins logins,
            Transport transport,
            BiConsumer<ErrorCode, String> disconnect) {
        this.connection = connection;
        this.logins = logins;
        this.transport = transport;
        this.disconnect = disconnect;
        if (logins == null) {
            peer = new Peer(transport.address(), Peer.ANONYMOUS);
        } else if (!logins.admitsWithoutCredentials(transport)) {
            startDeadline();
        }
    }

    private void startDeadline() {
        deadline.cancel();
        deadline = connection
                .loop()
                .schedule(LOGIN_TIMEOUT_MS, () -> disconnect.accept(ErrorCode.NONE, "it did not log in"));
    }

    public static List<Route<?>> routes() {
        return List.of(
                new Route<>(
                        KafkaApi.SASL_HANDSHAKE,
                        SaslHandshakeRequestData::new,
                        (message, request) -> of(request).handshake(message, request)),
                new Route<>(
                        KafkaApi.SASL_AUTHENTICATE,
                        SaslAuthenticateRequestData::new,
                        (message, request) -> of(request).authenticate(message, request)));
    }

    private static SaslSession of(KafkaRequest request) {
        return request.connection().state(SaslSession.class, absent -> {
            throw new IllegalStateException("the connection has no session");
        });
    }

    public boolean isLoggedIn() {
        return peer != null;
    }

    /** Who sends a request of this API; a {@link LograftException} if it needs a login that the connection lacks. */
    public Peer peerFor(KafkaApi api) {
        if (api == KafkaApi.API_VERSIONS || api == KafkaApi.SASL_HANDSHAKE || api == KafkaApi.SASL_AUTHENTICATE) {
            return peer != null ? peer : new Peer(transport.address(), Peer.ANONYMOUS);
        }
        if (mechanism != null) {
            throw new LograftException(
                    ErrorCode.UNAUTHENTICATED, api + " was sent in the middle of a SASL login; check the client");
        }
        return peer != null ? peer : accept(Objects.requireNonNull(logins).implicit(transport));
    }

    private Peer accept(Login login) {
        if (peer != null && !peer.principal().equals(login.user())) {
            throw new LograftException(
                    ErrorCode.UNAUTHENTICATED,
                    "authentication failed: a connection cannot change its user; open a new one");
        }
        cancelTimers();
        mechanism = null;
        peer = login.at(transport.address(), "");
        if (!closed) {
            watch = new LoginWatch(
                    Objects.requireNonNull(logins),
                    login,
                    connection.loop(),
                    connection.broker()::onAccessChange,
                    ended -> disconnect.accept(ErrorCode.NONE, ended.message()));
        }
        return peer;
    }

    private CompletableFuture<SaslHandshakeResponseData> handshake(
            SaslHandshakeRequestData message, KafkaRequest request) {
        SaslHandshakeResponseData response = new SaslHandshakeResponseData();
        if (logins == null || mechanism != null) {
            response.setErrorCode(request.error(Errors.ILLEGAL_SASL_STATE));
        } else if (response.setMechanisms(logins.mechanisms(transport))
                .mechanisms()
                .contains(message.mechanism())) {
            mechanismName = message.mechanism();
            mechanism = SaslMechanism.of(mechanismName, logins, transport, request.loop());
            bareTokens = request.version() == 0;
            startDeadline();
        } else {
            response.setErrorCode(request.error(Errors.UNSUPPORTED_SASL_MECHANISM));
            request.whenFinished(() -> disconnect.accept(
                    ErrorCode.UNAUTHENTICATED,
                    "it asked for the SASL mechanism " + Values.shown(message.mechanism()) + "; use one of "
                            + response.mechanisms()));
        }
        return CompletableFuture.completedFuture(response);
    }

    /** After a handshake of version 0, SASL messages are frames of their own, without a request header. */
    public boolean expectsBareToken() {
        return bareTokens && mechanism != null;
    }

    /** Takes one SASL message. After a failure the connection is closed. */
    public CompletableFuture<SaslAuthenticateResponseData> authenticate(
            SaslAuthenticateRequestData message, KafkaRequest request) {
        if (logins == null || mechanism == null) {
            return CompletableFuture.completedFuture(new SaslAuthenticateResponseData()
                    .setErrorCode(request.error(Errors.ILLEGAL_SASL_STATE))
                    .setErrorMessage(
                            logins == null
                                    ? "this node has no TLS and no logins; use security.protocol=PLAINTEXT"
                                    : "send SaslHandshake first"));
        }
        CompletableFuture<SaslMechanism.Step> step;
        try {
            if (message.authBytes().length
                    > (mechanismName.equals(Logins.OAUTH) || mechanismName.equals(Logins.GSSAPI)
                            ? TOKEN_BYTES_MAX
                            : MESSAGE_BYTES_MAX)) {
                throw new IllegalArgumentException(
                        "the SASL message is too long (" + message.authBytes().length + " bytes)");
            }
            step = mechanism.next(message.authBytes());
        } catch (IllegalArgumentException malformed) {
            step = logins.fail(transport, mechanismName, malformed.getMessage() + "; check the client", request.loop())
                    .thenApply(never -> new SaslMechanism.Step("", never));
        }
        return step.thenApply(done -> respond(done, request)).exceptionally(failure -> refuse(failure, request));
    }

    private SaslAuthenticateResponseData respond(SaslMechanism.Step step, KafkaRequest request) {
        SaslAuthenticateResponseData response =
                new SaslAuthenticateResponseData().setAuthBytes(step.reply().toByteArray());
        Login login = step.login();
        if (login != null) {
            accept(login);
            if (login.expiresAtMs() != Long.MAX_VALUE) {
                response.setSessionLifetimeMs(
                        Math.max(1, login.expiresAtMs() - request.loop().clock().wallMs()));
            }
        }
        return response;
    }

    /** Clients give up after a failed login, so one that the node did not decide only loses its connection. */
    private SaslAuthenticateResponseData refuse(Throwable failure, KafkaRequest request) {
        if (!(failure.getCause() instanceof LograftException refused) || refused.code() == ErrorCode.NOT_READY) {
            throw new CompletionException(Objects.requireNonNullElse(failure.getCause(), failure));
        }
        if (refused.code() == ErrorCode.THROTTLED) {
            // As the reason to close a connection, THROTTLED would be reported as a lack of memory.
            throw new CompletionException(
                    new LograftException(ErrorCode.NOT_READY, String.valueOf(refused.getMessage())));
        }
        request.whenFinished(() -> disconnect.accept(ErrorCode.NONE, String.valueOf(refused.getMessage())));
        return new SaslAuthenticateResponseData()
                .setErrorCode(request.error(Errors.SASL_AUTHENTICATION_FAILED))
                .setErrorMessage(refused.getMessage());
    }

    private void cancelTimers() {
        deadline.cancel();
        if (watch != null) {
            watch.cancel();
        }
    }

    @Override
    public void close() {
        closed = true;
        cancelTimers();
    }
}
