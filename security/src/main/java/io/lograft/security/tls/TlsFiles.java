package io.lograft.security.tls;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where one side of a TLS connection gets its keys.
 *
 * @param ca the trusted certificates; null for those of the JDK
 * @param certificate the own certificate and its chain; null for a client without one
 * @param key the private key; null if it is in {@code certificate}
 */
public record TlsFiles(
        @Nullable KeyFile ca,
        @Nullable KeyFile certificate,
        @Nullable KeyFile key) {
    /** For a client without a certificate. */
    public static TlsFiles trusting(Path ca) {
        return new TlsFiles(KeyFile.of(ca), null, null);
    }

    public static TlsFiles of(Path ca, Path certificate, Path key) {
        return new TlsFiles(KeyFile.of(ca), KeyFile.of(certificate), KeyFile.of(key));
    }
}
