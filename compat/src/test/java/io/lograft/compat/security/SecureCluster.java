package io.lograft.compat.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.LograftClient;
import io.lograft.client.SecurityAdmin;
import io.lograft.compat.WireClient;
import io.lograft.junit.LograftCluster;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.bouncycastle.util.BigIntegers;

/** An in-JVM cluster with TLS, OAuth and ACLs, and the keys to log in to it. Its own client is the super user. */
final class SecureCluster implements AutoCloseable {
    private static final Duration VALIDITY = Duration.ofDays(1);

    final LograftCluster nodes;
    final Path caFile;
    private final Path directory;
    private final CertificateAuthority ca = CertificateAuthority.create(VALIDITY);
    private final KeyPair issuer;

    SecureCluster(int brokers, Path directory) throws IOException, GeneralSecurityException {
        this(brokers, directory, Map.of());
    }

    SecureCluster(int brokers, Path directory, Map<String, String> moreOptions)
            throws IOException, GeneralSecurityException {
        this.directory = directory;
        caFile = Files.writeString(directory.resolve("ca.pem"), ca.own().certificatePem());
        issuer = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        Path keys = Files.writeString(
                directory.resolve("jwks.json"),
                "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"k\",\"e\":\"AQAB\",\"n\":\"%s\"}]}"
                        .formatted(base64(
                                BigIntegers.asUnsignedByteArray(((RSAPublicKey) issuer.getPublic()).getModulus()))));
        Path node = ca.issueNode("node", List.of("127.0.0.1"), VALIDITY).write(directory.resolve("node.pem"));
        Map<String, String> options = new HashMap<>(Map.of(
                "tls.certificate",
                node.toString(),
                "tls.ca",
                caFile.toString(),
                "super.users",
                "admin",
                // AccessMatrixIT has members that send no heartbeats.
                "group.consumer.session.timeout.ms",
                "1800000",
                "group.consumer.heartbeat.interval.ms",
                "500",
                "advertised.host",
                "127.0.0.1",
                "oauth.jwks.url",
                keys.toUri().toString(),
                "oauth.issuer",
                "https://issuer.test",
                "oauth.audience",
                "lograft",
                "group.initial.rebalance.delay.ms",
                "0"));
        options.putAll(moreOptions);
        nodes = LograftCluster.start(brokers, options, withCertificate("admin"));
    }

    /** A PEM file with a key and a certificate. */
    Path certificate(String user) throws IOException {
        Path file = directory.resolve("user-" + user + ".pem");
        return Files.exists(file) ? file : ca.issueClient(user, VALIDITY).write(file);
    }

    ClientSecurity withCertificate(String user) throws IOException {
        return ClientSecurity.tls(TlsFiles.of(caFile, certificate(user), certificate(user)));
    }

    ClientSecurity anonymous() {
        return ClientSecurity.tls(caFile);
    }

    String token(String user) throws GeneralSecurityException {
        long now = Instant.now().getEpochSecond();
        String claims = "{\"sub\":\"%s\",\"iss\":\"https://issuer.test\",\"aud\":\"lograft\",\"iat\":%d,\"exp\":%d}"
                .formatted(user, now, now + 3_600);
        String signed =
                base64("{\"alg\":\"RS256\",\"kid\":\"k\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(issuer.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64(signature.sign());
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    LograftClient connect(ClientSecurity security) {
        return LograftClient.builder()
                .bootstrapServers(nodes.bootstrapServers())
                .security(security)
                .connect(Duration.ofMinutes(1));
    }

    /** The properties of a Kafka client that logs in with a certificate. */
    Map<String, Object> kafkaProperties(String user) throws IOException {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                nodes.bootstrapServers(),
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                caFile.toString(),
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                certificate(user).toString()));
    }

    SecurityAdmin security() {
        return nodes.admin().security();
    }

    /** Allows, for example, {@code "Read topic orders"} or {@code "Describe cluster"}. Names are prefixes. */
    static Acl acl(String user, String right) {
        String[] words = right.split(" ", -1);
        return Acl.newBuilder()
                .setPrincipal("User:" + user)
                .setOperation(AclOperation.valueOf("ACL_OPERATION_" + words[0].toUpperCase(Locale.ROOT)))
                .setResourceType(AclResourceType.valueOf("ACL_RESOURCE_TYPE_" + words[1].toUpperCase(Locale.ROOT)))
                .setResourceName(words.length > 2 ? words[2] : "kafka-cluster")
                .setPatternType(
                        words.length > 2
                                ? AclPatternType.ACL_PATTERN_TYPE_PREFIXED
                                : AclPatternType.ACL_PATTERN_TYPE_LITERAL)
                .build();
    }

    void grant(String user, String... rights) {
        security()
                .createAcls(Stream.of(rights).map(right -> acl(user, right)).toList())
                .join();
        awaitAllNodes();
    }

    void revoke(String user, String right) {
        assertEquals(1, security().deleteAcls(List.of(acl(user, right))).join().size());
        awaitAllNodes();
    }

    void createUser(String user, String password) {
        security().createUser(user, password).join();
        awaitAllNodes();
    }

    /** A node describes the cluster only once it has all committed metadata. */
    void awaitAllNodes() {
        for (String server : nodes.bootstrapServers().split(",", -1)) {
            try (WireClient client = new WireClient(server, withCertificate("admin"))) {
                client.call(new DescribeClusterRequestData(), 0, ApiMessage.class);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    @Override
    public void close() {
        nodes.close();
    }
}
