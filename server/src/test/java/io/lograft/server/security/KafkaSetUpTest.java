package io.lograft.server.security;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.LograftClient;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.CertifiedKey;
import io.lograft.server.EmbeddedNode;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One node with the security settings of a Kafka broker, used by Kafka's admin client. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KafkaSetUpTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String HOST = "127.0.0.1";

    private final CertificateAuthority ca = CertificateAuthority.create(DAY);
    private final List<Integer> ports = FreePorts.of(8);
    private final CertificateAuthority publicCa = CertificateAuthority.create(DAY);
    private EmbeddedNode node;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        CertifiedKey own = ca.issueNode("node", List.of(HOST), DAY);
        KeyStore keys = KeyStore.getInstance("JKS");
        keys.load(null, null);
        keys.setKeyEntry("node", own.key(), "key-secret".toCharArray(), new Certificate[] {own.certificate()});
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", ca.own().certificate());
        Map<String, String> options = new HashMap<>();
        options.put("data.dir", directory.resolve("data").toString());
        options.put("data.loops", "1");
        options.put("disk.reserve.bytes", "0");
        options.put(
                "listeners",
                "SSL://%1$s:%2$d,PROXIED://%1$s:%3$d,EXTERNAL://%1$s:%4$d,BOTH://%1$s:%5$d,OPEN://%1$s:%6$d"
                        .formatted(HOST, ports.get(0), ports.get(4), ports.get(5), ports.get(6), ports.get(7)));
        options.put(
                "listener.security.protocol.map",
                "SSL:SSL,PROXIED:SASL_PLAINTEXT,EXTERNAL:SASL_SSL,BOTH:SASL_SSL,OPEN:SSL");
        options.put("listener.name.open.ssl.client.auth", "none");
        options.put("listener.name.both.ssl.client.auth", "required");
        options.put("listener.name.external.sasl.enabled.mechanisms", "SCRAM-SHA-256");
        Path external = publicCa.issueService("kafka", List.of(HOST), DAY).write(directory.resolve("external.pem"));
        options.put("listener.name.external.ssl.keystore.location", external.toString());
        options.put("node.port", ports.get(1).toString());
        options.put("raft.port", ports.get(2).toString());
        options.put("http.port", ports.get(3).toString());
        options.put("tls.proxied.listeners", "proxied");
        options.put("ssl.keystore.location", write(keys, directory.resolve("keys.jks"), "store-secret"));
        options.put("ssl.keystore.password", "store-secret");
        options.put("ssl.key.password", "key-secret");
        options.put("ssl.truststore.location", write(trusted, directory.resolve("trust.p12"), "trust-secret"));
        options.put("ssl.truststore.password", "trust-secret");
        options.put("ssl.client.auth", "required");
        options.put("ssl.principal.mapping.rules", "RULE:^CN=(\\\\w+)\\\\.example$/$1/L, DEFAULT");
        options.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        options.put("allow.everyone.if.no.acl.found", "true");
        options.put("super.users", "User:CN=admin");
        node = EmbeddedNode.of(options);
        node.start();
        node.awaitService(PATIENCE);
        admin = withCertificate("admin");
        allow("janitor", AclOperation.DELETE, ResourceType.CLUSTER, "kafka-cluster")
                .get();
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("shop", scram, "secret")))
                .all()
                .get();
    }

    private static String write(KeyStore store, Path file, String password) throws Exception {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, password.toCharArray());
        }
        return file.toString();
    }

    @AfterAll
    void stop() {
        admin.close();
        node.close();
    }

    private Admin withCertificate(String commonName) {
        CertifiedKey key = ca.issueClient(commonName, DAY);
        return Admin.create(Map.of(
                "bootstrap.servers",
                HOST + ":" + ports.get(0),
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates",
                ca.own().certificatePem(),
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.certificate.chain",
                key.certificatePem(),
                "ssl.keystore.key",
                key.keyPem()));
    }

    private KafkaFuture<Void> allow(String user, AclOperation operation, ResourceType type, String name) {
        return admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW))))
                .all();
    }

    private void create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }

    private static Throwable failure(KafkaFuture<?> call) {
        return assertThrows(ExecutionException.class, call::get).getCause();
    }

    @Test
    void rulesGiveACertificateItsOnlyNameAndTopicsWithoutAclsAreOpen() throws Exception {
        create("open");
        create("alices");
        allow("alice", AclOperation.READ, ResourceType.TOPIC, "alices").get();

        try (Admin mapped = withCertificate("Alice.example");
                Admin unmapped = withCertificate("alice")) {
            assertEquals(Set.of("open", "alices"), mapped.listTopics().names().get());
            assertEquals(Set.of("open"), unmapped.listTopics().names().get());
        }
        assertInstanceOf(
                InvalidRequestException.class,
                failure(allow("CN=Alice.example", AclOperation.READ, ResourceType.TOPIC, "alices")));
    }

    @Test
    void deleteOnTheClusterDeletesAnyTopic() throws Exception {
        create("old");
        allow("viewer", AclOperation.DESCRIBE, ResourceType.TOPIC, "old").get();

        try (Admin janitor = withCertificate("janitor.example");
                Admin viewer = withCertificate("viewer.example")) {
            assertInstanceOf(
                    TopicAuthorizationException.class,
                    failure(viewer.deleteTopics(List.of("old")).all()));
            janitor.deleteTopics(List.of("old")).all().get();
            assertInstanceOf(
                    UnknownTopicOrPartitionException.class,
                    failure(viewer.deleteTopics(List.of("old")).all()));
        }
    }

    @Test
    void aDenialOnTheTopicWinsOverDeleteOnTheCluster() throws Exception {
        create("ledger");
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "ledger", PatternType.LITERAL),
                        new AccessControlEntry("User:janitor", "*", AclOperation.DELETE, AclPermissionType.DENY))))
                .all()
                .get();

        try (Admin janitor = withCertificate("janitor.example")) {
            assertInstanceOf(
                    TopicAuthorizationException.class,
                    failure(janitor.deleteTopics(List.of("ledger")).all()));
        }
    }

    @Test
    void aListenerBehindAProxyTakesPlainAndNoAnonymousCaller() throws Exception {

        try (Admin shop = Admin.create(Map.of(
                "bootstrap.servers",
                HOST + ":" + ports.get(4),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=shop password=secret;"))) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> shop.describeCluster().nodes().get().size() == 1);
        }
        assertFalse(answersMetadataWithoutALogin(ports.get(4)));
    }

    @ParameterizedTest
    @CsvSource({
        // SSL with ssl.client.auth=required.
        "0, true, '', true",
        "0, false, SCRAM-SHA-256, false",
        // SASL_SSL, to which that key does not apply, with one mechanism and its own certificate.
        "5, false, SCRAM-SHA-256, true",
        "5, false, PLAIN, false",
        "5, true, '', false",
        // SASL_SSL with its own ssl.client.auth=required.
        "6, true, SCRAM-SHA-256, true",
        "6, false, SCRAM-SHA-256, false",
        "6, true, '', false",
        // SSL with ssl.client.auth=none only encrypts.
        "7, false, '', true"
    })
    void eachListenerTakesTheLoginsThatKafkaWould(int port, boolean certificate, String mechanism, boolean admitted) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                HOST + ":" + ports.get(port),
                "security.protocol",
                mechanism.isEmpty() ? "SSL" : "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates",
                (port == 5 ? publicCa : ca).own().certificatePem()));
        if (certificate) {
            CertifiedKey key = ca.issueClient("admin", DAY);
            settings.put("ssl.keystore.type", "PEM");
            settings.put("ssl.keystore.certificate.chain", key.certificatePem());
            settings.put("ssl.keystore.key", key.keyPem());
        }
        if (!mechanism.isEmpty()) {
            settings.put("sasl.mechanism", mechanism);
            settings.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.%sLoginModule required username=shop password=secret;"
                            .formatted(mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram"));
        }

        // gRPC has one way to send a password. Kafka's protocol has none to refuse a client that skips SASL.
        if (!mechanism.equals("PLAIN")) {
            assertEquals(admitted, admitsOverGrpc(ports.get(port), settings));
        }
        if (admitted || !mechanism.isEmpty()) {
            assertEquals(admitted, admitsKafkasClient(settings));
        }
    }

    private static boolean admitsOverGrpc(int port, Map<String, String> settings) {
        try (LograftClient client = LograftClient.builder()
                .bootstrapServers(HOST + ":" + port)
                .security(ClientSecurity.fromProperties(settings))
                .connect(PATIENCE)) {
            return client.admin().describeCluster().join() != null;
        } catch (LograftException refused) {
            assertEquals(ErrorCode.UNAUTHENTICATED, refused.code(), refused.getMessage());
            return false;
        }
    }

    private static boolean admitsKafkasClient(Map<String, String> settings) {
        try (Admin client = Admin.create(new HashMap<>(settings))) {
            return !client.describeCluster()
                    .nodes()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .isEmpty();
        } catch (CompletionException refused) {
            assertInstanceOf(AuthenticationException.class, refused.getCause());
            return false;
        }
    }

    private static boolean answersMetadataWithoutALogin(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream()
                    .write(HexFormat.of().parseHex("0000000e" + "0003" + "0000" + "00000001" + "ffff" + "00000000"));
            return socket.getInputStream().read() >= 0;
        }
    }

    @Test
    void aMutationQuotaIsStored() throws Exception {
        ClientQuotaEntity user = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "provisioner"));
        ClientQuotaAlteration.Op rate = new ClientQuotaAlteration.Op("controller_mutation_rate", 5.0);

        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(user, List.of(rate))))
                .all()
                .get();

        assertEquals(
                Map.of(user, Map.of(rate.key(), 5.0)),
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get());
    }

    @Test
    void thePasswordsAreNotDescribed() throws Exception {
        String described = admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.BROKER, "1")))
                .all()
                .get()
                .toString();

        assertFalse(described.contains("-secret"), described);
    }
}
