package io.lograft.security.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;

/** A private key with its certificate. */
public record CertifiedKey(X509Certificate certificate, PrivateKey key) {
    public String certificatePem() {
        return pem(certificate);
    }

    public static String pem(X509Certificate certificate) {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Unencrypted PKCS#8. */
    public String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    /** Writes key and certificate into one owner-only PEM file, which nodes and Kafka's clients ({@code ssl.keystore.type=PEM}) read. */
    public Path write(Path file) throws IOException {
        PrivateFiles.write(file, keyPem() + certificatePem());
        return file;
    }

    private static String pem(String label, byte[] encoded) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
