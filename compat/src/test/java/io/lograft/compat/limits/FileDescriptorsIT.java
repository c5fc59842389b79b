package io.lograft.compat.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.compat.service.Workspace;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients cannot take the file descriptors that the logs need. */
@Tag("long")
class FileDescriptorsIT {
    private static final int LIMIT = 2_048;
    private static final byte[] API_VERSIONS = HexFormat.of().parseHex("0000000a0012000000000001ffff");

    @Test
    void aNodeAtItsLimitRefusesNewClientsAndServesTheOthers(@TempDir Path directory) throws Exception {
        List<Socket> sockets = new ArrayList<>();
        try (var node = ServerProcesses.prepare(directory, 1, "ulimit -n " + LIMIT + "; ", Map.of())) {
            node.bringUp();
            try (var producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", node.bootstrapServers()),
                    new StringSerializer(),
                    new StringSerializer())) {
                producer.send(new ProducerRecord<>("before", "value")).get();
                int served = 0;
                for (int i = 0; i < LIMIT; i++) {
                    sockets.add(new Socket(
                            InetAddress.getLoopbackAddress(),
                            node.node(1).addresses().client().port()));
                    served += isServed(sockets.get(i)) ? 1 : 0;
                }

                assertTrue(served > 1_000 && served <= 1_024, served + " connections were served");
                assertEquals(
                        0,
                        producer.send(new ProducerRecord<>("needs-new-files", "value"))
                                .get()
                                .offset());
            }
            URI metrics = URI.create("http://" + node.node(1).addresses().http() + "/metrics");
            Workspace.eventually().until(() -> {
                try (InputStream page = metrics.toURL().openStream()) {
                    return new String(page.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .anyMatch(line -> line.matches("lograft_limit_reached.*file.* 1\\.0"));
                }
            });
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private static boolean isServed(Socket socket) throws IOException {
        socket.setSoTimeout(30_000);
        try {
            socket.getOutputStream().write(API_VERSIONS);
            return socket.getInputStream().read() >= 0;
        } catch (SocketException reset) {
            return false;
        }
    }
}
