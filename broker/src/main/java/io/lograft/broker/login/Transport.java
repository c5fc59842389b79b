package io.lograft.broker.login;

import io.lograft.base.Peer;
import io.lograft.security.tls.CertificateNames;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a connection tells about its caller before any login.
 *
 * @param address as in {@link Peer}
 * @param encrypted also if a proxy has ended TLS
 * @param certificate the names of a verified client certificate; null without one, or if the port does not take it as a login
 * @param mechanisms the SASL mechanisms that the port enables for this connection
 * @param anonymous whether the port admits callers without a login
 */
public record Transport(
        String address,
        boolean encrypted,
        CertificateNames.@Nullable Names certificate,
        Set<String> mechanisms,
        boolean anonymous) {
    public Transport(
            String address, boolean encrypted, CertificateNames.@Nullable Names certificate, Set<String> mechanisms) {
        this(address, encrypted, certificate, mechanisms, false);
    }

    public Transport(String address, boolean encrypted, CertificateNames.@Nullable Names certificate) {
        this(address, encrypted, certificate, Logins.MECHANISMS);
    }

    public static Transport plaintext(String address) {
        return new Transport(address, false, null);
    }

    Peer peer(String user) {
        return new Peer(address, user);
    }
}
