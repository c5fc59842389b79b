package io.lograft.bench.compare;

import io.lograft.base.Address;
import io.lograft.client.LograftClient;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.security.tls.Tls;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.testkit.tls.ClusterKeys;
import io.lograft.testkit.tls.Grant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSession;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.NullMarked;

/** The security of {@code --tls}: both systems get the same certificates, TLS version, cipher suite and ACLs. */
@NullMarked
final class EqualTls {
    private static final String PROTOCOL = "TLSv1.3";
    private static final String LOAD = "load";
    private static final String NODE = "kafka-node";

    /** A topic's name starts with its competitor's. */
    private static final List<Grant> GRANTS = List.of(
            Grant.write(LOAD, "lograft").prefixed(),
            Grant.read(LOAD, "lograft").prefixed(),
            Grant.write(LOAD, "kafka").prefixed(),
            Grant.read(LOAD, "kafka").prefixed(),
            Grant.write(LOAD, "producer-").prefixed().on(AclResourceType.ACL_RESOURCE_TYPE_TRANSACTIONAL_ID));

    private final ClusterKeys keys;

    /** The one that Lograft's nodes prefer. They have no option for it, so Kafka's are set to it. */
    private final String cipherSuite;

    EqualTls(Path directory) throws IOException {
        this.keys = new ClusterKeys(directory);
        keys.issueClient(LOAD);
        keys.issueNode(NODE, "127.0.0.1");
        this.cipherSuite = keys.tls(NODE).cipherSuites().get(0);
    }

    ClusterKeys keys() {
        return keys;
    }

    /** The login of the load, which is not a super user. */
    Map<String, String> load() {
        return keys.certificateLogin(LOAD);
    }

    Map<String, String> kafkaOptions() {
        Map<String, String> options = new HashMap<>(keys.certificateLogin(NODE));
        options.remove("security.protocol");
        // PLAINTEXT is only the name of the listener for clients and brokers.
        options.put("listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:SSL");
        options.put("ssl.client.auth", "required");
        options.put("ssl.enabled.protocols", PROTOCOL);
        options.put("ssl.cipher.suites", cipherSuite);
        options.put("ssl.principal.mapping.rules", "RULE:^CN=([^,]*).*$/$1/");
        options.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        options.put("super.users", "User:" + ClusterKeys.ADMIN + ";User:" + NODE);
        return options;
    }

    void admitToLograft(ClientAccess admin, Address nodePort) throws IOException {
        verify(admin);
        verify(nodePort);
        try (LograftClient client = admin.connect()) {
            client.admin()
                    .security()
                    .createAcls(GRANTS.stream().map(Grant::forLograft).toList())
                    .join();
        }
    }

    void admitToKafka(ClientAccess admin) throws IOException {
        verify(admin);
        try (Admin client = Admin.create(admin.kafka(Map.of()))) {
            client.createAcls(GRANTS.stream().map(Grant::forKafka).toList())
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    private void verify(ClientAccess cluster) throws IOException {
        verify(Address.parse(cluster.bootstrapServers().split(",", -1)[0]));
    }

    private void verify(Address port) throws IOException {
        SSLSession session = keys.handshake(NODE, port, Tls.PROTOCOLS);
        if (!session.getProtocol().equals(PROTOCOL) || !session.getCipherSuite().equals(cipherSuite)) {
            throw new IOException(port + " chose " + session.getProtocol() + " with " + session.getCipherSuite()
                    + ", but the comparison uses " + this + "; change EqualTls to match");
        }
    }

    @Override
    public String toString() {
        return PROTOCOL + " with " + cipherSuite;
    }
}
