package io.lograft.broker.login;

import io.lograft.base.Peer;
import org.jspecify.annotations.Nullable;

/** Records logins. Called on any thread; must not block. */
public interface LoginAudit {
    /** {@code peer} has the name that was tried, or an empty one; {@code failure} is null for a success. */
    void onLogin(Peer peer, String mechanism, @Nullable String failure);
}
