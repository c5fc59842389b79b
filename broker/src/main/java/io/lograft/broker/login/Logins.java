package io.lograft.broker.login;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Peer;
import io.lograft.base.text.Values;
import io.lograft.broker.request.Refusal;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.metadata.v1.ScramVerifier;
import io.lograft.proto.v1.ScramMechanism;
import io.lograft.security.Secrets;
import io.lograft.security.scram.ScramExchange;
import io.lograft.security.scram.ScramHash;
import io.lograft.security.tls.CertificateNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the credentials of callers. Methods are called on a connection's loop, and their futures complete there. They fail with a
 * {@link LograftException}: UNAUTHENTICATED, THROTTLED after too many failures, or NOT_READY if the node cannot decide now. Thread-safe.
 */
public final class Logins {
    public static final String PLAIN = "PLAIN";
    public static final String OAUTH = "OAUTHBEARER";
    public static final String GSSAPI = "GSSAPI";
    public static final Set<String> MECHANISMS =
            Set.of(ScramHash.SHA_256.mechanism(), ScramHash.SHA_512.mechanism(), PLAIN, OAUTH, GSSAPI);

    /** Every failure is answered this long after its attempt, whatever its cause. */
    private static final long FAILURE_DELAY_MS = 250;

    private static final int NAME_LENGTH_MAX = 255;

    private final Supplier<ClusterImage> images;
    private final boolean anonymousAllowed;
    private final @Nullable TokenVerifier tokens;
    private final @Nullable Kerberos kerberos;
    private final Executor hashing;
    private final LoginAudit audit;
    private final FailedLogins failures = new FailedLogins();
    private final FailedLogins tokenFailures = new FailedLogins();
    private final LongAdder throttled = new LongAdder();

    /**
     * Creates the logins of one node.
     *
     * @param anonymousAllowed whether a TLS connection may do without a login; a plaintext one, where a port takes it, always may
     * @param hashing may reject tasks
     */
    public Logins(
            Supplier<ClusterImage> images,
            boolean anonymousAllowed,
            @Nullable TokenVerifier tokens,
            Executor hashing,
            LoginAudit audit) {
        this(images, anonymousAllowed, tokens, null, hashing, audit);
    }

    /** As above, with Kerberos. */
    public Logins(
            Supplier<ClusterImage> images,
            boolean anonymousAllowed,
            @Nullable TokenVerifier tokens,
            @Nullable Kerberos kerberos,
            Executor hashing,
            LoginAudit audit) {
        this.kerberos = kerberos;
        this.images = images;
        this.anonymousAllowed = anonymousAllowed;
        this.tokens = tokens;
        this.hashing = hashing;
        this.audit = audit;
    }

    /** The SASL mechanisms of a connection. Only SCRAM and Kerberos keep the secret from the network. */
    public List<String> mechanisms(Transport from) {
        List<String> names = new ArrayList<>(List.of(ScramHash.SHA_256.mechanism(), ScramHash.SHA_512.mechanism()));
        if (from.encrypted()) {
            names.addAll(tokens == null ? List.of(PLAIN) : List.of(PLAIN, OAUTH));
        }
        if (kerberos != null) {
            names.add(GSSAPI);
        }
        names.retainAll(from.mechanisms());
        return names;
    }

    /** Whether the connection may do without SASL or a header. */
    public boolean admitsWithoutCredentials(Transport from) {
        return from.certificate() != null || anonymousAllowed || from.anonymous() || !from.encrypted();
    }

    /** For a caller that sends no credentials: its certificate's user, or anonymous. Throws instead of failing a future. */
    public Login implicit(Transport from) {
        CertificateNames.Names names = from.certificate();
        if (names == null && admitsWithoutCredentials(from)) {
            return Login.ANONYMOUS;
        }
        try {
            if (names == null) {
                throw refused(
                        "this cluster requires a login, and the client sent no credentials; give a user and password, a token or a client certificate");
            }
            Login login = ofCertificate(names);
            audit.onLogin(login.at(from.address(), ""), "certificate", null);
            return login;
        } catch (LograftException refusal) {
            audit.onLogin(from.peer(""), names == null ? "none" : "certificate", refusal.getMessage());
            throw refusal;
        }
    }

