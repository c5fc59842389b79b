package io.lograft.server.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KafkaNamesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"kraft, 1, localhost", "zookeeper, 0, 127.0.0.1"})
    void aStockFileMakesOneNodeOnLoopbackAndOneNotice(String mode, int id, String host) throws Exception {
        Path file =
                Path.of(getClass().getResource("/kafka/" + mode + ".properties").toURI());
        List<String> overrides = List.of("log.dirs=" + directory);
        NodeOptions options = NodeOptions.read(file, Map.of(), overrides, directory);
        assertEquals(List.of(id), options.voters().ids());
        assertEquals(new Address(host, 9092), options.clientAddress());
        assertEquals(directory, options.dataDir());
        assertTrue(options.isLoopback());
        String notice = OptionValues.read(NodeOptions.TABLE, file, Map.of(), overrides)
                .notice()
                .orElseThrow();
        assertTrue(notice.matches(".*num.io.threads, socket.send.buffer.bytes, .*log.retention.hours.*"), notice);
        assertFalse(notice.contains("log.dirs"), notice);
    }

    @Test
    void listenersGiveThePortsAndTheAdvertisedAddress() throws Exception {
        NodeOptions options = read(
                "listeners=PLAINTEXT://:7000 advertised.listeners=PLAINTEXT://a.example:80 allow.plaintext=true http.port=8080 controller.quorum.voters=1@localhost:9093");
        assertEquals(
                List.of(7000, 7001, 7002, 8080),
                List.of(options.clientPort(), options.nodePort(), options.raftPort(), options.httpPort()));
        assertEquals(new Address("a.example", 80), options.clientAddress());
        assertEquals("0.0.0.0", options.bindAddress());
    }

    @Test
    void anOverrideWinsUnderEitherName() throws Exception {
        assertEquals(2, read("broker.id=1", "node.id=2").nodeId().value());
        assertEquals(2, read("node.id=1", "broker.id=2").nodeId().value());
    }

    @Test
    void aSecondLogDirectoryLeavesTheFirstWhereItWas() throws Exception {
        assertEquals(
                List.of(read("log.dirs=~/a").dataDirs().get(0), directory.resolve("b/data")),
                read("log.dirs=~/a,~/b").dataDirs());
    }

    @Test
    void kafkasOwnDataDirectoryIsRefused() throws IOException {
        Files.createFile(directory.resolve("meta.properties"));
        assertTrue(assertThrows(OptionsException.class, () -> read("node.id=1", "log.dirs=" + directory))
                .getMessage()
                .contains("holds Kafka's data"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listeners=SSL://:9092 | line 1: listeners: Lograft has no TLS",
                "listeners=OUT://:9092 listener.security.protocol.map=OUT:SASL_SSL | no TLS",
                "ssl.keystore.password=secret | no TLS",
                "authorizer.class.name=Acl | ACLs",
                "listeners=A://:1,B://:2 | one client port",
                "advertised.listeners=PLAINTEXT://a.example:9092 | allow.plaintext=true",
                "controller.quorum.voters=1@a:9093,2@b:9093 | write quorum.voters",
                "broker.id=1 node.id=2 | keep one",
                "group.member.max=5 | did you mean group.members.max"
            })
    void whatCannotBeIgnoredIsRefused(String settings, String expected) {
        String message =
                assertThrows(OptionsException.class, () -> read(settings)).getMessage();
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("secret"), message);
    }

    private NodeOptions read(String settings, String... overrides) throws IOException, OptionsException {
        return NodeOptions.read(
                Files.writeString(directory.resolve("server.properties"), settings.replace(' ', '\n')),
                Map.of(),
                List.of(overrides),
                directory);
    }
}
