package io.lograft.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.LograftException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a handshake accepts. The two engines exchange their messages in memory. */
class PeerTrustTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String HOST = "a.example.org";

    private final CertificateAuthority ca = CertificateAuthority.create(DAY);
    private final CertificateAuthority otherCa = CertificateAuthority.create(DAY);
    private final Tls node = tls(ca.issueNode("a", List.of(HOST), DAY));
    private final Tls alice = tls(ca.issueClient("alice", DAY));

    private static TlsFiles files(KeyFile trusted, CertifiedKey own) {
        return new TlsFiles(
                trusted, KeyFile.ofPem("certificate", own.certificatePem()), KeyFile.ofPem("key", own.keyPem()));
    }

    private Tls tls(CertifiedKey own) {
        return Tls.load(files(KeyFile.ofPem("ca", ca.own().certificatePem()), own));
    }

    /** Returns the server's engine. */
    private static SSLEngine handshake(Tls from, String host, Tls to) throws SSLException {
        SSLEngine client = from.context().createSSLEngine(host, 9092);
        SSLParameters parameters = client.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        client.setSSLParameters(parameters);
        client.setUseClientMode(true);
        SSLEngine server = to.context().createSSLEngine();
        server.setUseClientMode(false);
        server.setNeedClientAuth(true);
        client.beginHandshake();
        server.beginHandshake();
        ByteBuffer up = ByteBuffer.allocate(1 << 16);
        ByteBuffer down = ByteBuffer.allocate(1 << 16);
        for (int i = 0; i < 20; i++) {
            step(client, down, up);
            step(server, up, down);
        }
        assertEquals(HandshakeStatus.NOT_HANDSHAKING, server.getHandshakeStatus());
        return server;
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    private static void assertRefused(String expected, Tls from, String host, Tls to) {
        String message = assertThrows(SSLException.class, () -> handshake(from, host, to))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void theServerMustBeTheHostUnlessThatCheckIsOff() throws SSLException {
        assertEquals(
                "CN=alice",
                handshake(alice, HOST, node).getSession().getPeerPrincipal().getName());
        assertRefused("b.example.org", alice, "b.example.org", node);
        handshake(alice.withoutHostVerification(), "b.example.org", node);
    }

    @Test
    void withoutTheHostCheckTheCaIsStillChecked() {
        Tls impostor = tls(otherCa.issueNode("a", List.of(HOST), DAY));

        assertThrows(SSLException.class, () -> handshake(alice.withoutHostVerification(), HOST, impostor));
    }

    @Test
    void betweenNodesBothSidesNeedANodeCertificate() throws SSLException {
        Tls strict = node.requiring(NodeSubject.DEFAULT);
        handshake(strict, HOST, strict);

        assertRefused("is not a node's", alice, HOST, strict);
        assertRefused("is not a node's", strict, HOST, tls(ca.issueService("connect", List.of(HOST), DAY)));
    }

    @Test
    void aNodeRefusesAnOwnCertificateThatOthersWouldRefuse() {
        for (CertifiedKey own :
                List.of(ca.issueService("a", List.of(HOST), DAY), otherCa.issueNode("a", List.of(HOST), DAY))) {
            TlsFiles files = files(KeyFile.ofPem("ca", ca.own().certificatePem()), own);
            assertThrows(
                    LograftException.class,
                    () -> Tls.load(files, material -> material.checkAsNode(files, NodeSubject.DEFAULT)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "lograft-node", "OU=a,,"})
    void aNodeSubjectThatIsEmptyOrMalformedIsRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> NodeSubject.parse(text));
    }

    @Test
    void removingACaEndsItsClientsConnectionsOnce(@TempDir Path directory) throws IOException {
        Path trusted = directory.resolve("ca.pem");
        Files.writeString(trusted, ca.own().certificatePem() + otherCa.own().certificatePem());
        Tls server = Tls.load(files(KeyFile.of(trusted), ca.issueNode("a", List.of(HOST), DAY)));
        var bob = handshake(tls(otherCa.issueClient("bob", DAY)), HOST, server).getSession();
        List<String> ended = new ArrayList<>();
        server.watchClient(handshake(alice, HOST, server).getSession(), why -> ended.add("alice"));
        server.watchClient(bob, why -> ended.add("bob"));
        server.watchClient(bob, why -> ended.add("closed before")).run();

        Files.writeString(trusted, ca.own().certificatePem());
        assertTrue(server.reload());
        server.watchClient(bob, why -> ended.add("resumed"));

        assertEquals(List.of("bob", "resumed"), ended);
    }
}
