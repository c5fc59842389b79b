package io.lograft.security.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * How a node secures its connections with other nodes.
 *
 * @param tls accepts only peers with the subject
 */
public record NodeTls(Tls tls, NodeSubject subject, TlsMode mode) {
    /**
     * Why the peer of an established connection is not accepted as a node; null if it is. A resumed session has skipped the checks of
     * the handshake, and may stem from the client port.
     *
     * @param session null for plaintext
     */
    public @Nullable String refusal(@Nullable SSLSession session) {
        if (session == null) {
            return mode == TlsMode.REQUIRE
                    ? "this port requires TLS with a node's certificate, and the connection is plaintext; give every node tls.certificate, with tls.mode=dial or require"
                    : null;
        }
        X509Certificate peer = Certificates.ofPeer(session);
        if (peer == null) {
            return "this port requires a node's certificate, and none was presented; clients use client.port";
        }
        try {
            subject.check(peer);
            return null;
        } catch (CertificateException notANode) {
            return notANode.getMessage();
        }
    }
}
