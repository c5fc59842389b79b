package io.lograft.security.tls;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** One version of the contents of {@link TlsFiles}, parsed and checked. Immutable. */
public final class KeyMaterial {
    private final Contents contents;
    private final List<X509Certificate> chain;
    private final @Nullable PrivateKey key;
    private final X509ExtendedTrustManager trust;

    /** The bytes of the files; empty for one that is not given. */
    record Contents(ByteBuffer ca, ByteBuffer certificate, ByteBuffer key) {
        static Contents read(TlsFiles files) {
            return new Contents(read(files.ca()), read(files.certificate()), read(files.key()));
        }

        private static ByteBuffer read(@Nullable KeyFile file) {
            return ByteBuffer.wrap(file == null ? new byte[0] : file.read());
        }
    }

    KeyMaterial(TlsFiles files, Contents contents) {
        this.contents = contents;
        this.trust = trustManager(files.ca() == null ? List.of() : files.ca().certificates(bytes(contents.ca()), true));
        KeyFile certificate = files.certificate();
        if (certificate == null) {
            this.chain = List.of();
            this.key = null;
            return;
        }
        this.chain = certificate.certificates(bytes(contents.certificate()), false);
        this.key = files.key() == null
                ? certificate.privateKey(bytes(contents.certificate()))
                : files.key().privateKey(bytes(contents.key()));
        if (!belongsTo(key, chain.get(0))) {
            throw certificate.invalid(
                    "does not belong to the private key in " + Objects.requireNonNullElse(files.key(), certificate)
                            + "; use the key that the certificate was issued for, and put that certificate first",
                    null);
        }
    }

    private static byte[] bytes(ByteBuffer content) {
        byte[] bytes = new byte[content.remaining()];
        content.duplicate().get(bytes);
        return bytes;
    }

    private static boolean belongsTo(PrivateKey key, X509Certificate certificate) {
        try {
            Signature signature = Signature.getInstance(Certificates.signatureAlgorithm(key));
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException otherAlgorithm) {
            return false;
        }
    }

    private static X509ExtendedTrustManager trustManager(List<X509Certificate> trusted) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (int i = 0; i < trusted.size(); i++) {
                store.setCertificateEntry(Integer.toString(i), trusted.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(trusted.isEmpty() ? null : store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException unsupported) {
            throw new IllegalStateException("the JDK has no PKIX trust manager", unsupported);
        }
    }

    /** Throws a {@link LograftException} unless other nodes with the same CA certificates would accept this certificate. */
    public void checkAsNode(TlsFiles files, NodeSubject subject) {
        PeerTrust others = new PeerTrust(() -> this, String.valueOf(files.ca()), false, subject);
        X509Certificate[] own = chain.toArray(X509Certificate[]::new);
        try {
            others.checkClientTrusted(own, "UNKNOWN");
            others.checkServerTrusted(own, "UNKNOWN");
        } catch (CertificateException refused) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG, files.certificate() + ": " + refused.getMessage(), refused);
        }
    }

    /** When the first of the own certificate's issuers expires. */
    public Instant issuersExpiry() {
        X509Certificate last = chain.get(chain.size() - 1);
        Optional<Instant> root = trusted().stream()
                .filter(ca -> ca.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                .map(Certificates::expiry)
                .max(Comparator.naturalOrder());
        return Stream.concat(chain.stream().skip(1).map(Certificates::expiry), root.stream())
                .min(Comparator.naturalOrder())
                .orElse(Certificates.expiry(last));
    }

    Contents contents() {
        return contents;
    }

    /** The own certificate, then its issuers; empty for a client without one. */
    public List<X509Certificate> chain() {
        return chain;
    }

    /** The first certificate of the chain with its key, if there is one. */
    public Optional<CertifiedKey> own() {
        return Optional.ofNullable(key).map(present -> new CertifiedKey(chain.get(0), present));
    }

    public List<X509Certificate> trusted() {
        return List.of(trust.getAcceptedIssuers());
    }

    @Nullable
    PrivateKey key() {
        return key;
    }

    public X509ExtendedTrustManager trust() {
        return trust;
    }
}
