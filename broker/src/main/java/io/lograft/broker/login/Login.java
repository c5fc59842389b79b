package io.lograft.broker.login;

import io.lograft.base.Peer;
import io.lograft.proto.metadata.v1.ScramVerifier;
import org.jspecify.annotations.Nullable;

/**
 * A successful login.
 *
 * @param expiresAtMs wall-clock time; {@link Long#MAX_VALUE} for never
 * @param verifier what the password was checked against; null for other mechanisms
 * @param subject as in {@link Peer}
 */
public record Login(String user, long expiresAtMs, @Nullable ScramVerifier verifier, String subject) {
    public static final Login ANONYMOUS = of(Peer.ANONYMOUS);

    public Login(String user, long expiresAtMs, @Nullable ScramVerifier verifier) {
        this(user, expiresAtMs, verifier, "");
    }

    /** The caller with this login. */
    public Peer at(String address, String clientId) {
        return new Peer(address, user, clientId, subject);
    }

    static Login of(String user) {
        return new Login(user, Long.MAX_VALUE, null);
    }

    @Override
    public String toString() {
        return user;
    }
}
