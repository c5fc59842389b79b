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
import org.junit.jupiter.params.provider.ValueSource;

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
        assertTrue(notice.matches(".*num.io.threads, socket.send.buffer.bytes, .*"), notice);
        assertFalse(notice.contains("log.retention.hours"), notice);
        assertEquals("168", ClusterOptions.published(options).getSettingsOrThrow("log.retention.hours"));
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
    void furtherListenersHaveTheirOwnAddressesAndKeepTheirPorts() throws Exception {
        NodeOptions options = read(
                "listeners=HOST://:9094,IN://10.0.0.1:9092,CONTROLLER://:9093 advertised.listeners=IN://kafka:9092,HOST://localhost:19092 inter.broker.listener.name=IN allow.plaintext=true");

        assertEquals(new Address("kafka", 9092), options.clientAddress());
        assertEquals(
                List.of(new NamedListener("HOST", new Address("0.0.0.0", 9094), new Address("localhost", 19092))),
                options.namedListeners());
        assertEquals(List.of(9093, 9095, 9096), List.of(options.nodePort(), options.raftPort(), options.httpPort()));
    }

    @Test
    void advertisedListenersInTheEnvironmentImplyTheListeners() throws Exception {
        NodeOptions options = NodeOptions.read(
                null,
                Map.of(
                        "LOGRAFT_ADVERTISED_LISTENERS",
                        "PLAINTEXT_HOST://localhost:9092, PLAINTEXT://kafka:29092",
                        "LOGRAFT_ALLOW_PLAINTEXT",
                        "true"),
                List.of(),
                directory);

        assertEquals(29092, options.clientPort());
        assertEquals(
                new Address("0.0.0.0", 9092), options.namedListeners().get(0).bind());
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
                "listeners=SSL://:9092 | line 1: listeners: Kafka",
                "listeners=OUT://:9092 listener.security.protocol.map=OUT:SASL_SSL | use tls.certificate",
                "ssl.keystore.password=secret | use tls.certificate",
                "authorizer.class.name=Acl | acl.enable",
                "listeners=A://:1,a://:2 | names A twice",
                "listeners=A://:1,B://:1 | is also the client.port",
                "listeners=A://:1,B://:70000 | B has port 70000",
                "listeners=A://:1,B://0.0.0.0:2 | allow.plaintext=true",
                "listeners=A://:1,B://:2 advertised.listeners=C://c:3 | C is not in listeners",
                "advertised.listeners=A://0.0.0.0:1 | wildcard",
                "advertised.listeners=PLAINTEXT://a.example:9092 | allow.plaintext=true",
                "controller.quorum.voters=1@a:9093,2@b:9093 | write quorum.voters",
                "broker.id=1 node.id=2 | keep one",
                "max.connections.per.ip.overrides=10.0.0.5 | write HOST:NUMBER",
                "remote.storage.ulr=s3://a | did you mean remote.storage.url",
                "log.retention.hour=8760 | did you mean log.retention.hours?",
                "min.insync.replica=3 | did you mean min.insync.replicas?",
                "retention.ms=-1 | did you mean log.retention.ms?",
                "num.io.thread=8 | did you mean num.io.threads?",
                "ssl.keystore.pasword=secret | did you mean ssl.keystore.password?",
                "listener.name.controller.ssl.client.aut= | did you mean listener.name.controller.ssl.client.auth?",
                "log.anything.at.all=1 | no option is called",
                "num.io.threads=many | is not a number",
                "log.preallocate=yes | is not true or false",
                "roles=controller log.retention.hours=-5 | log.retention.hours=-5",
                "group.max.size=-1 | group.max.size=-1",
                "offsets.retention.minutes=0 | write 1 to",
                "offsets.retention.minutes=5 offsets.retention.ms=1d | keep one",
                "connections.max.idle.ms=5 | write 1000 or more",
                "log.cleaner.enable=false | line 1: log.cleaner.enable=false cannot be honoured",
                "log.cleaner.threads=0 | always compacts",
                "log.flush.scheduler.interval.ms=10 | use log.flush.interval.ms",
                "log.retention.check.interval.ms=9223372036854775807 | does not postpone deletion",
                "offsets.topic.replication.factor=3 | internal topics get 3 replicas",
                "quorum.voters=1@a:9094,2@b:9094,3@c:9094 transaction.state.log.replication.factor=1 | internal topics get 3",
                "quorum.voters=1@a:9094,2@b:9094,3@c:9094 transaction.state.log.min.isr=3 | use min.insync.replicas",
                "remote.log.storage.system.enable=true | remote.storage.url",
                "create.topic.policy.class.name=Strict | loads no plugins",
                "group.member.max=5 | did you mean group.members.max"
            })
    void whatCannotBeIgnoredIsRefused(String settings, String expected) {
        String message =
                assertThrows(OptionsException.class, () -> read(settings)).getMessage();
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("secret"), message);
    }

    @Test
    void offsetsCanBeKeptForAsLongAsInKafka() throws Exception {
        assertEquals(
                Integer.MAX_VALUE * 60_000L,
                read("offsets.retention.minutes=2147483647").get(GroupOptions.OFFSETS_RETENTION));
    }

    @ParameterizedTest
    @CsvSource({"30000, 30000", "-1, 9223372036854775807", "9223372036854775807, 9223372036854775807"})
    void theIdleTimeoutApplies(String value, long ms) throws Exception {
        assertEquals(ms, read("connections.max.idle.ms=" + value).get(LimitOptions.CONNECTION_IDLE_MAX));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log.cleaner.enable=TRUE",
                "offsets.topic.replication.factor=3",
                "transaction.state.log.min.isr=2",
                "log.flush.scheduler.interval.ms=5000"
            })
    void aValueThatSaysWhatANodeDoesAnywayIsAccepted(String setting) throws Exception {
        String notice = read("quorum.voters=1@a:9094,2@b:9094,3@c:9094 " + setting)
                .notice()
                .orElseThrow();
        assertTrue(notice.contains(setting.substring(0, setting.indexOf('='))), notice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOGRAFT_LOG_CLEANER_ENABLE", "LOGRAFT_RETENTION_MS", "LOGRAFT_TLS_CERT"})
    void aVariableThatLooksLikeAnOptionIsRefused(String variable) {
        String message = assertThrows(
                        OptionsException.class,
                        () -> NodeOptions.read(null, Map.of(variable, "1"), List.of(), directory))
                .getMessage();
        assertTrue(message.contains(variable + ": no option has this name"), message);
    }

    @Test
    void theVariablesOfKubernetesAndOfCommandsAreIgnored() throws Exception {
        Map<String, String> environment = Map.of(
                "LOGRAFT_CONSOLE_PORT", "tcp://10.0.0.1:80",
                "LOGRAFT_CONSOLE_PORT_80_TCP_ADDR", "10.0.0.1",
                "LOGRAFT_CONTROLLER_SERVICE_HOST", "10.0.0.1",
                "LOGRAFT_SCHEMA_REGISTRY_LOGIN", "a:b",
                "LOGRAFT_CONNECT_URL", "http://a",
                "LOGRAFT_COMMAND_CONFIG", "a",
                "LOGRAFT_HEAP_OPTS", "-Xmx1g",
                "LOGRAFT_KAFKA_CLIENT", "4");
        assertEquals(
                environment.keySet().stream().sorted().toList(),
                NodeOptions.read(null, environment, List.of(), directory).ignoredVariables());
    }

    private NodeOptions read(String settings, String... overrides) throws IOException, OptionsException {
        return NodeOptions.read(
                Files.writeString(directory.resolve("server.properties"), settings.replace(' ', '\n')),
                Map.of(),
                List.of(overrides),
                directory);
    }
}
