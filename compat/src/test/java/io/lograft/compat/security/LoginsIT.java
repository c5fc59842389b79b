package io.lograft.compat.security;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.client.LograftClient;
import io.lograft.compat.Programs;
import io.lograft.diagnostics.health.BrokerCheck;
import io.lograft.diagnostics.health.Finding;
import io.lograft.security.ClientSecurity;
import io.lograft.security.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each client logs in with each mechanism that it supports, as a user who needs its ACLs. */
class LoginsIT {
    private static final String USER = "ann";
    private static final String PASSWORD = "ann-s-password";

    @TempDir
    private static Path scratch;

    private static SecureCluster cluster;
    private static String servers;

    @BeforeAll
    static void start() throws Exception {
        cluster = new SecureCluster(1, scratch);
        servers = cluster.nodes.bootstrapServers();
        cluster.createUser(USER, PASSWORD);
        cluster.grant(USER, "Read topic ann-", "Write topic ann-", "Read group ann-");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"certificate", "SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN", "OAUTHBEARER"})
    void kafkasJavaClient(String mechanism) throws Exception {
        String topic = topic("java-" + mechanism);
        Map<String, Object> properties = mechanism.equals("certificate")
                ? cluster.kafkaProperties(USER)
                : sasl(mechanism, USER, mechanism.equals("OAUTHBEARER") ? cluster.token(USER) : PASSWORD);
        try (var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, mechanism)).get();
        }
        properties.putAll(Map.of("group.id", topic, "auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            assertEquals(
                    mechanism,
                    consumer.poll(Duration.ofMinutes(1)).iterator().next().value());
            consumer.commitSync();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "PLAIN"})
    void aWrongPasswordAndAnUnknownUserLookTheSame(String mechanism) throws Exception {
        assertEquals(loginFailure(sasl(mechanism, "nobody", PASSWORD)), loginFailure(sasl(mechanism, USER, "wrong")));
    }

    @Test
    void guessingShowsInTheClustersHealth() throws Exception {
        List<Admin> guessers = new ArrayList<>();
        try (LograftClient operator = cluster.connect(cluster.withCertificate("admin"))) {
            for (int i = 0; i < 20; i++) {
                guessers.add(Admin.create(sasl("PLAIN", "intruder", "guess" + i)));
            }
            var description = operator.admin().describeCluster().join();
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertEquals(
                            List.of("broker 1 refuses logins from addresses that have had too many failed ones"),
                            BrokerCheck.run(operator.admin(), description, Duration.ofSeconds(30)).join().stream()
                                    .filter(finding -> finding.kind().equals("limit-reached"))
                                    .map(Finding::what)
                                    .toList()));
        } finally {
            guessers.forEach(guesser -> guesser.close(Duration.ZERO));
        }
    }

    private static String loginFailure(Map<String, Object> properties) {
        try (Admin admin = Admin.create(properties)) {
            ExecutionException failed = assertThrows(
                    ExecutionException.class, () -> admin.listTopics().names().get());
            return assertInstanceOf(SaslAuthenticationException.class, failed.getCause())
                    .getMessage();
        }
    }

    /** kcat has no way to pass a signed token. */
    @ParameterizedTest
    @ValueSource(strings = {"certificate", "SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN"})
    void kcat(String mechanism) throws Exception {
        String topic = topic("kcat-" + mechanism);
        String login = mechanism.equals("certificate")
                ? "security.protocol=ssl\nssl.certificate.location=%1$s\nssl.key.location=%1$s\n"
                        .formatted(cluster.certificate(USER))
                : "security.protocol=sasl_ssl\nsasl.mechanism=%s\nsasl.username=%s\nsasl.password=%s\n"
                        .formatted(mechanism, USER, PASSWORD);
        Path config = Files.writeString(scratch.resolve(topic), login + "ssl.ca.location=" + cluster.caFile + "\n");
        List<String> kcat = List.of("kcat", "-F", config.toString(), "-b", servers, "-t", topic);
        Programs.run(scratch, mechanism + "\n", kcat, "-P");
        assertEquals(mechanism + "\n", Programs.run(scratch, "", kcat, "-C", "-c", "1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"certificate", "password", "token"})
    void theJavaClient(String mechanism) throws Exception {
        String topic = topic("own-" + mechanism);
        String token = cluster.token(USER);
        ClientSecurity security = switch (mechanism) {
            case "certificate" -> cluster.withCertificate(USER);
            case "password" -> cluster.anonymous().withPassword(USER, PASSWORD);
            default -> cluster.anonymous().withCredentials(Credentials.token(() -> token));
        };
        try (LograftClient client = cluster.connect(security);
                var producer = client.producer();
                var consumer = client.consumer(io.lograft.client.ConsumerConfig.of(
                        Map.of("group.id", topic, "auto.offset.reset", "earliest")))) {
            producer.send(new io.lograft.client.ProducerRecord(topic, new byte[7]))
                    .join();
            consumer.subscribe(List.of(topic));
            assertEquals(
                    7, consumer.records(Duration.ofMinutes(1)).iterator().next().value().length);
        }
    }

    @Test
    void aGeneratedPythonStub() throws Exception {
        String topic = topic("python");
        Path stubs = Files.createDirectory(scratch.resolve("stubs"));
        Programs.run(
                scratch,
                "",
                List.of(
                        "bash",
                        "-c",
                        "protoc -I \"$0\" --plugin=protoc-gen-grpc_python=\"$(command -v grpc_python_plugin)\" --python_out=stubs --grpc_python_out=stubs \"$0\"/lograft/v1/{messaging,types,error_code}.proto"),
                Programs.ROOT.resolve("proto/src/main/protobuf").normalize().toString());
        Map<String, String> secrets = Map.of(
                "certificate",
                Files.readString(cluster.certificate(USER)),
                "password",
                USER + ":" + PASSWORD,
                "token",
                cluster.token(USER));
        for (var secret : secrets.entrySet()) {
            Programs.run(
                    scratch,
                    secret.getValue(),
                    List.of(
                            "/usr/bin/python3",
                            Programs.ROOT.resolve("compat/clients/login.py").toString()),
                    stubs.toString(),
                    servers,
                    cluster.caFile.toString(),
                    topic,
                    secret.getKey());
        }
    }

    @Test
    void kafkasToolsManageUsersAclsAndQuotas() throws Exception {
        String configs = "kafka.admin.ConfigCommand";
        String acls = "org.apache.kafka.tools.AclCommand";
        String topic = topic("tools");
        tool(configs, "--alter --user bob --add-config SCRAM-SHA-512=[password=bob-s-password]");
        tool(configs, "--alter --user bob --add-config producer_byte_rate=1048576");
        String described = tool(configs, "--describe --entity-type users");
        assertTrue(
                described.contains("'bob' are SCRAM-SHA-512=iterations=4096")
                        && described.contains("'bob' are producer_byte_rate=1048576"),
                described);

        tool(acls, "--add --allow-principal User:bob --producer --topic " + topic);
        String listed = tool(acls, "--list --resource-pattern-type match --topic " + topic);
        assertTrue(
                listed.contains("principal=User:bob, host=*, operation=WRITE")
                        && listed.contains("name=ann-, patternType=PREFIXED"),
                listed);
        try (Admin bob = Admin.create(sasl("SCRAM-SHA-512", "bob", "bob-s-password"))) {
            assertEquals(Set.of(topic), bob.listTopics().names().get());
            tool(acls, "--remove --force --allow-principal User:bob --producer --topic " + topic);
            assertEquals(Set.of(), bob.listTopics().names().get());
        }
    }

    private static String tool(String mainClass, String arguments) throws Exception {
        Path config = Files.write(
                scratch.resolve("admin.properties"),
                cluster.kafkaProperties("admin").entrySet().stream()
                        .map(Object::toString)
                        .toList());
        return Programs.run(
                scratch,
                "",
                Programs.java(Programs.kafkaLibraries() + "/*"),
                Stream.concat(
                                Stream.of(
                                        mainClass,
                                        "--bootstrap-server",
                                        servers,
                                        "--command-config",
                                        config.toString()),
                                Stream.of(arguments.split(" ", -1)))
                        .toArray(String[]::new));
    }

    private static String topic(String suffix) {
        return cluster.nodes.createTopic("ann-" + suffix, 1).name();
    }

    private static Map<String, Object> sasl(String mechanism, String user, String secret) throws IOException {
        Map<String, Object> properties = cluster.kafkaProperties(user);
        properties.keySet().removeIf(name -> name.startsWith("ssl.keystore"));
        String module = switch (mechanism) {
            case "PLAIN" -> "plain.Plain";
            case "OAUTHBEARER" -> "oauthbearer.OAuthBearer";
            default -> "scram.Scram";
        };
        properties.put("security.protocol", "SASL_SSL");
        properties.put("sasl.mechanism", mechanism);
        properties.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.%sLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(module, user, secret));
        if (mechanism.equals("OAUTHBEARER")) {
            properties.put("sasl.login.callback.handler.class", PasswordAsToken.class);
        }
        return properties;
    }

    /** Takes the place of a token endpoint. */
    public static final class PasswordAsToken implements AuthenticateCallbackHandler {
        private String token;

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
            token = (String) entries.get(0).getOptions().get("password");
        }

        @Override
        public void handle(Callback[] callbacks) {
            if (callbacks[0] instanceof OAuthBearerTokenCallback wanted) {
                wanted.token(new BasicOAuthBearerToken(
                        token, Set.of(), Instant.now().plusSeconds(3_600).toEpochMilli(), USER, null));
            }
        }

        @Override
        public void close() {}
    }
}
