package io.lograft.cli.credentials;

import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.Certificates;
import io.lograft.security.tls.CertifiedKey;
import io.lograft.security.tls.KeyFile;
import io.lograft.security.tls.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A CA and the certificates that it has issued, in owner-only files. A key and its certificate share one file that is
 * replaced atomically, so a running node never reads half of a renewal.
 */
public record CertificateDirectory(Path path) {
    public static final String ADMIN = "admin";
    public static final Duration CA_VALIDITY = Duration.ofDays(3_650);

    public Path caFile() {
        return path.resolve("ca.pem");
    }

    public Path caKeyFile() {
        return path.resolve("ca.key");
    }

    public Path nodeFile(String name) {
        return path.resolve("nodes").resolve(name.replace(':', '_') + ".pem");
    }

    public Path serviceFile(String name) {
        return path.resolve("services").resolve(name.replace(':', '_') + ".pem");
    }

    public Path clientFile(String user) {
        return path.resolve("clients").resolve(user + ".pem");
    }

    /** Client properties that log in with {@link #clientFile}'s certificate. */
    public Path clientConfig(String user) {
        return path.resolve(user + ".properties");
    }

    /** Fails if any part of a CA exists. */
    public void requireNoCa() throws IOException {
        for (Path file : List.of(caFile(), caKeyFile())) {
            if (Files.exists(file)) {
                throw new IOException(
                        file + " exists, and a new CA would not be trusted by the nodes and clients of the"
                                + " old one; issue more certificates with `lograft tls issue`, or choose another --dir");
            }
        }
    }

    public CertificateAuthority createCa() throws IOException {
        requireNoCa();
        CertificateAuthority ca = CertificateAuthority.create(CA_VALIDITY);
        PrivateFiles.write(caKeyFile(), ca.own().keyPem());
        PrivateFiles.write(caFile(), ca.own().certificatePem());
        return ca;
    }

    public CertificateAuthority loadCa() throws IOException {
        for (Path file : List.of(caFile(), caKeyFile())) {
            if (Files.notExists(file)) {
                throw new IOException("there is no " + file
                        + "; name the CA's directory with --dir, or create a CA: lograft tls init");
            }
        }
        return CertificateAuthority.load(caFile(), caKeyFile());
    }

    /** The certificate that was last issued under this name, expired or not. */
    public Optional<X509Certificate> nodeCertificate(String name) {
        return Files.exists(nodeFile(name))
                ? KeyFile.of(nodeFile(name)).certificates().stream().findFirst()
                : Optional.empty();
    }

    /** Writes {@link #nodeFile}. */
    public X509Certificate issueNode(CertificateAuthority ca, String name, Collection<String> hosts, Duration validity)
            throws IOException {
        CertifiedKey issued = ca.issueNode(name, hosts, withinCa(ca, validity));
        issued.write(nodeFile(name));
        return issued.certificate();
    }

    /** Writes {@link #serviceFile}. */
    public X509Certificate issueService(
            CertificateAuthority ca, String name, Collection<String> hosts, Duration validity) throws IOException {
        CertifiedKey issued = ca.issueService(name, hosts, withinCa(ca, validity));
        issued.write(serviceFile(name));
        return issued.certificate();
    }

    /** Writes {@link #clientFile} and {@link #clientConfig}. */
    public X509Certificate issueClient(CertificateAuthority ca, String user, Duration validity) throws IOException {
        CertifiedKey issued = ca.issueClient(user, withinCa(ca, validity));
        issued.write(clientFile(user));
        new ClientConfigFile().withCertificate(issued, ca.own()).write(clientConfig(user));
        return issued.certificate();
    }

    private static Duration withinCa(CertificateAuthority ca, Duration validity) {
        Duration left =
                Duration.between(Instant.now(), Certificates.expiry(ca.own().certificate()));
        return validity.compareTo(left) < 0 ? validity : left;
    }
}
