package io.lograft.server.security;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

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

    private static X509Certificate presented(Tls tls) {
        return tls.material().chain().get(0);
    }
}
