package io.lograft.cli.local;

import static io.lograft.cli.credentials.CertificateDirectory.ADMIN;
import static io.lograft.cli.credentials.CertificateDirectory.CA_VALIDITY;

import io.lograft.cli.credentials.CertificateDirectory;
import io.lograft.cli.credentials.ClientConfigFile;
import io.lograft.security.Secrets;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The certificates and credentials of a secure local cluster, in owner-only files. */
@NullMarked
public final class LocalSecurity {
    private final LocalCluster cluster;
    private final Path directory;
    private final CertificateDirectory certificates;

    LocalSecurity(LocalCluster cluster) {
        this.cluster = cluster;
        this.directory = cluster.directory().resolve("security");
        this.certificates = new CertificateDirectory(directory.resolve("tls"));
    }

    public CertificateDirectory certificates() {
        return certificates;
    }

    public Path caFile() {
        return certificates.caFile();
    }

    /** Kafka client properties that log in as {@code admin} with a password. */
    public Path adminConfig() {
        return directory.resolve("admin.properties");
    }

    public String adminPassword() throws IOException {
        return Files.readString(passwordFile());
    }

    /** Writes the password into {@link #adminConfig}; the cluster is not told. */
    public void storeAdminPassword(String password) throws IOException {
        PrivateFiles.write(passwordFile(), password);
        new ClientConfigFile()
                .with("bootstrap.servers", cluster.bootstrapServer())
                .withPassword(ADMIN, password)
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", caFile().toString())
                .write(adminConfig());
    }

    Path passwordFile() {
        return directory.resolve("admin.password");
    }

    Path certificateFile(LocalNode node) {
        return certificates.nodeFile(name(node));
    }

    private static String name(LocalNode node) {
        return "node-" + node.id();
    }

    /** Creates all files. A CA that an interrupted attempt has left is kept. */
    void create() throws IOException {
        CertificateAuthority ca = Files.exists(caFile()) ? certificates.loadCa() : certificates.createCa();
        for (LocalNode node : cluster.nodes()) {
            certificates.issueNode(ca, name(node), List.of(LocalNode.HOST, "localhost"), CA_VALIDITY);
            // The node appends to it and keeps its mode. This also makes the node's directory owner-only.
            PrivateFiles.write(node.auditFile(), "");
        }
        certificates.issueClient(ca, ADMIN, CA_VALIDITY);
        storeAdminPassword(Secrets.text());
    }

    void wipe() throws IOException {
        LocalCluster.deleteTree(directory);
    }
}
