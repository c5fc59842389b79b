package io.lograft.security.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** What the subject of a node's certificate contains, and that of a client's does not. Immutable. */
public final class NodeSubject {
    public static final NodeSubject DEFAULT = parse("OU=lograft-node");

    private final LdapName parts;

    private NodeSubject(LdapName parts) {
        this.parts = parts;
    }

    /** Parses attributes such as {@code OU=brokers,O=Example}; an {@link IllegalArgumentException} if they are malformed. */
    public static NodeSubject parse(String text) {
        try {
            LdapName parts = new LdapName(text);
            if (parts.isEmpty()) {
                throw new InvalidNameException();
            }
            return new NodeSubject(parts);
        } catch (InvalidNameException | IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "is not part of a certificate subject; write attributes such as OU=lograft-node", malformed);
        }
    }

    /** Throws unless the certificate is a node's. */
    public void check(X509Certificate certificate) throws CertificateException {
        if (!Certificates.subject(certificate).getRdns().containsAll(parts.getRdns())) {
            throw new TlsErrors.Explained(
                    "the certificate of " + Certificates.name(certificate) + " is not a node's: its subject lacks "
                            + this + "; use a node certificate, or correct tls.node.subject",
                    null);
        }
    }

    @Override
    public String toString() {
        return parts.toString();
    }
}