    /** The login of a verified certificate; a {@link LograftException} if its name cannot be a user's. */
    public static Login ofCertificate(CertificateNames.Names names) {
        if (names.user().isEmpty()) {
            throw refused("the certificate's subject gives no name; check it, and ssl.principal.mapping.rules");
        }
        if (!isName(names.user())) {
            throw refused("the certificate's name " + Values.shown(names.user())
                    + " cannot be a user's; issue one with another common name");
        }
        return new Login(names.user(), Long.MAX_VALUE, null, names.subject());
    }

    private static boolean isName(String user) {
        return !user.isEmpty()
                && user.length() <= AclTable.USER_LENGTH_MAX
                && user.indexOf('\0') < 0
                && !user.equals(AclTable.WILDCARD)
                && !user.equalsIgnoreCase(Peer.ANONYMOUS);
    }

    /** By the {@code authorization} header of gRPC or HTTP. */
    public CompletableFuture<Login> header(Transport from, String authorization, EventLoop loop) {
        String[] parts = authorization.strip().split(" +", 2);
        if (!from.encrypted()) {
            return fail(
                    from,
                    "none",
                    "credentials are accepted over TLS only, and this connection is plaintext; use TLS, and change the secret",
                    loop);
        }
        if (from.mechanisms().isEmpty()) {
            return fail(from, "none", "ssl.client.auth requires a client certificate; present one", loop);
        }
        if (parts.length == 2 && parts[0].equalsIgnoreCase("Negotiate")) {
            return negotiate(from, parts[1], loop);
        }
        boolean bearer = parts.length == 2 && parts[0].equalsIgnoreCase("Bearer");
        // Clients send a password as Basic, whatever their mechanism.
        if (from.mechanisms().stream()
                .noneMatch(enabled -> !enabled.equals(GSSAPI) && enabled.equals(OAUTH) == bearer)) {
            return fail(
                    from,
                    "none",
                    "sasl.enabled.mechanisms allows no " + (bearer ? "token here; send " : "password here; send ")
                            + (from.mechanisms().equals(Set.of(GSSAPI))
                                    ? "a Kerberos ticket"
                                    : bearer ? "a password" : "a token"),
                    loop);
        }
        if (bearer) {
            return token(from, parts[1], loop);
        }
        String[] basic = parts.length == 2 && parts[0].equalsIgnoreCase("Basic")
                ? decode(parts[1]).split(":", 2)
                : new String[0];
        return basic.length == 2
                ? password(from, "Basic", basic[0], basic[1], loop)
                : fail(
                        from,
                        "none",
                        "the authorization header is malformed; send Basic BASE64(user:password) or Bearer TOKEN",
                        loop);
    }

    private CompletableFuture<Login> negotiate(Transport from, String token, EventLoop loop) {
        if (kerberos == null || !from.mechanisms().contains(GSSAPI)) {
            return fail(
                    from,
                    GSSAPI,
                    "this port accepts no Kerberos tickets; set kerberos.keytab and check sasl.enabled.mechanisms, or use another login",
                    loop);
        }
        Attempt attempt = new Attempt(from, GSSAPI, "", loop);
        attempt.offLoop(() -> {
            try {
                attempt.succeedAsPrincipal(kerberos.accept(Base64.getDecoder().decode(token)));
            } catch (IllegalArgumentException malformed) {
                attempt.fail(refused("the Negotiate token is not Base64; encode it"));
            }
        });
        return attempt.result;
    }

    private static String decode(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }

    public CompletableFuture<Login> password(
            Transport from, String mechanism, String user, String password, EventLoop loop) {
        Attempt attempt = new Attempt(from, mechanism, user, loop);
        attempt.offLoop(() -> {
            ScramVerifier verifier = Verifiers.find(images.get(), user, null);
            attempt.prove(verifier, () -> Verifiers.matches(verifier, password));
        });
        return attempt.result;
    }

