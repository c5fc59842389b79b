package io.lograft.server.security;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.BrokerLimit;
import io.lograft.client.LograftClient;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.TlsFiles;
import io.lograft.server.EmbeddedNode;
import io.lograft.testkit.FreePorts;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with TLS at its connection limits. Three quarters of its 1 MiB hold 16 connections with TLS, or 96 without. */
@Tag("integration")
final class FullNodeTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String HOST = "127.0.0.1";
    private static final byte[] API_VERSIONS =
            HexFormat.of().parseHex("0000000a" + "0012" + "0000" + "00000001" + "ffff");

    private final List<Integer> ports = FreePorts.of(4);
    private final List<Socket> open = new ArrayList<>();

    @Test
    void connectionsAreChargedForWhatTheyHoldAndAnOperatorGetsInOverTls(@TempDir Path directory) throws Exception {
        CertificateAuthority ca = CertificateAuthority.create(DAY);
        Path caFile = Files.writeString(directory.resolve("ca.pem"), ca.own().certificatePem());
        Path admin = ca.issueClient("admin", DAY).write(directory.resolve("admin.pem"));
        ClientSecurity security = ClientSecurity.tls(TlsFiles.of(caFile, admin, admin));
        Map<String, String> options = new HashMap<>();
        options.put("data.dir", directory.resolve("data").toString());
        options.put("data.loops", "1");
        options.put("disk.reserve.bytes", "0");
        options.put("advertised.host", HOST);
        options.put("client.port", ports.get(0).toString());
        options.put("node.port", ports.get(1).toString());
        options.put("raft.port", ports.get(2).toString());
        options.put("http.port", ports.get(3).toString());
        options.put(
                "tls.certificate",
                ca.issueNode("node", List.of(HOST), DAY)
                        .write(directory.resolve("node.pem"))
                        .toString());
        options.put("tls.ca", caFile.toString());
        options.put("plaintext.listeners", "default");
        options.put("super.users", "admin");
        options.put("connection.state.bytes.max", "1MiB");

        try (EmbeddedNode node = EmbeddedNode.of(options)) {
            node.start();
            node.awaitService(PATIENCE);

            assertEquals(60, connect(SocketFactory.getDefault(), 60));
            assertEquals(6, connect(security.tls().context().getSocketFactory(), 20));
            overfillNodePort();

            try (LograftClient operator = LograftClient.builder()
                    .bootstrapServers(HOST + ":" + ports.get(0))
                    .security(security)
                    .connect(PATIENCE)) {
                await().atMost(Duration.ofSeconds(20))
                        .ignoreExceptions()
                        .untilAsserted(() -> assertEquals(
                                List.of("connection.state.bytes.max", "node_port_connections"),
                                operator.admin().describeLimits(1).join().stream()
                                        .map(BrokerLimit::name)
                                        .toList()));
            }
        }
    }

    /** Leaves the port free again, because a broker is asked for its limits there. */
    private void overfillNodePort() throws IOException {
        List<Socket> sockets = new ArrayList<>();
        while (sockets.size() <= 256) {
            sockets.add(new Socket(InetAddress.getLoopbackAddress(), ports.get(1)));
        }
        open.addAll(sockets);
        sockets.get(256).setSoTimeout(20_000);
        assertEquals(-1, sockets.get(256).getInputStream().read());
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @AfterEach
    void closeConnections() throws IOException {
        for (Socket socket : open) {
            socket.close();
        }
    }

    /** Returns how many Kafka connections were served before the first refusal. */
    private int connect(SocketFactory sockets, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = sockets.createSocket(HOST, ports.get(0));
            open.add(socket);
            socket.setSoTimeout((int) PATIENCE.toMillis());
            try {
                socket.getOutputStream().write(API_VERSIONS);
                new DataInputStream(socket.getInputStream()).readInt();
            } catch (IOException refused) {
                return i;
            }
        }
        return count;
    }
}
