package io.lograft.compat.service;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.cli.common.Target;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalService;
import io.lograft.cli.local.Service;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.Schema;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.CertifiedKey;
import io.lograft.security.tls.TlsFiles;
import io.lograft.service.access.ServiceConnections;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.sql.SqlClient;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Two Connect workers and the SQL server on a secure local cluster. The tests use different users and topics. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
final class SecureServicesIT {
    private static final String PASSWORD = "correct-horse";

    private static final Duration DAY = Duration.ofDays(1);

    private Workspace workspace;
    private LocalCluster cluster;
    private ClientSecurity anonymous;
    private ClientSecurity administrator;
    private LograftClient client;
    private String sqlUrl;
    private List<String> workers;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        workspace = new Workspace(directory);
        int base = FreePorts.base(3);
        workspace.run("./lograft up --secure --nodes 1 --base-port " + base);
        cluster = LocalCluster.load(workspace.file(".lograft/local")).orElseThrow();
        workspace.start("exec ./lograft connect worker --port " + (base + 14));
        // The workers have the node's certificate. The SQL server has its own, which only the first worker knows.
        Path own =
                ca().issueService("sql", List.of("localhost", "127.0.0.1"), DAY).write(workspace.file("sql.pem"));
        configure(Service.SQL, "tls.certificate=" + own);
        configure(Service.CONNECT, "tls.forwarders=CN=other,O=Example; CN=sql");
        workspace.run("./lograft up --with connect,sql");
        anonymous = ClientSecurity.tls(cluster.security().caFile());
        administrator = Target.of(cluster).config().security();
        client = LograftClient.builder()
                .bootstrapServers(cluster.bootstrapServer())
                .security(administrator)
                .build();
        sqlUrl = new LocalService(cluster, Service.SQL).url();
        workers = List.of(new LocalService(cluster, Service.CONNECT).url(), "https://localhost:" + (base + 14));
        eventually().ignoreExceptions().until(() -> status(anonymous, "GET", workers.get(1) + "/health") == 200);
    }

    private CertificateAuthority ca() {
        Path file = cluster.security().caFile();
        return CertificateAuthority.load(file, file.resolveSibling("ca.key"));
    }

    private void configure(Service service, String settings) throws IOException {
        Path file = new LocalService(cluster, service).directory().resolve(service + ".properties");
        Files.createDirectories(file.getParent());
        Files.writeString(file, settings);
    }

    @AfterAll
    void stop() {
        workspace.close();
        Workspace.kill(cluster);
        client.close();
    }

    @Test
    void routesNeedALoginAndARight() throws Exception {
        ClientSecurity nobody = user("nobody");
        ClientSecurity watcher = user("watcher");
        grant("watcher", "", AclOperation.ACL_OPERATION_DESCRIBE);
        String worker = workers.get(0);
        // Anonymous, without rights, with Describe, as administrator.
        Map<String, String> expected = new TreeMap<>(Map.of(
                "GET " + sqlUrl + "/health", "200 200 200 200",
                "GET " + sqlUrl + "/metrics", "401 403 200 200",
                "POST " + sqlUrl + "/v1/statements", "401 400 400 400",
                "GET " + worker + "/health", "200 200 200 200",
                "GET " + worker + "/metrics", "401 403 200 200",
                "GET " + worker + "/connectors?expand=status", "401 403 200 200",
                "GET " + worker + "/connectors?expand=status&expand=info", "401 403 403 200",
                "GET " + worker + "/connectors/a/config", "401 403 403 404",
                "DELETE " + worker + "/connectors/a", "401 403 403 404",
                "PUT " + worker + "/connectors/a/fence", "401 403 403 400"));

        Map<String, String> actual = new TreeMap<>();
        for (String route : expected.keySet()) {
            for (ClientSecurity caller : List.of(anonymous, nobody, watcher, administrator)) {
                int status = status(caller, route.split(" ", 2)[0], route.split(" ", 2)[1]);
                actual.merge(route, Integer.toString(status), (earlier, next) -> earlier + " " + next);
            }
        }

        assertEquals(expected, actual);
        assertDenied(
                "check the user and password",
                () -> sql(anonymous.withPassword("nobody", "wrong")).rows("SHOW TOPICS"));
        assertDenied("client certificate", () -> new ConnectClient(worker, anonymous).names());
    }

    @Test
    void connectorsRunOnBothWorkersAndTheirFailuresAreForAdministrators() throws Exception {
        client.admin().createTopic(new NewTopic("lines", 1, 1)).join();
        Path input = Files.writeString(workspace.file("in.txt"), "a\n");
        // One worker is not the leader, and forwards the request. Each then runs one of the sources.
        for (int i = 0; i < workers.size(); i++) {
            new ConnectClient(workers.get(i), administrator)
                    .create(
                            "in" + i,
                            Map.of("connector.class", "FileStreamSource", "file", input.toString(), "topic", "lines"),
                            "RUNNING");
        }
        String sink =
                "CREATE SINK CONNECTOR %s WITH ('connector.class' = 'FileStreamSink', 'topics' = 'lines', 'file' = '%s');";
        Path output = workspace.file("out.txt");
        sql(administrator)
                .rows(sink.formatted("copy", output) + sink.formatted("broken", workspace.file("secret/out")));
        eventually().ignoreExceptions().until(() -> Files.readString(output).equals("a\na\n"));
        eventually()
                .until(() -> workspace.run("./lograft connect list").output().contains("secret"));

        ClientSecurity operator = user("operator");
        grant("operator", "", AclOperation.ACL_OPERATION_DESCRIBE);

        assertEquals(
                Optional.of("seeing the cause needs Alter on the cluster"),
                new ConnectClient(workers.get(0), operator).status("broken").firstError());
        assertDenied("lacks Alter on the cluster", () -> sql(operator).rows("DROP CONNECTOR copy"));
    }

    @Test
    void schemasAreUsedWithLoginsInTheClustersRegistryAndInAnother() throws Exception {
        client.admin().createTopic(new NewTopic("words", 1, 1)).join();
        ClientSecurity frank = user("frank");
        grant("frank", "words", AclOperation.ACL_OPERATION_READ);
        grant("frank", "franks", AclOperation.ACL_OPERATION_ALL);
        String registry = "https://" + cluster.node(1).httpAddress();
        Path ca = cluster.security().caFile();
        ConnectClient connect = new ConnectClient(workers.get(0), administrator);
        connect.create(
                "words-in",
                Map.of(
                        "connector.class",
                        "FileStreamSource",
                        "file",
                        Files.writeString(workspace.file("words.txt"), "a\n").toString(),
                        "topic",
                        "words",
                        "value.converter",
                        "AvroRegistryConverter"),
                "RUNNING");
        connect.create(
                "words-out",
                Map.of(
                        "connector.class",
                        "FileStreamSink",
                        "file",
                        workspace.file("words-out.txt").toString(),
                        "topics",
                        "words",
                        "value.converter",
                        "AvroRegistryConverter",
                        "value.converter.schema.registry.url",
                        registry,
                        "value.converter.basic.auth.user.info",
                        "frank:" + PASSWORD,
                        "value.converter.schema.registry.ssl.truststore.type",
                        "PEM",
                        "value.converter.schema.registry.ssl.truststore.location",
                        ca.toString()),
                "RUNNING");
        eventually()
                .ignoreExceptions()
                .until(() -> Files.readString(workspace.file("words-out.txt")).equals("a\n"));
        assertFalse(workspace.json("connect config words-out").toString().contains(PASSWORD));
        assertEquals(
                "\"a\"\n",
                Files.readString(workspace
                        .run("LOGRAFT_SCHEMA_REGISTRY_LOGIN=frank:" + PASSWORD
                                + " ./lograft consume words --decode --from-beginning --max-messages 1 --schema-registry "
                                + registry + " --schema-registry-ca " + ca)
                        .out()));
        assertEquals(
                "[{\"value\":\"a\"}]", sql(frank).rows("SELECT * FROM words").toString());

        int foreign = client.admin()
                .schemas()
                .register(
                        "salaries-value",
                        Schema.newBuilder().setText("\"long\"").build())
                .join()
                .getRegistered()
                .getId();
        String refusal = assertThrows(
                        CommandFailure.class,
                        () -> sql(frank)
                                .rows(
                                        "CREATE STREAM franks WITH (partitions = 1, value_format = 'AVRO', value_schema_id = "
                                                + foreign + ")"))
                .getMessage();
        assertTrue(refusal.contains("the subject franks-value has no schema with the ID " + foreign), refusal);
        assertEquals(
                List.of(401, 403, 200),
                List.of(
                        status(anonymous, "GET", registry + "/schemas/ids/" + foreign),
                        status(frank, "GET", registry + "/schemas/ids/" + foreign),
                        status(administrator, "GET", registry + "/schemas/ids/" + foreign)));
    }

    @Test
    void statementsHaveTheCallersRights() throws Exception {
        workspace.run("""
        ./lograft sql -e "CREATE STREAM open (n INT) WITH (partitions = 1); INSERT INTO open VALUES (1);
          CREATE TABLE pay (id INT PRIMARY KEY, amount INT) WITH (partitions = 1); INSERT INTO pay VALUES (1, 5);
          CREATE STREAM hidden (n INT) WITH (partitions = 1); SELECT * FROM pay WHERE id = 1;
          CREATE VIEW pay_view AS SELECT amount FROM pay;
          CREATE TABLE generated (n INT) WITH ('connector' = 'datagen', 'number-of-rows' = '1')"
        """);
        SqlClient alice = sql(user("alice"));
        grant("alice", "open", AclOperation.ACL_OPERATION_READ);
        grant("alice", "pay", AclOperation.ACL_OPERATION_DESCRIBE);

        assertEquals("[{\"n\":1}]", alice.rows("SELECT n FROM open").toString());
        assertEquals(List.of("open", "pay"), column(alice, "SHOW TOPICS", "name"));
        assertEquals(List.of("open"), column(alice, "SHOW STREAMS", "name"));
        """
        SELECT * FROM pay WHERE id = 1 | Read on the topic 'pay'
        SELECT * FROM open JOIN pay ON n = id | Read on the topic 'pay'
        SELECT * FROM open WHERE n IN (SELECT amount FROM pay_view) | Read on the topic 'pay'
        PRINT pay | Read on the topic 'pay'
        SELECT * FROM hidden | Describe on the topic 'hidden'
        SELECT * FROM absent | Describe on the topic 'absent'
        INSERT INTO hidden VALUES (2) | Describe on the topic 'hidden'
        INSERT INTO open VALUES (2) | Write on the topic 'open'
        INSERT INTO open (n) SELECT n FROM open | Write on the topic 'open'
        CREATE STREAM copied AS SELECT * FROM open | Write on the topic 'copied'
        CREATE STREAM alias (n INT) WITH (kafka_topic = 'hidden') | Read on the topic 'hidden'
        CREATE STREAM `lograft-connect-config` (n INT) WITH (kafka_topic = 'open') | the name of another topic
        CREATE OR REPLACE STREAM open (m INT) | did not create 'open'
        DROP STREAM open | did not create 'open'
        SELECT * FROM generated | the Flink table 'generated' needs Alter
        CREATE TABLE f (n INT) WITH ('connector' = 'filesystem', 'path' = 'f') | Flink's own SQL needs Alter
        ADD JAR 'a.jar' | Flink's own SQL needs Alter
        SELECT * FROM open /*+ OPTIONS('end' = '0:1') */ | a hint needs Alter
        SET 'table.resources.download-dir' = 'd' | needs Alter
        SHOW CONNECTORS | Describe on the cluster
        """.lines()
                .map(line -> line.split(" \\| ", 2))
                .forEach(parts -> assertDenied(parts[1], () -> alice.rows(parts[0])));
        assertEquals(
                ExitCode.FAILED,
                assertThrows(CommandFailure.class, () -> alice.rows("SELEC 1")).exitCode());
    }

    @Test
    void queriesStopWhenTheirOwnersLoseARight() throws Exception {
        SqlClient admin = sql(administrator);
        admin.rows("CREATE STREAM clicks (n INT) WITH (partitions = 1); INSERT INTO clicks VALUES (1)");
        SqlClient bob = sql(user("bob"));
        Acl read = grant("bob", "clicks", AclOperation.ACL_OPERATION_READ);
        grant("bob", "bobs", AclOperation.ACL_OPERATION_ALL);
        bob.rows("SET 'auto.offset.reset' = 'earliest'; CREATE STREAM bobs AS SELECT n FROM clicks");
        assertEquals(List.of("1"), column(bob, "SELECT n FROM bobs EMIT CHANGES LIMIT 1", "n"));
        String id = column(bob, "SHOW QUERIES", "id").get(0);
        SqlClient carol = sql(user("carol"));
        assertEquals(List.of(), carol.rows("TERMINATE ALL; SHOW QUERIES"));
        assertDenied("did not create", () -> carol.rows("TERMINATE " + id));

        Optional<SqlClient.Failure> ended = bob.run(
                "SELECT n FROM clicks EMIT CHANGES",
                (row, deleted) ->
                        client.admin().security().deleteAcls(List.of(read)).join());

        assertTrue(ended.orElseThrow().message().contains("lacks Read on the topic 'clicks'"), ended.toString());
        eventually().until(() -> bob.rows("SHOW QUERIES").toString().contains("its owner User:bob lacks Read"));

        admin.rows("INSERT INTO clicks VALUES (2)");
        grant("bob", "clicks", AclOperation.ACL_OPERATION_READ);
        eventually().until(() -> bob.rows("SHOW QUERIES").toString().contains("RUNNING"));
        assertEquals(List.of("1", "2"), column(bob, "SELECT n FROM bobs EMIT CHANGES LIMIT 2", "n"));

        ended = bob.run(
                "PRINT clicks FROM BEGINNING INTERVAL 2",
                (row, deleted) -> client.admin().security().deleteUser("bob").join());

        assertTrue(ended.orElseThrow().denied(), ended.toString());
        eventually().until(() -> admin.rows("SHOW QUERIES").toString().contains("its owner User:bob was deleted"));
        String stored = admin.rows("EXPLAIN " + id + "; PRINT `_lograft-sql-default` FROM BEGINNING LIMIT 4")
                + Files.readString(new LocalService(cluster, Service.SQL).logFile());
        assertFalse(
                stored.contains(PASSWORD) || stored.contains(cluster.security().adminPassword()), stored);
    }

    @Test
    void certificatesLogInWithTheirNameOrSubject() throws Exception {
        ClientSecurity dora = certificate(ca().issueClient("dora", DAY));
        CertifiedKey forged = CertificateAuthority.create(DAY).issueClient("dora", DAY);
        sql(administrator).rows("CREATE STREAM notes (n INT) WITH (partitions = 1); INSERT INTO notes VALUES (1)");
        assertDenied("User:dora lacks", () -> sql(dora).rows("SELECT n FROM notes"));
        grant("CN=dora", "notes", AclOperation.ACL_OPERATION_READ);
        grant("dora", "", AclOperation.ACL_OPERATION_ALTER);

        eventually()
                .ignoreExceptions()
                .until(() -> column(sql(dora), "SELECT n FROM notes", "n").equals(List.of("1")));
        for (String worker : workers) {
            // One worker is not the leader, and forwards the request.
            ConnectClient connect = new ConnectClient(worker, dora);
            connect.create(
                    "doras", Map.of("connector.class", "FileStreamSource", "file", "none", "topic", "t"), "STOPPED");
            connect.call("DELETE", ConnectClient.path("doras"));
            assertEquals(401, status(certificate(forged), "GET", worker + "/connectors"));
        }
        assertEquals(401, status(certificate(forged), "GET", sqlUrl + "/metrics"));
    }

    @Test
    void theConsoleAndTheSqlServerPassACertificateOn() throws Exception {
        ClientSecurity erin = certificate(ca().issueClient("erin", DAY));
        String api = "https://" + cluster.node(1).httpAddress() + "/api/v1/";
        String statement = "{\"sql\":\"SHOW CONNECTORS;\"}";
        for (String refusal :
                List.of(answer(erin, api + "connect/connectors", ""), answer(erin, api + "sql", statement))) {
            assertTrue(refusal.contains("User:erin lacks Describe"), refusal);
        }

        grant("erin", "", AclOperation.ACL_OPERATION_DESCRIBE);
        eventually().until(() -> status(erin, "GET", api + "connect/connectors") == 200);
        eventually().ignoreExceptions().untilAsserted(() -> sql(erin).rows("SHOW CONNECTORS"));
        assertDenied("User:erin lacks Alter", () -> sql(erin).rows("DROP CONNECTOR erins"));

        grant("CN=erin", "", AclOperation.ACL_OPERATION_ALTER);
        eventually()
                .ignoreExceptions()
                .untilAsserted(
                        () -> sql(erin)
                                .rows(
                                        "CREATE SOURCE CONNECTOR IF NOT EXISTS erins WITH ('connector.class' = 'FileStreamSource', 'file' = 'none', 'topic' = 't')"));
        eventually().until(() -> answer(erin, api + "sql", statement).contains("erins"));
        sql(erin).rows("DROP CONNECTOR erins");
    }

    @Test
    void onlyNodesAndNamedServicesPassACertificateOn() throws Exception {
        grant("finn", "", AclOperation.ACL_OPERATION_DESCRIBE);
        grant("CN=sql", "", AclOperation.ACL_OPERATION_ALL);
        byte[] finn = ca().issueClient("finn", DAY).certificate().getEncoded();
        String header = "Certificate " + Base64.getEncoder().encodeToString(finn);
        List<String> hosts = List.of("localhost");
        CertificateAuthority stranger = CertificateAuthority.create(DAY);
        Map<String, ClientSecurity> callers = Map.of(
                "node", certificate(ca().issueNode("second", hosts, DAY)),
                "named service", certificate(ca().issueService("sql", hosts, DAY)),
                "other service", certificate(ca().issueService("shop", hosts, DAY)),
                "user with a service's name", certificate(ca().issueClient("sql", DAY)),
                "node of another CA", certificate(stranger.issueNode("second", hosts, DAY)),
                "service of another CA", certificate(stranger.issueService("sql", hosts, DAY)),
                "no certificate", anonymous);

        // The SQL server, the worker that names it, and the worker that does not.
        Map<String, List<Integer>> expected = new TreeMap<>();
        callers.keySet().forEach(name -> expected.put(name, List.of(401, 401, 401)));
        expected.put("node", List.of(200, 200, 200));
        expected.put("named service", List.of(401, 200, 401));
        Map<String, List<Integer>> actual = new TreeMap<>();
        for (String name : callers.keySet()) {
            for (String url : List.of(sqlUrl, workers.get(0), workers.get(1))) {
                int status = status(callers.get(name).withCredentials(() -> header), "GET", url + "/metrics");
                actual.computeIfAbsent(name, unused -> new ArrayList<>()).add(status);
            }
        }
        assertEquals(expected, actual);
    }

    /** The body of the response to a GET, or to a POST if there is a body to send. */
    private static String answer(ClientSecurity caller, String url, String body) throws IOException {
        HttpURLConnection http = new ServiceConnections(caller).open(URI.create(url));
        if (!body.isEmpty()) {
            http.setDoOutput(true);
            http.setRequestProperty("Content-Type", "application/json");
            http.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream in = http.getResponseCode() < 400 ? http.getInputStream() : http.getErrorStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aMigrationRefusesALoginThatCannotSeeEverything(@TempDir Path home) throws Exception {
        client.admin().createTopic(new NewTopic("visible", 1, 1)).join();
        client.admin().createTopic(new NewTopic("invisible", 1, 1)).join();
        user("mover");
        grant("mover", "visible", AclOperation.ACL_OPERATION_DESCRIBE);
        Path login = Files.writeString(
                home.resolve("from.properties"),
                String.join(
                        "\n",
                        "security.protocol=SASL_SSL",
                        "ssl.truststore.type=PEM",
                        "ssl.truststore.location=" + cluster.security().caFile(),
                        "sasl.mechanism=PLAIN",
                        "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=mover password=\""
                                + PASSWORD + "\";"));
        String migrate =
                "./lograft migrate --from " + cluster.bootstrapServer() + " --from-config " + login + " --topics ";

        assertMigrationFails(migrate + "'.*visible'", "lacks Describe on the cluster");
        grant("mover", "", AclOperation.ACL_OPERATION_DESCRIBE);
        assertMigrationFails(migrate + "'.*visible'", "lacks Describe on the topics [invisible]");
        assertMigrationFails(migrate + "visible", "lacks Read on the topics [visible]");
    }

    private void assertMigrationFails(String command, String reason) throws Exception {
        String output = workspace.start(command).expect(1).output();
        assertTrue(output.contains(reason), output);
    }

    @Test
    void embeddedFlinkServesNoStranger() throws Exception {
        SqlClient admin = sql(administrator);
        admin.rows("CREATE STREAM ticks (n INT) WITH (partitions = 1); INSERT INTO ticks VALUES (1)");
        List<String> answers = new ArrayList<>();

        admin.run(
                "SET 'auto.offset.reset' = 'earliest'; SELECT n FROM ticks EMIT CHANGES LIMIT 2",
                (row, deleted) -> assertDoesNotThrow(() -> {
                    if (!answers.isEmpty()) {
                        return;
                    }
                    for (int port : listeningPorts(new LocalService(cluster, Service.SQL)
                            .process()
                            .orElseThrow()
                            .pid())) {
                        if (port != URI.create(sqlUrl).getPort()) {
                            answers.add(answerToPlaintext(port));
                        }
                    }
                    sql(administrator).rows("INSERT INTO ticks VALUES (2)");
                }));

        assertEquals(List.of("TLS alert", "closed"), answers.stream().sorted().toList());
        // Flink would start this job itself, and serve its result on a port.
        String refusal = assertThrows(CommandFailure.class, () -> admin.rows("ANALYZE TABLE ticks COMPUTE STATISTICS"))
                .getMessage();
        assertTrue(refusal.contains("not supported"), refusal);
    }

    private static String answerToPlaintext(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(5_000);
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            int first = socket.getInputStream().read();
            return first < 0 ? "closed" : first == 21 ? "TLS alert" : "served";
        } catch (IOException failed) {
            return failed instanceof SocketException ? "closed" : failed.toString();
        }
    }

    private static List<Integer> listeningPorts(long pid) throws IOException {
        Set<String> sockets = new HashSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    sockets.add(Files.readSymbolicLink(descriptor).toString());
                } catch (NoSuchFileException closedMeanwhile) {
                    // It was no listener.
                }
            }
        }
        List<Integer> ports = new ArrayList<>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] fields = line.strip().split(" +", -1);
                if (fields[3].equals("0A") && sockets.contains("socket:[" + fields[9] + "]")) {
                    ports.add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
                }
            }
        }
        return ports;
    }

    private ClientSecurity certificate(CertifiedKey key) throws IOException {
        Path file = key.write(Files.createTempFile(workspace.file("."), "client", ".pem"));
        return ClientSecurity.tls(TlsFiles.of(cluster.security().caFile(), file, file));
    }

    private ClientSecurity user(String name) {
        client.admin().security().createUser(name, PASSWORD).join();
        return anonymous.withPassword(name, PASSWORD);
    }

    /** On the cluster if the topic is empty. */
    private Acl grant(String user, String topic, AclOperation operation) {
        Acl acl = Acl.newBuilder()
                .setPrincipal("User:" + user)
                .setResourceType(
                        topic.isEmpty()
                                ? AclResourceType.ACL_RESOURCE_TYPE_CLUSTER
                                : AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                .setResourceName(topic)
                .setOperation(operation)
                .build();
        client.admin().security().createAcls(List.of(acl)).join();
        return acl;
    }

    private SqlClient sql(ClientSecurity caller) throws CommandFailure {
        return new SqlClient(sqlUrl, caller);
    }

    private static List<String> column(SqlClient caller, String statement, String name) throws CommandFailure {
        return caller.rows(statement).stream()
                .map(row -> row.get(name).asText())
                .toList();
    }

    private static int status(ClientSecurity caller, String method, String url) throws IOException {
        HttpURLConnection http = new ServiceConnections(caller).open(URI.create(url));
        http.setRequestMethod(method);
        http.setRequestProperty("Content-Type", "application/json");
        return http.getResponseCode();
    }

    private static void assertDenied(String reason, Executable call) {
        CommandFailure failure = assertThrows(CommandFailure.class, call, reason);
        assertTrue(failure.getMessage().contains(reason), failure.getMessage() + " lacks: " + reason);
        assertEquals(ExitCode.NOT_ALLOWED, failure.exitCode(), failure.getMessage());
    }
}
