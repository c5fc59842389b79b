package io.lograft.server.security;

import java.time.Instant;

/**
 * A node's security counters and certificate dates at one moment.
 *
 * @param caExpiry when the first of the certificate's issuers expires
 * @param reloadFailed whether the files on disk are unusable, so that earlier ones are in use
 */
public record SecurityStatus(
        Instant nodeExpiry, Instant caExpiry, boolean reloadFailed, long refusedConnections, Events audit) {
    /** Counted before repeats are left out of the audit log. */
    public record Events(long logins, long failedLogins, long denials, long dropped) {}
}
