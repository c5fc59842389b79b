package io.lograft.kafka.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.lograft.base.EventLoop;
import io.lograft.broker.login.Kerberos;
import io.lograft.broker.login.Login;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.proto.v1.ScramMechanism;
import io.lograft.security.scram.ScramHash;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The messages of one SASL login. Owned by the connection's loop. */
abstract class SaslMechanism {
    /** {@code login} is null while more messages are needed. */
    record Step(ByteString reply, @Nullable Login login) {
        Step(String reply, @Nullable Login login) {
            this(ByteString.copyFromUtf8(reply), login);
        }
    }

    /** Takes the client's next message. Fails with a {@link LograftException}; an {@link IllegalArgumentException} if it is malformed. */
    abstract CompletableFuture<Step> next(byte[] message);

    static SaslMechanism of(String name, Logins logins, Transport from, EventLoop loop) {
        return switch (name) {
            case Logins.PLAIN -> single(message -> plain(message, logins, from, loop));
            case Logins.OAUTH -> single(message -> bearer(message, logins, from, loop));
            case Logins.GSSAPI -> kerberos(logins, from, loop);
            default ->
                scram(
                        name.equals(ScramHash.SHA_256.mechanism())
                                ? ScramMechanism.SCRAM_MECHANISM_SHA_256
                                : ScramMechanism.SCRAM_MECHANISM_SHA_512,
                        logins,
                        from,
                        loop);
        };
    }

    private static SaslMechanism single(Function<String, CompletableFuture<Login>> login) {
        return new SaslMechanism() {
            @Override
            CompletableFuture<Step> next(byte[] message) {
                return login.apply(new String(message, UTF_8)).thenApply(done -> new Step("", done));
            }
        };
    }

    /** RFC 4616. */
    private static CompletableFuture<Login> plain(String message, Logins logins, Transport from, EventLoop loop) {
        String[] parts = message.split("\0", 4);
        if (parts.length != 3 || !(parts[0].isEmpty() || parts[0].equals(parts[1]))) {
            throw new IllegalArgumentException(
                    "the PLAIN message is malformed, or its authorization id differs from the user name");
        }
        return logins.password(from, Logins.PLAIN, parts[1], parts[2], loop);
    }

    /** RFC 7628. Extensions are ignored. */
    private static CompletableFuture<Login> bearer(String message, Logins logins, Transport from, EventLoop loop) {
        String prefix = "auth=Bearer ";
        for (String pair : message.split("\u0001", -1)) {
            if (pair.regionMatches(true, 0, prefix, 0, prefix.length())) {
                return logins.token(from, pair.substring(prefix.length()).strip(), loop);
            }
        }
        throw new IllegalArgumentException("the OAUTHBEARER message has no token");
    }

    /** RFC 4752. */
    private static SaslMechanism kerberos(Logins logins, Transport from, EventLoop loop) {
        Kerberos.Exchange exchange = logins.startKerberos();
        return new SaslMechanism() {
            @Override
            CompletableFuture<Step> next(byte[] message) {
                AtomicReference<ByteString> reply = new AtomicReference<>(ByteString.EMPTY);
                return logins.kerberos(from, exchange, message, bytes -> reply.set(ByteString.copyFrom(bytes)), loop)
                        .thenApply(login -> new Step(Objects.requireNonNull(reply.get()), login.orElse(null)));
            }
        };
    }

    private static SaslMechanism scram(ScramMechanism mechanism, Logins logins, Transport from, EventLoop loop) {
        return new SaslMechanism() {
            private Logins.@Nullable Scram started;

            @Override
            CompletableFuture<Step> next(byte[] bytes) {
                String message = new String(bytes, UTF_8);
                Logins.Scram scram = started;
                if (scram != null) {
                    return scram.finish(message, loop).thenApply(login -> new Step(scram.serverProof(), login));
                }
                started = logins.scram(from, mechanism, message);
                return CompletableFuture.completedFuture(new Step(started.challenge(), null));
            }
        };
    }
}
