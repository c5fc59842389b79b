package io.lograft.compat.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.LograftClient;
import io.lograft.compat.service.Workspace;
import io.lograft.junit.LograftCluster;
import io.lograft.security.ClientSecurity;
import io.lograft.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kerberos with MIT's KDC: Kafka and gRPC clients log in, and so does a link from another cluster. */
@Tag("long")
final class KerberosIT {
    private static final String KRB5_CONF = "java.security.krb5.conf";

    @TempDir
    Path directory;

    @AfterEach
    void forgetRealm() {
        System.clearProperty(KRB5_CONF);
    }

    @Test
    void clientsAndLinksLogInWithTheirKeytabs() throws Exception {
        try (Workspace workspace = new Workspace(directory)) {
            startKdc(workspace);
            Map<String, String> options = Map.of(
                    "kerberos.keytab",
                    keytab("node"),
                    "kerberos.principal",
                    "kafka/localhost@TEST",
                    "sasl.kerberos.principal.to.local.rules",
                    "RULE:[1:$1]");
            try (SecureCluster source =
                            new SecureCluster(1, Files.createDirectory(directory.resolve("source")), options);
                    LograftCluster copy = LograftCluster.start()) {
                source.nodes.createTopic("orders", 1);
                source.grant("alice", "All topic orders", "Describe cluster");
                produce(source, "alice");
                assertInstanceOf(
                        TopicAuthorizationException.class,
                        assertThrows(ExecutionException.class, () -> produce(source, "bob"))
                                .getCause());

                Properties login = new Properties();
                login.putAll(login(source, "alice"));
                try (var out = Files.newBufferedWriter(workspace.file("source.properties"))) {
                    login.store(out, null);
                }
                logInOverGrpc(source, workspace);
                workspace.export(Map.of("LOGRAFT_BOOTSTRAP_SERVER", copy.bootstrapServers()));
                workspace.run("./lograft link create old --source-config source.properties --from "
                        + source.nodes.bootstrapServers());
                assertEquals(
                        "order\n",
                        Workspace.eventually()
                                .ignoreExceptionsInstanceOf(AssertionError.class)
                                .until(
                                        () -> Files.readString(workspace
                                                .run("./lograft consume orders --from-beginning --max-messages 1")
                                                .out()),
                                        read -> !read.isEmpty()));
                String secret = Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(keytab("alice"))));
                assertFalse(workspace.json("link status old").toString().contains(secret.substring(0, 40)));
            }
        }
    }

    private void logInOverGrpc(SecureCluster cluster, Workspace workspace) throws Exception {
        workspace.export(Map.of("LOGRAFT_JVM_OPTS", "-D" + KRB5_CONF + "=" + System.getProperty(KRB5_CONF)));
        assertEquals(
                "order\n",
                Files.readString(workspace
                        .run(
                                "./lograft consume orders --from-beginning --max-messages 1 --command-config source.properties --bootstrap-server "
                                        + cluster.nodes.bootstrapServers())
                        .out()));

        ClientSecurity alice = security(cluster, "alice");
        try (LograftClient client = connect(cluster, alice)) {
            assertEquals("orders", client.admin().describeTopic("orders").join().name());
            cluster.nodes.stopBroker(1);
            cluster.nodes.startBroker(1);
            assertEquals("orders", client.admin().describeTopic("orders").join().name(), "on a new connection");
        }
        try (LograftClient client = connect(cluster, security(cluster, "bob"))) {
            String message = assertThrows(
                            CompletionException.class,
                            () -> client.admin().describeTopic("orders").join())
                    .getMessage();
            assertTrue(message.contains("bob"), message);
        }
        String used = alice.credentials().authorization("localhost");
        ClientSecurity replaying = alice.withCredentials(() -> used);
        connect(cluster, replaying).close();
        assertRefused(cluster, replaying, "replay");
        assertRefused(cluster, alice.withCredentials(() -> "Negotiate AAAA"), "ticket was refused");
        assertRefused(cluster, security(cluster, "unmapped"), "no rule of");
        assertRefused(cluster, security(cluster, "absent"), "there is no Kerberos ticket");
    }

    private static void assertRefused(SecureCluster cluster, ClientSecurity security, String reason) {
        LograftException refusal = assertThrows(LograftException.class, () -> connect(cluster, security));
        assertEquals(ErrorCode.UNAUTHENTICATED, refusal.code(), refusal::getMessage);
        assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
    }

    private ClientSecurity security(SecureCluster cluster, String user) {
        return ClientSecurity.fromProperties(login(cluster, user));
    }

    private static LograftClient connect(SecureCluster cluster, ClientSecurity security) {
        return LograftClient.builder()
                .bootstrapServers(cluster.nodes.bootstrapServers())
                .security(security)
                .connect(Duration.ofMinutes(1));
    }

    private void startKdc(Workspace workspace) throws Exception {
        int port = FreePorts.base(3);
        Path config = Files.writeString(workspace.file("krb5.conf"), """
[libdefaults]
default_realm = TEST
dns_lookup_kdc = false
udp_preference_limit = 1
[realms]
TEST = {
  kdc = 127.0.0.1:%1$d
  kdc_listen = 127.0.0.1:%1$d
  kdc_tcp_listen = 127.0.0.1:%1$d
  database_name = %2$s/principals
  key_stash_file = %2$s/stash
}
[logging]
kdc = STDERR
""".formatted(port, directory));
        System.setProperty(KRB5_CONF, config.toString());
        workspace.export(Map.of(
                "KRB5_CONFIG",
                config.toString(),
                "KRB5_KDC_PROFILE",
                config.toString(),
                "PATH",
                System.getenv("PATH") + ":/usr/sbin"));
        workspace.run("""
kdb5_util create -s -P master
add() { kadmin.local addprinc -randkey "$1"; kadmin.local ktadd -k "$2.keytab" "$1"; }
add kafka/localhost node; add alice alice; add bob bob; add app/host unmapped""");
        Workspace.Running kdc = workspace.start("exec krb5kdc -n");
        Workspace.eventually().until(() -> kdc.output().contains("commencing operation"));
    }

    private String keytab(String name) {
        return directory.resolve(name + ".keytab").toString();
    }

    private Map<String, String> login(SecureCluster cluster, String user) {
        return Map.of(
                "bootstrap.servers",
                cluster.nodes.bootstrapServers(),
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                cluster.caFile.toString(),
                "sasl.kerberos.service.name",
                "kafka",
                "sasl.jaas.config",
                "com.sun.security.auth.module.Krb5LoginModule required refreshKrb5Config=true useKeyTab=true keyTab=\"%s\" principal=\"%s@TEST\";"
                        .formatted(keytab(user), user.equals("unmapped") ? "app/host" : user));
    }

    private void produce(SecureCluster cluster, String user) throws Exception {
        Map<String, Object> options = new HashMap<>(login(cluster, user));
        options.put("enable.idempotence", false);
        try (var producer = new KafkaProducer<>(options, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "order")).get();
        }
    }
}
