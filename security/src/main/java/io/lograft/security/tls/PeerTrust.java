package io.lograft.security.tls;

import io.lograft.base.real.SystemClock;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.logging.log4j.LogManager;
import org.jspecify.annotations.Nullable;

/** Checks peers against the current CA certificates, and explains refusals. Thread-safe. */
final class PeerTrust extends X509ExtendedTrustManager {
    private final Supplier<KeyMaterial> material;
    private final String caName;
    private final boolean verifiesHost;
    private final @Nullable NodeSubject nodes;

    private final ThrottledWarning warning =
            new ThrottledWarning(LogManager.getLogger(PeerTrust.class), new SystemClock());

    private interface Check {
        void run(X509ExtendedTrustManager trust) throws CertificateException;
    }

    PeerTrust(Supplier<KeyMaterial> material, String caName, boolean verifiesHost, @Nullable NodeSubject nodes) {
        this.material = material;
        this.caName = caName;
        this.verifiesHost = verifiesHost;
        this.nodes = nodes;
    }

    PeerTrust requiring(NodeSubject subject) {
        return new PeerTrust(material, caName, verifiesHost, subject);
    }

    PeerTrust withoutHostVerification() {
        return new PeerTrust(material, caName, false, nodes);
    }

    private void check(X509Certificate[] chain, @Nullable String host, Check check) throws CertificateException {
        try {
            check.run(material.get().trust());
        } catch (CertificateException refused) {
            CertificateException explained = TlsErrors.ofChain(chain, refused, host, caName);
            // Nodes redial quietly, and the other side learns only that its certificate was refused.
            if (nodes != null && host != null) {
                warning.warn("Cannot connect to the node at " + host + ": " + explained.getMessage());
            }
            throw explained;
        }
        if (nodes != null) {
            nodes.check(chain[0]);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, null, trust -> trust.checkClientTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, null, trust -> trust.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, null, trust -> trust.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, null, trust -> trust.checkServerTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        String host =
                socket instanceof SSLSocket tls ? tls.getHandshakeSession().getPeerHost() : null;
        check(chain, host, trust -> trust.checkServerTrusted(chain, type, verifiesHost ? socket : null));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(
                chain,
                engine.getPeerHost(),
                trust -> trust.checkServerTrusted(chain, type, verifiesHost ? engine : null));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return material.get().trust().getAcceptedIssuers();
    }
}