    public CompletableFuture<Login> token(Transport from, String token, EventLoop loop) {
        if (tokens == null) {
            return fail(
                    from,
                    OAUTH,
                    "this node accepts no tokens, because oauth.jwks.url is not set; log in with a password or a certificate",
                    loop);
        }
        Attempt attempt = new Attempt(from, OAUTH, "", loop);
        String host = attempt.peer.host();
        if (tokenFailures.isLimited(host, loop.clock().monotonicNs())) {
            attempt.fail(throttle(host));
            return attempt.result;
        }
        var unused = tokens.verify(token).whenComplete((login, failure) -> {
            if (failure != null) {
                LograftException why = failure instanceof LograftException known
                        ? known
                        : refused("the token is malformed; get a new one");
                if (!why.code().retriable()) {
                    tokenFailures.onFailure(host, loop.clock().monotonicNs());
                }
                attempt.fail(why);
            } else if (isName(login.user())) {
                attempt.succeed(login);
            } else {
                attempt.fail(refused("the token's user " + Values.shown(login.user())
                        + " is not a valid name; check oauth.user.claim"));
            }
        });
        return attempt.result;
    }

    /** Starts a SCRAM login with the client's first message; an {@link IllegalArgumentException} if that is malformed. */
    public Scram scram(Transport from, ScramMechanism mechanism, String firstMessage) {
        return new Scram(from, mechanism, firstMessage);
    }

    /** For a connection whose {@link #mechanisms} include {@link #GSSAPI}. */
    public Kerberos.Exchange startKerberos() {
        return Objects.requireNonNull(kerberos).start();
    }

    /** Takes the client's next message, and passes on the reply. The result is empty while more messages are needed. */
    public CompletableFuture<Optional<Login>> kerberos(
            Transport from, Kerberos.Exchange exchange, byte[] message, Consumer<byte[]> reply, EventLoop loop) {
        Attempt attempt = new Attempt(from, GSSAPI, "", loop);
        CompletableFuture<Optional<Login>> unfinished = new CompletableFuture<>();
        attempt.offLoop(() -> {
            reply.accept(exchange.next(message));
            exchange.user()
                    .ifPresentOrElse(
                            attempt::succeedAsPrincipal,
                            () -> loop.execute(() -> unfinished.complete(Optional.empty())));
        });
        return attempt.result.thenApply(Optional::of).applyToEither(unfinished, Function.identity());
    }

    /** Fails an attempt that a front end could not parse. */
    public CompletableFuture<Login> fail(Transport from, String mechanism, String why, EventLoop loop) {
        Attempt attempt = new Attempt(from, mechanism, "", loop);
        attempt.fail(refused(why));
        return attempt.result;
    }

    /** Why a login does not hold any more; null while it does. After a retriable refusal the client can log in again. */
    public @Nullable Refusal ended(Login login, long wallMs) {
        if (wallMs >= login.expiresAtMs()) {
            return new Refusal(
                    ErrorCode.UNREACHABLE,
                    "the token of user " + Values.shown(login.user()) + " has expired; reconnect with a new one");
        }
        return login.verifier() == null || Verifiers.isCurrent(images.get(), login.user(), login.verifier())
                ? null
                : new Refusal(
                        ErrorCode.UNAUTHENTICATED,
                        "user " + Values.shown(login.user())
                                + " was deleted, or its password was changed; log in again");
    }

    /** How many logins were refused because of earlier failures from their address. */
    public long throttled() {
        return throttled.sum();
    }

    private LograftException throttle(String host) {
        throttled.increment();
        return new LograftException(
                ErrorCode.THROTTLED,
                "authentication failed: too many failed logins from " + host
                        + "; correct the user name, password or token, and wait a few seconds");
    }

    private static LograftException refused(String why) {
        return new LograftException(ErrorCode.UNAUTHENTICATED, "authentication failed: " + why);
    }

