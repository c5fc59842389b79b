package io.lograft.broker.login;

import io.lograft.base.Peer;
import io.lograft.security.tls.CertificateNames;
import org.jspecify.annotations.Nullable;

/**
 * What a connection tells about its caller before any login.
 *
 * @param address as in {@link Peer}
 * @param encrypted also if a proxy has ended TLS
 * @param certificate the names of a verified client certificate; null without one
 */
public record Transport(String address, boolean encrypted, CertificateNames.@Nullable Names certificate) {
    public static Transport plaintext(String address) {
        return new Transport(address, false, null);
    }

    Peer peer(String user) {
        return new Peer(address, user);
    }
}
