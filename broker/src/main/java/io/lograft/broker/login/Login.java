package io.lograft.broker.login;

import io.lograft.base.Peer;
import io.lograft.proto.metadata.v1.ScramVerifier;
import org.jspecify.annotations.Nullable;

/**
 * A successful login.
 *
 * @param expiresAtMs wall-clock time; {@link Long#MAX_VALUE} for never
 * @param verifier what the password was checked against; null for other mechanisms
 */
public record Login(String user, long expiresAtMs, @Nullable ScramVerifier verifier) {
    public static final Login ANONYMOUS = of(Peer.ANONYMOUS);

    static Login of(String user) {
        return new Login(user, Long.MAX_VALUE, null);
    }

    @Override
    public String toString() {
        return user;
    }
}
