package io.lograft.security.tls;

import io.lograft.base.text.Values;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Reads the fields of certificates. Pure. */
public final class Certificates {
    private Certificates() {}

    /** The user that a client certificate stands for: its common name, or its whole subject if it has none. */
    public static String user(X509Certificate certificate) {
        return user(certificate.getSubjectX500Principal());
    }

    static String user(X500Principal subject) {
        List<Rdn> parts = parts(subject).getRdns();
        for (int i = parts.size() - 1; i >= 0; i--) {
            if (parts.get(i).getType().equalsIgnoreCase("CN") && parts.get(i).getValue() instanceof String name) {
                return name;
            }
        }
        return subject.getName();
    }

    static LdapName subject(X509Certificate certificate) {
        return parts(certificate.getSubjectX500Principal());
    }

    private static LdapName parts(X500Principal subject) {
        try {
            return new LdapName(subject.getName());
        } catch (InvalidNameException impossible) {
            throw new IllegalStateException("the JDK wrote a subject that it cannot parse", impossible);
        }
    }

    /** The host names and IP addresses that a certificate is for. */
    public static List<String> hosts(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .map(name -> name.get(1))
                            .filter(String.class::isInstance)
                            .map(String.class::cast)
                            .toList();
        } catch (CertificateException malformed) {
            return List.of();
        }
    }

    /** The certificate that the peer has presented; null if none. */
    public static @Nullable X509Certificate ofPeer(SSLSession session) {
        return chainOfPeer(session).stream().findFirst().orElse(null);
    }

    /** The peer's certificate, then its issuers; empty if it has presented none. */
    public static List<X509Certificate> chainOfPeer(SSLSession session) {
        try {
            return Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }

    /** The chain in one piece, for {@link #decodeChain}. */
    public static byte[] encodeChain(List<X509Certificate> chain) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            for (X509Certificate certificate : chain) {
                bytes.writeBytes(certificate.getEncoded());
            }
            return bytes.toByteArray();
        } catch (CertificateException impossible) {
            throw new IllegalStateException("a parsed certificate cannot be encoded", impossible);
        }
    }

    /** Reads certificates in DER, one after the other. */
    public static X509Certificate[] decodeChain(byte[] bytes) throws CertificateException {
        X509Certificate[] chain = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(bytes))
                .toArray(X509Certificate[]::new);
        if (chain.length == 0) {
            throw new CertificateException("there is no certificate");
        }
        return chain;
    }

    public static Instant expiry(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /** Why a certificate is not valid at this time, if it is not. */
    public static Optional<String> outsideValidity(X509Certificate certificate, Instant now) {
        if (now.isAfter(expiry(certificate))) {
            return Optional.of(
                    "the certificate of " + name(certificate) + " expired at " + expiry(certificate) + "; renew it");
        }
        Instant start = certificate.getNotBefore().toInstant();
        return now.isBefore(start)
                ? Optional.of("the certificate of " + name(certificate) + " is not valid before " + start
                        + "; check the clocks")
                : Optional.empty();
    }

    static String name(X509Certificate certificate) {
        return Values.shown(certificate.getSubjectX500Principal().getName());
    }

    static String signatureAlgorithm(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> key.getAlgorithm();
        };
    }
}
