package io.lograft.server.security;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.LograftException;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.CertifiedKey;
import io.lograft.security.tls.Tls;
import io.lograft.server.options.NodeOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeCertificatesTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<String> HOSTS = List.of("127.0.0.1");

    @Test
    void aListenersOwnKeyStoreIsReloaded(@TempDir Path directory) throws Exception {
        CertificateAuthority ca = CertificateAuthority.create(DAY);
        CertifiedKey node = ca.issueNode("node", HOSTS, DAY);
        CertifiedKey first = ca.issueService("first", HOSTS, DAY);
        CertifiedKey renewed = ca.issueService("renewed", HOSTS, DAY);
        Files.writeString(directory.resolve("ca.pem"), ca.own().certificatePem());
        node.write(directory.resolve("node.pem"));
        Path external = first.write(directory.resolve("external.pem"));
        Path file = Files.writeString(directory.resolve("server.properties"), """
            listeners=SSL://127.0.0.1:9092,EXTERNAL://127.0.0.1:9192
            listener.security.protocol.map=SSL:SSL,EXTERNAL:SSL
            ssl.truststore.location=%1$s/ca.pem
            ssl.keystore.location=%1$s/node.pem
            listener.name.external.ssl.keystore.location=%1$s/external.pem
            """.formatted(
                        directory.toString().replace('\\', '/')));
        NodeCertificates certificates = new NodeCertificates(NodeOptions.read(file, Map.of(), List.of(), directory));
        Tls listener = certificates.tls("EXTERNAL");
        assertEquals(first.certificate(), presented(listener));

        certificates.start();
        try {
            Files.move(renewed.write(directory.resolve("next.pem")), external, StandardCopyOption.ATOMIC_MOVE);

            await().atMost(PATIENCE).untilAsserted(() -> assertEquals(renewed.certificate(), presented(listener)));
            assertEquals(node.certificate(), presented(certificates.tls()));
        } finally {
            certificates.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "in.a.org raft.a.org out.a.org proxy.b.org, ''",
        "in.a.org raft.a.org out.a.org, ''",
        "*.a.org, ''",
        "raft.a.org out.a.org, [in.a.org]",
        "in.a.org out.a.org, [raft.a.org]",
        "in.a.org raft.a.org, [out.a.org]"
    })
    void aReloadedCertificateMustCoverTheHostsThatClientsVerify(String hosts, String lost, @TempDir Path directory)
            throws Exception {
        CertificateAuthority ca = CertificateAuthority.create(DAY);
        CertifiedKey first = ca.issueNode("node", List.of("in.a.org", "raft.a.org", "out.a.org", "proxy.b.org"), DAY);
        CertifiedKey next = ca.issueNode("node", List.of(hosts.split(" ")), DAY);
        Path node = first.write(directory.resolve("node.pem"));
        List<String> overrides = List.of(
                "tls.certificate=" + node,
                "tls.ca="
                        + Files.writeString(
                                directory.resolve("ca.pem"), ca.own().certificatePem()),
                "quorum.voters=1@raft.a.org:9094",
                "advertised.listeners=IN://in.a.org:9092,OUT://out.a.org:9192,PROXY://proxy.b.org:9292,UNCOVERED://c.org:9392",
                "tls.proxied.listeners=proxy",
                "allow.plaintext=true");
        Tls tls = new NodeCertificates(NodeOptions.read(null, Map.of(), overrides, directory)).tls();

        Files.move(next.write(directory.resolve("next.pem")), node, StandardCopyOption.ATOMIC_MOVE);

        if (lost.isEmpty()) {
            assertTrue(tls.reload());
        } else {
            String message = assertThrows(LograftException.class, tls::reload).getMessage();
            assertTrue(message.contains("not for " + lost), message);
        }
        assertEquals((lost.isEmpty() ? next : first).certificate(), presented(tls));
    }

    private static X509Certificate presented(Tls tls) {
        return tls.material().chain().get(0);
    }
}
