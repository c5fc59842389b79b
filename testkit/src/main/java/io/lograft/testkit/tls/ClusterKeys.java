package io.lograft.testkit.tls;

import io.lograft.base.Address;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.PrivateFiles;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

/** A cluster's CA and the certificates it has issued, as PEM files that Lograft and Kafka both read. Used by one thread. */
public final class ClusterKeys {
    /** The super user, who has a certificate from the start. */
    public static final String ADMIN = "admin";

    private static final Duration VALIDITY = Duration.ofDays(365);
    private static final int HANDSHAKE_LIMIT_MS = 10_000;

    private final Path directory;
    private CertificateAuthority authority = CertificateAuthority.create(VALIDITY);

    public ClusterKeys(Path directory) throws IOException {
        this.directory = directory.toAbsolutePath();
        trustOnlyCurrentAuthority();
        issueClient(ADMIN);
    }

    /** Later certificates come from a new CA. The CA file then holds it and its predecessor. */
    public void replaceAuthority() throws IOException {
        String previous = authority.own().certificatePem();
        authority = CertificateAuthority.create(VALIDITY);
        PrivateFiles.write(caFile(), previous + authority.own().certificatePem());
    }

    public void trustOnlyCurrentAuthority() throws IOException {
        PrivateFiles.write(caFile(), authority.own().certificatePem());
    }

    /** Writes or replaces the {@link #file} of this name. */
    public X509Certificate issueNode(String name, String host) throws IOException {
        var issued = authority.issueNode(name, List.of(host), VALIDITY);
        issued.write(file(name));
        return issued.certificate();
    }

    /** Writes or replaces the {@link #file} of this user. */
    public void issueClient(String user) throws IOException {
        authority.issueClient(user, VALIDITY).write(file(user));
    }

    public Path caFile() {
        return directory.resolve("ca.pem");
    }

    /** The key and certificate of a node or user. */
    public Path file(String name) {
        return directory.resolve(name + ".pem");
    }

    /** The options of a Lograft node with the certificate of this name. */
    public Map<String, String> nodeOptions(String name) {
        return Map.of("tls.certificate", file(name).toString(), "tls.ca", caFile().toString(), "super.users", ADMIN);
    }

    /** Kafka's properties for logging in with the certificate of this name. */
    public Map<String, String> certificateLogin(String name) {
        return Map.of(
                "security.protocol", "SSL",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", caFile().toString(),
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", file(name).toString());
    }

    /** Kafka's properties for logging in with a password. */
    public Map<String, String> passwordLogin(String user, String password) {
        return Map.of(
                "security.protocol", "SASL_SSL",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", caFile().toString(),
                "sasl.mechanism", "SCRAM-SHA-256",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
                                + "\" password=\"" + password + "\";");
    }

    /** Reads the CA file and the certificate of this name. */
    public Tls tls(String name) {
        return Tls.load(TlsFiles.of(caFile(), file(name), file(name)));
    }

    /** Makes a full handshake with the certificate of this name, offering these TLS versions, and disconnects. */
    public SSLSession handshake(String name, Address server, List<String> protocols) throws IOException {
        try (SSLSocket socket =
                (SSLSocket) tls(name).context().getSocketFactory().createSocket()) {
            socket.connect(new InetSocketAddress(server.host(), server.port()), HANDSHAKE_LIMIT_MS);
            socket.setSoTimeout(HANDSHAKE_LIMIT_MS);
            socket.setEnabledProtocols(protocols.toArray(String[]::new));
            socket.startHandshake();
            return socket.getSession();
        }
    }
}
