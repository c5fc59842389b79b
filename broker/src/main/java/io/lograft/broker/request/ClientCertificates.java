package io.lograft.broker.request;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.security.tls.CertificateNames;
import io.lograft.security.tls.Certificates;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about certificates that are not on this node's own connections. Thread-safe.
 *
 * @param trust null on a node that takes no client certificates
 * @param hasTokens whether an identity provider names users too
 */
public record ClientCertificates(
        CertificateNames names, @Nullable X509TrustManager trust, boolean hasTokens) {
    public static final ClientCertificates NONE = new ClientCertificates(CertificateNames.WITHOUT_RULES, null, false);

    private static final int CHAIN_BYTES_MAX = 32 << 10;

    /** The names that a connection with this chain would have; a {@link LograftException} if the node would refuse it. */
    public CertificateNames.Names verify(byte[] encodedChain) {
        try {
            if (trust == null || encodedChain.length > CHAIN_BYTES_MAX) {
                throw new CertificateException(
                        trust == null
                                ? "this node has no TLS, or its ssl.client.auth is none"
                                : "the chain has more than " + CHAIN_BYTES_MAX + " bytes");
            }
            X509Certificate[] chain = Certificates.decodeChain(encodedChain);
            trust.checkClientTrusted(chain, "UNKNOWN");
            return names.of(chain[0]);
        } catch (CertificateException refused) {
            throw new LograftException(
                    ErrorCode.UNAUTHENTICATED, "authentication failed: " + refused.getMessage(), refused);
        }
    }

    /** Why no certificate or token logs in under this name. Identity providers spell directory names in lower case. */
    public Optional<String> mismatch(String name) {
        return hasTokens && !name.contains("CN=") ? Optional.empty() : names.mismatch(name);
    }
}
