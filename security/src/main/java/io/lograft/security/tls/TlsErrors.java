package io.lograft.security.tls;

import io.lograft.base.text.Values;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Explains failed TLS handshakes. Pure. */
public final class TlsErrors {
    private TlsErrors() {}

    /** A refused certificate, with a message for people. */
    static final class Explained extends CertificateException {
        private static final long serialVersionUID = 1L;

        Explained(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** The cause and the remedy, if the failure is one of certificates or protocols. Empty if the connection merely broke. */
    public static Optional<String> explain(@Nullable Throwable failure) {
        String alert = null;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof Explained explained) {
                return Optional.of("TLS failed: " + explained.getMessage());
            }
            if (cause instanceof SSLException && alert == null) {
                alert = ofMessage(String.valueOf(cause.getMessage()));
            }
        }
        return Optional.ofNullable(alert).map(why -> "TLS failed: " + why);
    }

    private static @Nullable String ofMessage(String message) {
        if (message.contains("not an SSL/TLS record") || message.contains("nrecognized SSL message")) {
            return "the other side speaks plaintext; use TLS on both sides or on neither";
        }
        if (message.contains("certificate_expired")) {
            return "the other side says that this side's certificate has expired; renew it";
        }
        if (message.contains("certificate_required") || message.contains("Empty client certificate chain")) {
            return "this port requires a node's certificate, and none was presented; clients use client.port";
        }
        if (message.matches("(?s).*(certificate_unknown|bad_certificate|unknown_ca|unsupported_certificate).*")) {
            return "the other side refused this side's certificate; check that it has not expired, names the right host, and is from a CA that the other side trusts (its log has the reason)";
        }
        return message.matches(
                        "(?s).*(handshake_failure|protocol_version|no cipher suites in common|not enabled or supported).*")
                ? "the two sides share no TLS version or cipher suite; use TLS 1.2 or 1.3"
                : null;
    }

    /** Puts the JDK's reason for refusing a chain into words. */
    static CertificateException ofChain(
            X509Certificate[] chain, CertificateException refused, @Nullable String host, String ca) {
        X509Certificate peer = chain[0];
        for (X509Certificate certificate : chain) {
            Optional<String> invalid = Certificates.outsideValidity(certificate, Instant.now());
            if (invalid.isPresent()) {
                return new Explained(invalid.get(), refused);
            }
        }
        String why = String.valueOf(refused.getMessage());
        String problem;
        if (why.startsWith("PKIX path")) {
            problem = "was issued by "
                    + Values.shown(peer.getIssuerX500Principal().getName()) + ", which is not a trusted CA in " + ca
                    + "; use the CA file of this cluster";
        } else if (why.matches("(?s)No (subject alternative|name matching).*")) {
            problem = "is for " + Certificates.hosts(peer) + ", not for the host name " + host
                    + "; connect by one of those names, or issue a certificate for this one";
        } else {
            problem = "is refused: " + why;
        }
        return new Explained("the certificate of " + Certificates.name(peer) + " " + problem, refused);
    }
}
