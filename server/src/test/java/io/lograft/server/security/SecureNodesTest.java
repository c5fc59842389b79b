package io.lograft.server.security;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.stub.MetadataUtils;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.base.real.FreePorts;
import io.lograft.base.real.SystemClock;
import io.lograft.client.Consumer;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.client.grpc.MethodTable;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.client.grpc.Peers;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CheckAccessRequest;
import io.lograft.proto.v1.CheckAccessResponse;
import io.lograft.proto.v1.InitProducerRequest;
import io.lograft.proto.v1.InitProducerResponse;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.SecurityServiceGrpc;
import io.lograft.security.ClientSecurity;
import io.lograft.security.Credentials;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.Certificates;
import io.lograft.security.tls.CertifiedKey;
import io.lograft.security.tls.TlsFiles;
import io.lograft.server.EmbeddedNode;
import io.lograft.server.NodeFailure;
import io.lograft.server.metrics.Metric;
import io.lograft.server.metrics.MetricSection;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes with TLS, logins and ACLs, seen from their ports. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecureNodesTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String HOST = "127.0.0.1";
    private static final int CLIENT = 0;
    private static final int NODE = 1;
    private static final int RAFT = 2;
    private static final int HTTP = 3;
    private static final byte[] HTTP2_PREFACE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] HEALTH_REQUEST =
            "GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final CertificateAuthority ca = CertificateAuthority.create(DAY);
    private final List<Integer> ports = FreePorts.of(12);
    private final List<EmbeddedNode> nodes = new ArrayList<>();
    private Path directory;
    private Path caFile;
    private ECKey tokenKey;
    private LograftClient admin;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        caFile = Files.writeString(directory.resolve("ca.pem"), ca.own().certificatePem());
        tokenKey = new ECKeyGenerator(Curve.P_256).keyID("k").generate();
        Files.writeString(directory.resolve("jwks.json"), new JWKSet(tokenKey).toString());
        for (int id = 1; id <= 3; id++) {
            ca.issueNode("node-" + id, List.of(HOST), DAY).write(certificate(id));
            nodes.add(EmbeddedNode.of(options(id)));
        }
        List<CompletableFuture<Void>> starts = nodes.stream()
                .map(node -> CompletableFuture.runAsync(
                        () -> {
                            try {
                                node.start();
                                node.awaitService(PATIENCE);
                            } catch (NodeFailure failed) {
                                throw new CompletionException(failed);
                            }
                        },
                        task -> new Thread(task).start()))
                .toList();
        starts.forEach(CompletableFuture::join);
        admin = connect(asCertificate(ca.issueClient("admin", DAY)));
        admin.admin().createTopic(new NewTopic("orders", 3, 3)).join();
        admin.admin().security().createUser("alice", "s3cret-ä").join();
    }

    @AfterAll
    void stop() {
        if (admin != null) {
            admin.close();
        }
        nodes.forEach(EmbeddedNode::close);
    }

    private Path certificate(int id) {
        return directory.resolve("node-" + id + ".pem");
    }

    private int port(int id, int kind) {
        return ports.get(4 * (id - 1) + kind);
    }

    private Map<String, String> options(int id) {
        Map<String, String> options = new HashMap<>(Map.of(
                "node.id",
                "" + id,
                "data.dir",
                directory.resolve("data-" + id).toString(),
                "data.loops",
                "1",
                "disk.reserve.bytes",
                "0",
                "client.port",
                "" + port(id, CLIENT),
                "node.port",
                "" + port(id, NODE),
                "raft.port",
                "" + port(id, RAFT),
                "http.port",
                "" + port(id, HTTP),
                "quorum.voters",
                IntStream.rangeClosed(1, 3)
                        .mapToObj(n -> n + "@" + HOST + ":" + port(n, RAFT) + "/" + port(n, NODE))
                        .collect(Collectors.joining(","))));
        options.putAll(Map.of(
                "tls.certificate",
                certificate(id).toString(),
                "tls.ca",
                caFile.toString(),
                "super.users",
                "admin",
                "oauth.jwks.url",
                directory.resolve("jwks.json").toUri().toString(),
                "oauth.issuer",
                "https://id.example",
                "oauth.audience",
                "lograft"));
        return options;
    }

    private ClientSecurity asCertificate(CertifiedKey key) throws IOException {
        Path file = key.write(Files.createTempFile(directory, "client", ".pem"));
        return ClientSecurity.tls(TlsFiles.of(caFile, file, file));
    }

    private LograftClient connect(ClientSecurity security) {
        return LograftClient.builder()
                .bootstrapServers(HOST + ":" + port(1, CLIENT))
                .security(security)
                .connect(PATIENCE);
    }

    /** One call without retries. Returns the caller's principal, or why the call failed. */
    private String whoAmI(String host, int port, ClientSecurity security) {
        CompletableFuture<String> result = new CompletableFuture<>();
        try (NettyLoops loops =
                        new NettyLoops("test", 1, new SystemClock(), (what, why) -> result.completeExceptionally(why));
                GrpcNet net = new GrpcNet(loops, MethodTable.ofPublicApi(), "test", security)) {
            net.call(
                    new Address(host, port),
                    Rpc.CHECK_ACCESS,
                    CheckAccessRequest.newBuilder()
                            .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_CLUSTER)
                            .setOperation(AclOperation.ACL_OPERATION_DESCRIBE)
                            .build(),
                    PATIENCE.toMillis(),
                    loops.all().get(0),
                    new CallHandler<>() {
                        @Override
                        public void onReply(CheckAccessResponse reply) {
                            result.complete(reply.getPrincipal());
                        }

                        @Override
                        public void onFailure(Closed cause) {
                            result.complete(cause.code() + " " + cause.message());
                        }
                    });
            return result.join();
        }
    }

    private String whoAmI(ClientSecurity security) {
        return whoAmI(HOST, port(1, CLIENT), security);
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    @Test
    void eachMistakeInAConnectionIsNamed() throws Exception {
        CertificateAuthority other = CertificateAuthority.create(DAY);
        Path otherCa =
                Files.writeString(directory.resolve("other.pem"), other.own().certificatePem());
        ClientSecurity tls = ClientSecurity.tls(caFile);

        assertEquals("User:alice", whoAmI(tls.withPassword("alice", "s3cret-ä")));
        assertContains("UNAUTHENTICATED the client port requires TLS", whoAmI(ClientSecurity.PLAINTEXT));
        assertContains("which is not a trusted CA in " + otherCa, whoAmI(ClientSecurity.tls(otherCa)));
        assertContains("not for the host name localhost", whoAmI("localhost", port(1, CLIENT), tls));
        assertContains("requires a login", whoAmI(tls));
        assertContains("refused this side's certificate", whoAmI(asCertificate(other.issueClient("admin", DAY))));
        assertContains("cannot be a user's", whoAmI(asCertificate(ca.issueClient("*", DAY))));
        assertContains("wrong user name or password", whoAmI(tls.withPassword("alice", "")));
        assertEquals(whoAmI(tls.withPassword("alice", "wrong")), whoAmI(tls.withPassword("nobody", "wrong")));
    }

    @Test
    void aNodeRefusesToStartWithACertificateThatOthersWouldRefuse() throws Exception {
        Map<CertifiedKey, String> problems = Map.of(
                ca.issueNode("n", List.of(HOST), Duration.ofMinutes(-1)), "expired at",
                ca.issueClient("n", DAY), "is not a node's",
                CertificateAuthority.create(DAY).issueNode("n", List.of(HOST), DAY), "not a trusted CA");
        for (var problem : problems.entrySet()) {
            Map<String, String> options = options(1);
            options.put(
                    "tls.certificate",
                    problem.getKey().write(directory.resolve("bad.pem")).toString());
            assertContains(
                    problem.getValue(),
                    assertThrows(NodeFailure.class, () -> EmbeddedNode.of(options))
                            .getMessage());
        }
    }

    private static SSLSocket http2Socket(int port, ClientSecurity security) throws IOException {
        SSLSocket socket =
                (SSLSocket) security.tls().context().getSocketFactory().createSocket(HOST, port);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    /** Whether the port answers HTTP/2's preface. */
    private boolean speaksTo(int port, ClientSecurity security) throws IOException {
        try (SSLSocket socket = http2Socket(port, security)) {
            try {
                socket.getOutputStream().write(HTTP2_PREFACE);
                return socket.getInputStream().read() >= 0;
            } catch (IOException refused) {
                return false;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {NODE, RAFT})
    void onlyNodesGetIntoTheInternalPorts(int kind) throws Exception {
        assertTrue(speaksTo(port(1, kind), asCertificate(ca.issueNode("n", List.of(HOST), DAY))));
        assertFalse(speaksTo(port(1, kind), asCertificate(ca.issueClient("admin", DAY))));
        assertFalse(speaksTo(port(1, kind), ClientSecurity.tls(caFile)));
    }

    @Test
    void theNodePortBelievesNoPlaintextCaller() {
        CompletableFuture<Closed> result = new CompletableFuture<>();
        try (NettyLoops loops =
                        new NettyLoops("test", 1, new SystemClock(), (what, why) -> result.completeExceptionally(why));
                GrpcNet net = new GrpcNet(loops, MethodTable.ofPublicApi())) {
            net.onBehalfOf("admin")
                    .call(
                            new Address(HOST, port(1, NODE)),
                            Rpc.INIT_PRODUCER,
                            InitProducerRequest.getDefaultInstance(),
                            PATIENCE.toMillis(),
                            loops.all().get(0),
                            new CallHandler<>() {
                                @Override
                                public void onReply(InitProducerResponse reply) {
                                    result.complete(Closed.normally());
                                }

                                @Override
                                public void onFailure(Closed cause) {
                                    result.complete(cause);
                                }
                            });
            assertContains(
                    "requires TLS with a node's certificate", result.join().message());
        }
    }

    private JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .subject("robot")
                .issuer("https://id.example")
                .audience("lograft")
                .expirationTime(Date.from(Instant.now().plus(DAY)));
    }

    private ClientSecurity asToken(JWTClaimsSet.Builder claims, ECKey key) throws Exception {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k").build(), claims.build());
        token.sign(new ECDSASigner(key));
        return ClientSecurity.tls(caFile).withCredentials(Credentials.token(token::serialize));
    }

    private static Acl acl(String user, String topic, AclPermission permission) {
        return Acl.newBuilder()
                .setPrincipal("User:" + user)
                .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                .setResourceName(topic)
                .setOperation(AclOperation.ACL_OPERATION_ALL)
                .setPermission(permission)
                .build();
    }

    @Test
    void aclsForACertificatesSubjectAndCommonNameBothApplyAlsoBehindTheGateway() throws Exception {
        for (String topic : List.of("by-subject", "by-name", "denied")) {
            admin.admin().createTopic(new NewTopic(topic, 3, 3)).join();
        }
        String subject = "CN=intern,OU=lograft-node";
        admin.admin()
                .security()
                .createAcls(List.of(
                        acl(subject, "by-subject", AclPermission.ACL_PERMISSION_ALLOW),
                        acl("intern", "by-name", AclPermission.ACL_PERMISSION_ALLOW),
                        acl("intern", "denied", AclPermission.ACL_PERMISSION_ALLOW),
                        acl(subject, "denied", AclPermission.ACL_PERMISSION_DENY)))
                .join();
        File certificate = ca.issueNode("intern", List.of(HOST), DAY)
                .write(directory.resolve("intern.pem"))
                .toFile();
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        HOST,
                        port(1, CLIENT),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(caFile.toFile())
                                .keyManager(certificate, certificate)
                                .build())
                .build();
        try (LograftClient intern =
                connect(ClientSecurity.tls(TlsFiles.of(caFile, certificate.toPath(), certificate.toPath())))) {
            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertEquals(
                            List.of("by-name", "by-subject"),
                            intern.admin().listTopics().join().stream()
                                    .map(topic -> topic.name())
                                    .sorted()
                                    .toList()));
            PublishRequest.Builder publish = PublishRequest.newBuilder().setTopic("by-subject");
            IntStream.range(0, 3)
                    .forEach(partition -> publish.addRecordsBuilder().setPartition(partition));
            await().atMost(Duration.ofSeconds(20)).ignoreExceptions().untilAsserted(() -> {
                String response = MessagingServiceGrpc.newBlockingStub(channel)
                        .publish(publish.build())
                        .toString();
                assertFalse(response.contains("error"), response);
            });
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aPartitionThatIsDeniedBeforeItHasAPositionResumes() throws Exception {
        admin.admin().createTopic(new NewTopic("late", 1, 3)).join();
        try (Producer producer = admin.producer()) {
            producer.send(new ProducerRecord("late", new byte[1])).join();
        }
        List<TopicPartition> partition = List.of(new TopicPartition("late", 0));
        List<Acl> access = List.of(acl("reader", "late", AclPermission.ACL_PERMISSION_ALLOW));
        try (LograftClient client = connect(asCertificate(ca.issueClient("reader", DAY)));
                Consumer consumer = client.consumer()) {
            consumer.assign(partition);
            // First before the topic is known, and then before a seek is answered.
            for (int round = 0; round < 2; round++) {
                consumer.seekToBeginning(partition);
                assertEquals(
                        ErrorCode.NOT_ALLOWED,
                        assertThrows(LograftException.class, () -> consumer.poll(PATIENCE))
                                .code());

                admin.admin().security().createAcls(access).join();

                await().atMost(Duration.ofSeconds(20))
                        .pollInSameThread()
                        .ignoreException(LograftException.class)
                        .until(() -> consumer.poll(Duration.ofSeconds(1)).size() == 1);
                admin.admin().security().deleteAcls(access).join();
                assertThrows(LograftException.class, () -> consumer.poll(PATIENCE));
            }
        }
    }

    @Test
    void aSubjectThatNoCertificateCanHaveIsRefusedWithItsSpelling() {
        Acl spaced = acl("CN=intern, O=Example", "orders", AclPermission.ACL_PERMISSION_DENY);

        assertContains(
                "CN=intern,O=Example",
                assertThrows(
                                CompletionException.class,
                                () -> admin.admin()
                                        .security()
                                        .createAcls(List.of(spaced))
                                        .join())
                        .getMessage());
    }

    @Test
    void aTokenNeedsItsSignatureIssuerAudienceAndExpiry() throws Exception {
        assertEquals("User:robot", whoAmI(asToken(claims(), tokenKey)));
        assertContains("signature", whoAmI(asToken(claims(), new ECKeyGenerator(Curve.P_256).generate())));
        assertContains("iss", whoAmI(asToken(claims().issuer("https://other.example"), tokenKey)));
        assertContains("aud", whoAmI(asToken(claims().audience("other"), tokenKey)));
        assertContains("exp", whoAmI(asToken(claims().expirationTime(null), tokenKey)));
        assertContains(
                "expired",
                whoAmI(asToken(claims().expirationTime(Date.from(Instant.now().minusSeconds(2))), tokenKey)));
        assertContains(
                "UNAUTHENTICATED",
                whoAmI(ClientSecurity.tls(caFile)
                        .withCredentials(Credentials.token(new PlainJWT(claims().build())::serialize))));
    }

    private HttpResponse<String> get(String scheme, String path, ClientSecurity security) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(scheme + "://" + HOST + ":" + port(1, HTTP) + path));
        if (security.credentials() != null) {
            request.header("Authorization", security.credentials().authorization());
        }
        return HttpClient.newBuilder()
                .sslContext(security.tls().context())
                .build()
                .send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void healthPagesAreOpenAndMetricsNeedARight() throws Exception {
        ClientSecurity tls = ClientSecurity.tls(caFile);
        assertEquals(200, get("https", "/health/live", tls).statusCode());
        assertContains("requires TLS", get("http", "/health/live", tls).body());
        assertEquals(401, get("https", "/metrics", tls).statusCode());
        assertEquals(
                403,
                get("https", "/metrics", tls.withPassword("alice", "s3cret-ä")).statusCode());
        String page = get("https", "/metrics", asCertificate(ca.issueClient("admin", DAY)))
                .body();
        Arrays.stream(Metric.values())
                .filter(metric -> metric.section() == MetricSection.SECURITY)
                .forEach(metric -> assertContains("\n" + metric.fullName(), page));
    }

    @Test
    void aReplacedCertificateIsServedWithoutARestart() throws Exception {
        CertifiedKey renewed = ca.issueNode("renewed", List.of(HOST), DAY);
        renewed.write(certificate(2));

        await().atMost(PATIENCE).until(() -> {
            try (SSLSocket socket = (SSLSocket) ClientSecurity.tls(caFile)
                    .tls()
                    .context()
                    .getSocketFactory()
                    .createSocket(HOST, port(2, CLIENT))) {
                return renewed.certificate().equals(Certificates.ofPeer(socket.getSession()));
            }
        });
    }

    private Map<String, Object> kafka(String mechanism, String user, String password) {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                HOST + ":" + port(1, CLIENT),
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                caFile.toString(),
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "org.apache.kafka.common.security." + module + " required username=\"" + user + "\" password=\""
                        + password + "\";"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN"})
    void kafkasClientLogsInAndSeesOnlyWhatItMay(String mechanism) throws Exception {
        try (AdminClient alice = AdminClient.create(kafka(mechanism, "alice", "s3cret-ä"));
                AdminClient stranger = AdminClient.create(kafka(mechanism, "stranger-" + mechanism, "wrong"))) {
            assertEquals(Set.of(), alice.listTopics().names().get());
            Throwable refusal = assertThrows(
                            ExecutionException.class,
                            () -> stranger.listTopics().names().get())
                    .getCause();
            assertContains(
                    "wrong user name or password",
                    assertInstanceOf(SaslAuthenticationException.class, refusal).getMessage());
        }
    }

    @Test
    void anOldSaslClientLogsInWithBareFramesAndIsCutOffWhenItsUserIsDeleted() throws Exception {
        admin.admin().security().createUser("legacy", "password").join();
        try (Socket socket =
                ClientSecurity.tls(caFile).tls().context().getSocketFactory().createSocket(HOST, port(1, CLIENT))) {
            socket.setSoTimeout(20_000);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.write(HexFormat.of().parseHex("00000011" + "0011" + "0000" + "00000001" + "ffff"));
            out.writeUTF("PLAIN");
            assertEquals(0, ByteBuffer.wrap(in.readNBytes(in.readInt())).getShort(Integer.BYTES));
            out.writeInt(16);
            out.writeBytes("\0legacy\0password");
            assertEquals(0, in.readInt());

            admin.admin().security().deleteUser("legacy").join();

            assertEquals(-1, in.read());
        }
    }

    @Test
    void aCallThatSentOnlyItsHeadersEndsWithItsUser() throws Exception {
        admin.admin().security().createUser("patient", "password").join();
        ClientSecurity security = ClientSecurity.tls(caFile).withPassword("patient", "password");
        await().atMost(PATIENCE).until(() -> whoAmI(security).equals("User:patient"));
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        HOST,
                        port(1, CLIENT),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(caFile.toFile())
                                .build())
                .build();
        try {
            Metadata headers = new Metadata();
            headers.put(Peers.AUTHORIZATION, security.credentials().authorization());
            CompletableFuture<Status> ended = new CompletableFuture<>();
            channel.newCall(
                            SecurityServiceGrpc.getCheckAccessMethod().toBuilder()
                                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                                    .build(),
                            CallOptions.DEFAULT)
                    .start(
                            new ClientCall.Listener<>() {
                                @Override
                                public void onClose(Status status, Metadata trailers) {
                                    ended.complete(status);
                                }
                            },
                            headers);
            // A later call on the same connection shows that the first has logged in.
            assertTrue(SecurityServiceGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .checkAccess(CheckAccessRequest.getDefaultInstance())
                    .hasError());

            admin.admin().security().deleteUser("patient").join();

            assertEquals(
                    Status.Code.UNAUTHENTICATED, ended.get(20, TimeUnit.SECONDS).getCode());
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void describingATopicShowsOnlyTheSettingsThatProducersNeed() throws Exception {
        admin.admin()
                .createTopic(new NewTopic("tuned", 1, 1, Map.of("retention.ms", "60000", "max.message.bytes", "5000")))
                .join();
        admin.admin()
                .security()
                .createAcls(List.of(Acl.newBuilder()
                        .setPrincipal("User:viewer")
                        .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                        .setResourceName("tuned")
                        .setOperation(AclOperation.ACL_OPERATION_DESCRIBE)
                        .build()))
                .join();

        try (LograftClient viewer = connect(asCertificate(ca.issueClient("viewer", DAY)))) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertEquals(
                            Map.of("max.message.bytes", "5000"),
                            viewer.admin()
                                    .describeTopics(List.of("tuned"))
                                    .join()
                                    .get(0)
                                    .configs()));
        }
    }

    /** Gives Kafka's client tokens that last up to four seconds. */
    public static final class ShortTokens implements AuthenticateCallbackHandler {
        private SecureNodesTest test;

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {
            test = (SecureNodesTest) configs.get("test");
        }

        @Override
        public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
            if (!(callbacks[0] instanceof OAuthBearerTokenCallback callback)) {
                throw new UnsupportedCallbackException(callbacks[0]);
            }
            long nowMs = System.currentTimeMillis() / 1_000 * 1_000;
            try {
                String header = test.asToken(
                                test.claims().expirationTime(Date.from(Instant.ofEpochMilli(nowMs + 4_000))),
                                test.tokenKey)
                        .credentials()
                        .authorization();
                callback.token(new BasicOAuthBearerToken(
                        header.substring("Bearer ".length()), Set.of(), nowMs + 4_000, "robot", nowMs));
            } catch (Exception failed) {
                throw new IOException(failed);
            }
        }

        @Override
        public void close() {}
    }

    @Test
    void kafkasClientRenewsItsTokenOnAnOpenConnection() {
        Map<String, Object> properties = kafka("OAUTHBEARER", "", "");
        properties.putAll(Map.of(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;",
                "sasl.login.callback.handler.class",
                ShortTokens.class,
                "sasl.login.refresh.min.period.seconds",
                "0",
                "sasl.login.refresh.buffer.seconds",
                "0",
                "sasl.login.refresh.window.factor",
                "0.5",
                "test",
                this));
        try (AdminClient robot = AdminClient.create(properties)) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> !robot.describeCluster().nodes().get().isEmpty()
                            && robot.metrics().entrySet().stream()
                                    .anyMatch(metric -> metric.getKey()
                                                    .name()
                                                    .equals("successful-reauthentication-total")
                                            && (double) metric.getValue().metricValue() > 0));
        }
    }

    @Test
    void aConnectionEndsWhenItsCertificateExpires() throws Exception {
        await().atMost(PATIENCE).ignoreExceptions().pollInSameThread().untilAsserted(() -> {
            CertifiedKey brief = ca.issueClient("brief", Duration.ofSeconds(3));
            try (SSLSocket socket = (SSLSocket)
                    asCertificate(brief).tls().context().getSocketFactory().createSocket(HOST, port(1, CLIENT))) {
                socket.setSoTimeout(20_000);
                socket.getOutputStream()
                        .write(HexFormat.of().parseHex("0000000a" + "0012" + "0000" + "00000001" + "ffff"));

                assertTrue(
                        socket.getInputStream().readAllBytes().length > 0,
                        "ApiVersions is answered, and then the stream ends");
            }
        });
    }

    @Test
    void healthNeedsNoLoginAndReflectionDoes() throws Exception {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        HOST,
                        port(1, CLIENT),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(caFile.toFile())
                                .build())
                .build();
        try {
            assertEquals(
                    HealthCheckResponse.ServingStatus.SERVING,
                    HealthGrpc.newBlockingStub(channel)
                            .check(HealthCheckRequest.getDefaultInstance())
                            .getStatus());
            var anonymous = ServerReflectionGrpc.newBlockingV2Stub(channel).serverReflectionInfo();
            assertEquals(
                    Status.Code.UNAUTHENTICATED,
                    assertThrows(StatusException.class, anonymous::read)
                            .getStatus()
                            .getCode());

            Metadata headers = new Metadata();
            headers.put(
                    Peers.AUTHORIZATION,
                    Credentials.password("alice", "s3cret-ä").authorization());
            var alice = ServerReflectionGrpc.newBlockingV2Stub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .serverReflectionInfo();
            assertTrue(alice.write(
                    ServerReflectionRequest.newBuilder().setListServices("").build()));
            assertContains("lograft.v1.SecurityService", alice.read().toString());
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void largeBatchesOfBothProtocolsAreReplicatedOverTls() throws Exception {
        admin.admin().security().createUser("writer", "password").join();
        admin.admin().createTopic(new NewTopic("bulk", 1, 3)).join();
        admin.admin()
                .security()
                .createAcls(List.of(Acl.newBuilder()
                        .setPrincipal("User:writer")
                        .setHost(HOST)
                        .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                        .setResourceName("bulk")
                        .setOperation(AclOperation.ACL_OPERATION_WRITE)
                        .build()))
                .join();
        for (int id = 1; id <= 3; id++) {
            int port = port(id, CLIENT);
            await().atMost(PATIENCE)
                    .until(() -> whoAmI(HOST, port, ClientSecurity.tls(caFile).withPassword("writer", "password"))
                            .equals("User:writer"));
        }
        byte[] value = new byte[700_000];
        try (LograftClient client = connect(ClientSecurity.tls(caFile).withPassword("writer", "password"));
                Producer producer = client.producer();
                var kafka = new KafkaProducer<>(
                        kafka("PLAIN", "writer", "password"), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 20; i++) {
                var unused = kafka.send(new org.apache.kafka.clients.producer.ProducerRecord<>("bulk", value));
            }
            kafka.flush();
            assertEquals(
                    20, producer.send(new ProducerRecord("bulk", value)).join().offset());
        }
    }

    @Test
    void aRemovedCaLosesItsConnectionsAndSessionsOnEveryPort() throws Exception {
        CertificateAuthority old = CertificateAuthority.create(DAY);
        CertifiedKey stolen = old.issueNode("stolen", List.of(HOST), DAY);
        Files.writeString(caFile, ca.own().certificatePem() + old.own().certificatePem());
        await().atMost(PATIENCE).until(() -> speaksTo(port(1, NODE), asCertificate(stolen)));
        ClientSecurity resuming = asCertificate(stolen);
        List<Socket> open = new ArrayList<>();
        try {
            for (int kind : List.of(CLIENT, NODE, RAFT, HTTP)) {
                SSLSocket socket = http2Socket(port(1, kind), resuming);
                open.add(socket);
                socket.getOutputStream().write(kind == HTTP ? HEALTH_REQUEST : HTTP2_PREFACE);
                assertTrue(socket.getInputStream().read() >= 0);
            }

            Files.writeString(caFile, ca.own().certificatePem());

            await().atMost(PATIENCE).until(() -> !speaksTo(port(1, NODE), asCertificate(stolen)));
            for (Socket socket : open) {
                assertFalse(speaksTo(socket.getPort(), resuming), "a new connection to " + socket.getPort());
                socket.setSoTimeout(5_000);
                assertDoesNotThrow(() -> socket.getInputStream().readAllBytes(), "an open one to " + socket.getPort());
            }
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    @Test
    void aKafkaClientOverTheLimitOfFailuresIsNotToldThatItsPasswordIsWrong() throws Exception {
        admin.admin().security().createUser("rotating", "new").join();
        await().atMost(PATIENCE)
                .until(() -> whoAmI(ClientSecurity.tls(caFile).withPassword("rotating", "new"))
                        .equals("User:rotating"));
        List<Socket> attempts = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            attempts.add(startPlainLogin());
        }
        for (Socket attempt : attempts) {
            byte[] message = "\0rotating\0old".getBytes(StandardCharsets.US_ASCII);
            DataOutputStream out = new DataOutputStream(attempt.getOutputStream());
            out.writeInt(14 + message.length);
            out.write(HexFormat.of().parseHex("0024" + "0000" + "00000002" + "ffff"));
            out.writeInt(message.length);
            out.write(message);
        }

        List<String> answers = new ArrayList<>();
        for (Socket attempt : attempts) {
            try (attempt) {
                answers.add(new String(attempt.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1));
            }
        }

        assertTrue(answers.contains(""), "a throttled attempt only loses its connection");
        answers.stream().filter(answer -> !answer.isEmpty()).forEach(answer -> assertContains("wrong user", answer));
    }

    private Socket startPlainLogin() throws IOException {
        Socket socket =
                ClientSecurity.tls(caFile).tls().context().getSocketFactory().createSocket(HOST, port(1, CLIENT));
        socket.setSoTimeout(20_000);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.write(HexFormat.of().parseHex("00000011" + "0011" + "0001" + "00000001" + "ffff"));
        out.writeUTF("PLAIN");
        DataInputStream in = new DataInputStream(socket.getInputStream());
        assertEquals(0, ByteBuffer.wrap(in.readNBytes(in.readInt())).getShort(Integer.BYTES));
        return socket;
    }
}