    /** One SCRAM login. Owned by the connection's loop. */
    public final class Scram {
        private final Transport from;
        private final ScramExchange exchange;
        private final ScramVerifier verifier;
        private final String challenge;
        private String serverProof = "";

        private Scram(Transport from, ScramMechanism mechanism, String firstMessage) {
            this.from = from;
            this.exchange = new ScramExchange(Verifiers.hash(mechanism), firstMessage, Secrets.text());
            this.verifier = Verifiers.find(images.get(), exchange.user(), mechanism);
            this.challenge = exchange.challenge(verifier.getSalt().toByteArray(), verifier.getIterations());
        }

        public String challenge() {
            return challenge;
        }

        public CompletableFuture<Login> finish(String finalMessage, EventLoop loop) {
            Attempt attempt =
                    new Attempt(from, Verifiers.hash(verifier.getMechanism()).mechanism(), exchange.user(), loop);
            attempt.prove(verifier, () -> {
                serverProof = exchange.verify(
                                finalMessage,
                                verifier.getStoredKey().toByteArray(),
                                verifier.getServerKey().toByteArray())
                        .orElse("");
                return !serverProof.isEmpty();
            });
            return attempt.result;
        }

        /** The server's final message, after a success. */
        public String serverProof() {
            return serverProof;
        }
    }

    /** One attempt, decided on any thread. */
    private final class Attempt {
        final CompletableFuture<Login> result = new CompletableFuture<>();
        private final Peer peer;
        private final String mechanism;
        private final EventLoop loop;
        private final long startedMs;

        Attempt(Transport from, String mechanism, String user, EventLoop loop) {
            this.peer = from.peer(user.substring(0, Math.min(user.length(), NAME_LENGTH_MAX + 1)));
            this.mechanism = mechanism;
            this.loop = loop;
            this.startedMs = loop.clock().monotonicMs();
        }

        /** A {@link LograftException} from the check fails the attempt. */
        void offLoop(Runnable check) {
            try {
                hashing.execute(() -> {
                    try {
                        check.run();
                    } catch (LograftException failed) {
                        fail(failed);
                    }
                });
            } catch (RejectedExecutionException full) {
                fail(new LograftException(ErrorCode.NOT_READY, "too many logins are waiting on this node; retry"));
            }
        }

        void succeedAsPrincipal(String user) {
            if (isName(user)) {
                succeed(Login.of(user));
            } else {
                fail(refused(
                        Values.shown(user) + " is not a valid name; check sasl.kerberos.principal.to.local.rules"));
            }
        }

        void prove(ScramVerifier verifier, BooleanSupplier knowsPassword) {
            String user = peer.principal();
            ClusterImage image = images.get();
            if (image.version() == 0) {
                fail(new LograftException(
                        ErrorCode.NOT_READY, "the node has no metadata yet, and cannot check passwords; retry"));
            } else if (!failures.admits(peer.host(), user, loop.clock().monotonicNs())) {
                fail(throttle(peer.host()));
            } else if (knowsPassword.getAsBoolean() && Verifiers.isCurrent(image, user, verifier)) {
                failures.onSuccess(peer.host(), user);
                succeed(new Login(user, Long.MAX_VALUE, verifier));
            } else {
                // At a limited address only known users get here, which the answer must not show.
                boolean limited = failures.isLimited(peer.host(), loop.clock().monotonicNs());
                failures.onFailure(peer.host(), user, loop.clock().monotonicNs());
                fail(limited ? throttle(peer.host()) : refused("wrong user name or password; check both"));
            }
        }

        void succeed(Login login) {
            audit.onLogin(new Peer(peer.address(), login.user()), mechanism, null);
            loop.execute(() -> result.complete(login));
        }

        void fail(LograftException why) {
            audit.onLogin(peer, mechanism, why.getMessage());
            loop.schedule(
                    Math.max(0, startedMs + FAILURE_DELAY_MS - loop.clock().monotonicMs()),
                    () -> result.completeExceptionally(why));
        }
    }
}
