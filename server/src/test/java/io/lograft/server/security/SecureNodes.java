package io.lograft.server.security;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.Closed;
import io.lograft.base.real.SystemClock;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.client.grpc.MethodTable;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CheckAccessRequest;
import io.lograft.proto.v1.CheckAccessResponse;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.CertifiedKey;
import io.lograft.security.tls.TlsFiles;
import io.lograft.server.EmbeddedNode;
import io.lograft.server.NodeFailure;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes with TLS, logins and ACLs, and the ways to connect to them. */
final class SecureNodes {
    static final Duration DAY = Duration.ofDays(1);
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final String HOST = "127.0.0.1";
    static final int CLIENT = 0;
    static final int NODE = 1;
    static final int RAFT = 2;
    static final int HTTP = 3;

    final CertificateAuthority ca = CertificateAuthority.create(DAY);
    private final List<Integer> ports = FreePorts.of(12);
    private final List<EmbeddedNode> nodes = new ArrayList<>();
    Path directory;
    Path caFile;
    ECKey tokenKey;
    LograftClient admin;

    void start(Path temporary) throws Exception {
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

    void stop() {
        if (admin != null) {
            admin.close();
        }
        nodes.forEach(EmbeddedNode::close);
    }

    Path certificate(int id) {
        return directory.resolve("node-" + id + ".pem");
    }

    int port(int id, int kind) {
        return ports.get(4 * (id - 1) + kind);
    }

    Map<String, String> options(int id) {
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

    ClientSecurity asCertificate(CertifiedKey key) throws IOException {
        Path file = key.write(Files.createTempFile(directory, "client", ".pem"));
        return ClientSecurity.tls(TlsFiles.of(caFile, file, file));
    }

    LograftClient connect(ClientSecurity security) {
        return LograftClient.builder()
                .bootstrapServers(HOST + ":" + port(1, CLIENT))
                .security(security)
                .connect(PATIENCE);
    }

    /** One call without retries. Returns the caller's principal, or why the call failed. */
    String whoAmI(String host, int port, ClientSecurity security) {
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

    String whoAmI(ClientSecurity security) {
        return whoAmI(HOST, port(1, CLIENT), security);
    }

    static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    Map<String, Object> kafka(String mechanism, String user, String password) {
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
}
