package io.lograft.compat.security;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.protobuf.TextFormat;
import io.lograft.base.TopicId;
import io.lograft.client.ConfigTarget;
import io.lograft.compat.WireClient;
import io.lograft.kafka.wire.KafkaApi;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.Schema;
import io.lograft.security.ClientSecurity;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls every gRPC method, Kafka API and HTTP route without a login, with each needed right denied in turn, and with exactly the needed
 * rights. The rules are in {@code src/test/resources/security}; a method without one fails.
 */
class AccessMatrixIT {
    private static final String USER = "probe";
    private static final Pattern KAFKA_DENIAL = Pattern.compile("[eE]rrorCode=(29|30|31|53)\\b");
    private static final Map<String, Errors> KAFKA_ERRORS = Map.of(
            "topic", Errors.TOPIC_AUTHORIZATION_FAILED,
            "group", Errors.GROUP_AUTHORIZATION_FAILED,
            "cluster", Errors.CLUSTER_AUTHORIZATION_FAILED,
            "transactional_id", Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    private static final Set<String> BEFORE_LOGIN = Set.of(
            "API_VERSIONS",
            "SASL_HANDSHAKE",
            "SASL_AUTHENTICATE",
            "/health/live",
            "/health/caught-up",
            "/health/ready");

    private static SecureCluster cluster;
    private static ClientSecurity user;
    private static ClientSecurity anonymous;
    private static TopicId orders;

    /** One protocol. Its answers are texts. */
    private interface Protocol {
        String call(ClientSecurity caller, Rule rule, String request) throws Exception;

        boolean asksForLogin(String answer);

        boolean denies(String answer);

        /** Whether a denial blames this type of resource. Only Kafka has a code for each. */
        boolean deniesResource(String answer, Rule rule, String type);
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = new SecureCluster(1, directory);
        cluster.createUser("salted", "a long password");
        // Otherwise the probe would be the last administrator, which may not delete its own ACLs.
        cluster.createUser("admin", "another long password");
        user = cluster.withCertificate(USER);
        anonymous = cluster.anonymous();
        orders = cluster.nodes.createTopic("orders", 1).id();
        cluster.nodes.createTopic("orders-old", 1);
        cluster.nodes
                .admin()
                .alterConfig(ConfigTarget.topic("orders-old"), Map.of("key.index.enable", "true"), List.of())
                .join();
        cluster.nodes
                .admin()
                .schemas()
                .register(
                        "orders-value",
                        Schema.newBuilder().setText("\"string\"").build())
                .join();
        try (WireClient admin = new WireClient(cluster.nodes.bootstrapServers(), cluster.withCertificate("admin"))) {
            for (Rule step : Rule.read("setup.txt")) {
                await().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                    String answer = kafkaCall(admin, step, step.request());
                    assertFalse(
                            Pattern.compile("[eE]rrorCode=[^0]").matcher(answer).find(), answer);
                });
            }
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> grpc() throws Exception {
        List<Rule> rules = Rule.read("grpc.txt");
        assertEquals(GrpcProbe.methods(), methods(rules));
        GrpcProbe asUser = new GrpcProbe(cluster.nodes.bootstrapServers(), user);
        GrpcProbe asNobody = new GrpcProbe(cluster.nodes.bootstrapServers(), anonymous);
        String id = "'" + TextFormat.escapeBytes(orders.toBytes()) + "'";
        return tests(rules, new Protocol() {
                    @Override
                    public String call(ClientSecurity caller, Rule rule, String request) throws Exception {
                        try (var call = (caller.equals(user) ? asUser : asNobody)
                                .start(
                                        rule.method(),
                                        request.equals("$TRANSACTION") ? transaction() : request.replace("$ID", id))) {
                            // A subscription can be refused after it has started.
                            return call.next(answer -> !rule.method().endsWith("/Subscribe")
                                    || denies(answer)
                                    || answer.contains(rule.shown()));
                        }
                    }

                    @Override
                    public boolean asksForLogin(String answer) {
                        return answer.startsWith("status UNAUTHENTICATED");
                    }

                    @Override
                    public boolean denies(String answer) {
                        return GrpcProbe.isDenial(answer);
                    }

                    @Override
                    public boolean deniesResource(String answer, Rule rule, String type) {
                        return true;
                    }
                })
                .onClose(asUser::close)
                .onClose(asNobody::close);
    }

    private static String transaction() throws Exception {
        try (GrpcProbe admin = new GrpcProbe(cluster.nodes.bootstrapServers(), cluster.withCertificate("admin"));
                var open = admin.start(
                        "MessagingService/OpenTransactionalProducer",
                        "transactional_id: 'payments' topics: 'orders'")) {
            return open.next(answer -> true) + " publish { topic: 'orders' records { value: 'x' } }";
        }
    }

    @TestFactory
    Stream<DynamicTest> kafka() throws IOException {
        List<Rule> rules = Rule.read("kafka.txt");
        assertEquals(
                Stream.of(KafkaApi.values()).map(KafkaApi::name).collect(Collectors.toCollection(TreeSet::new)),
                methods(rules));
        return tests(rules, new Protocol() {
            @Override
            public String call(ClientSecurity caller, Rule rule, String request) throws Exception {
                try (WireClient client = new WireClient(cluster.nodes.bootstrapServers(), caller)) {
                    return kafkaCall(client, rule, request);
                } catch (EOFException | SocketException closed) {
                    return "closed";
                }
            }

            @Override
            public boolean asksForLogin(String answer) {
                return answer.equals("closed");
            }

            @Override
            public boolean denies(String answer) {
                return KAFKA_DENIAL.matcher(answer).find();
            }

            @Override
            public boolean deniesResource(String answer, Rule rule, String type) {
                // A producer ID is a resource of the cluster, which Write on any topic grants.
                Errors expected = KAFKA_ERRORS.get(
                        rule.method().startsWith("INIT_PRODUCER_ID") && type.equals("topic") ? "cluster" : type);
                return answer.contains("rrorCode=" + expected.code());
            }
        });
    }

    @Test
    void describeOnTheClusterListsNoTransactionsWithKafkasProtocol() throws Exception {
        setAcls(Stream.of(SecureCluster.acl(USER, "Describe cluster")));
        try (WireClient client = new WireClient(cluster.nodes.bootstrapServers(), user)) {
            ListTransactionsResponseData response = client.call(
                    new ListTransactionsRequestData(),
                    KafkaApi.LIST_TRANSACTIONS.maxVersion(),
                    ListTransactionsResponseData.class);
            assertEquals(new ListTransactionsResponseData(), response);
        }
    }

    @Test
    void restoringCopiesNeedsAlterOnTheClusterOnceAQueueHasADeadLetterTopic() throws Exception {
        ConfigTarget queue = ConfigTarget.group("billing");
        String topicKey = "errors.deadletterqueue.topic.name";
        cluster.nodes
                .admin()
                .alterConfig(queue, Map.of(topicKey, "orders"), List.of())
                .join();
        setAcls(Stream.of(SecureCluster.acl(USER, "Alter_Configs group billing")));
        try (GrpcProbe probe = new GrpcProbe(cluster.nodes.bootstrapServers(), user);
                var call = probe.start(
                        "AdminService/AlterConfig",
                        "resource { group: 'billing' } remove: 'errors.deadletterqueue.copy.record.enable'")) {
            String answer = call.next(any -> true);
            assertTrue(answer.contains("needs Alter on the cluster"), answer);
        } finally {
            cluster.nodes
                    .admin()
                    .alterConfig(queue, Map.of(), List.of(topicKey))
                    .join();
        }
    }

    private static String kafkaCall(WireClient client, Rule rule, String request) throws Exception {
        String[] api = rule.method().split(" ", -1);
        String id = "'" + new Uuid(orders.mostSignificantBits(), orders.leastSignificantBits()) + "'";
        return client.call(
                        KafkaMessages.request(ApiKeys.valueOf(api[0]), request.replace("$ID", id)),
                        api.length > 1
                                ? Integer.parseInt(api[1])
                                : KafkaApi.valueOf(api[0]).maxVersion(),
                        ApiMessage.class)
                .toString();
    }

    @TestFactory
    Stream<DynamicTest> http() throws Exception {
        List<Rule> rules = Rule.read("http.txt");
        Set<String> routes = Pattern.compile("(?m)^\\s*(/\\S*)")
                .matcher(get(cluster.withCertificate("admin"), "/"))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        routes.add("/");
        assertEquals(routes, methods(rules));
        return tests(rules, new Protocol() {
            @Override
            public String call(ClientSecurity caller, Rule rule, String request) throws Exception {
                return get(caller, rule.method());
            }

            @Override
            public boolean asksForLogin(String answer) {
                return answer.startsWith("401");
            }

            @Override
            public boolean denies(String answer) {
                return answer.startsWith("403");
            }

            @Override
            public boolean deniesResource(String answer, Rule rule, String type) {
                return true;
            }
        });
    }

    @Test
    void kafkasAclRequestsHaveAResultPerItemAndAnEmptyFilterMatchesNothing() throws Exception {
        String acl =
                "{resourceType: 2, resourceName: 't', principal: '%s', host: '*', operation: 3, permissionType: 3}";
        String filter =
                "{resourceTypeFilter: 1, resourceNameFilter: null, principalFilter: '%s', hostFilter: null, operation: 1, permissionType: 1}";
        try (WireClient admin = new WireClient(cluster.nodes.bootstrapServers(), cluster.withCertificate("admin"))) {
            String creations = "creations: [" + acl.formatted("no-type") + ", " + acl.formatted("User:item") + "]";
            assertEquals(
                    List.of(Errors.INVALID_REQUEST, Errors.NONE),
                    admin
                            .call(
                                    KafkaMessages.request(ApiKeys.CREATE_ACLS, creations),
                                    3,
                                    CreateAclsResponseData.class)
                            .results()
                            .stream()
                            .map(result -> Errors.forCode(result.errorCode()))
                            .toList());
            String filters = "filters: [" + filter.formatted("") + ", " + filter.formatted("User:item") + "]";
            assertEquals(
                    List.of(0, 1),
                    admin
                            .call(KafkaMessages.request(ApiKeys.DELETE_ACLS, filters), 3, DeleteAclsResponseData.class)
                            .filterResults()
                            .stream()
                            .map(result -> result.matchingAcls().size())
                            .toList());
        }
    }

    @Test
    void theNodeNeedsNoAclToMeasureLag() throws IOException {
        ClientSecurity admin = cluster.withCertificate("admin");
        await().pollInterval(Duration.ofSeconds(1))
                .atMost(Duration.ofMinutes(1))
                .until(() -> get(admin, "/metrics")
                        .lines()
                        .anyMatch(line -> line.matches("lograft_group_lag.*\"billing\".*\"orders\".*")));
    }

    private static String get(ClientSecurity caller, String path) throws IOException, InterruptedException {
        HttpResponse<String> response = HttpClient.newBuilder()
                .sslContext(caller.tls().context())
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create("https://" + cluster.nodes.httpAddress(1) + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + "\n" + response.body();
    }

    private static Set<String> methods(List<Rule> rules) {
        return rules.stream()
                .map(rule -> rule.method().split(" ", -1)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<DynamicTest> tests(List<Rule> rules, Protocol protocol) {
        return rules.stream()
                .map(rule -> dynamicTest(rule.method() + " " + rule.rights(), () -> {
                    String unknown = protocol.call(anonymous, rule, rule.request());
                    assertEquals(
                            !BEFORE_LOGIN.contains(rule.method()),
                            protocol.asksForLogin(unknown),
                            rule + " without a login: " + unknown);
                    for (String right : rule.rights()) {
                        if (rule.method().startsWith("MessagingService/Open")) {
                            // The gateway looks topics up in a metadata watch, which follows the ACLs with a delay.
                            await().atMost(Duration.ofMinutes(1)).untilAsserted(deny(right, rule, protocol));
                        } else {
                            deny(right, rule, protocol).run();
                        }
                        assertExistenceIsHidden(right, rule, protocol);
                    }
                    setAcls(rule.rights().stream().map(right -> SecureCluster.acl(USER, right)));
                    String answer = protocol.call(user, rule, rule.request());
                    assertTrue(
                            !protocol.asksForLogin(answer) && !protocol.denies(answer) && answer.contains(rule.shown()),
                            rule + " with its rights: " + answer);
                }));
    }

    /** Allows every other operation on the resource, and returns the check that none is a substitute. As in Kafka, two rights abort a hanging transaction. */
    private static ThrowingRunnable deny(String right, Rule rule, Protocol protocol) {
        Acl needed = SecureCluster.acl(USER, right);
        List<Acl> acls = new ArrayList<>(List.of(
                needed.toBuilder().setOperation(AclOperation.ACL_OPERATION_ALL).build()));
        rule.rights().forEach(each -> acls.add(SecureCluster.acl(USER, each)));
        boolean abortsHanging =
                rule.method().matches("WRITE_TXN_MARKERS|.*/AbortTransaction") && right.endsWith("cluster");
        for (String denied : abortsHanging ? List.of("Alter cluster", "Cluster_Action cluster") : List.of(right)) {
            acls.add(SecureCluster.acl(USER, denied).toBuilder()
                    .setPermission(AclPermission.ACL_PERMISSION_DENY)
                    .build());
        }
        setAcls(acls.stream());
        return () -> {
            String answer = protocol.call(user, rule, rule.request());
            assertTrue(
                    protocol.denies(answer)
                            ? protocol.deniesResource(answer, rule, right.split(" ", -1)[1])
                            : !answer.contains(rule.shown()),
                    rule + " without " + right + ": " + answer);
        };
    }

    /** Without any right on a resource, the answer is the same as for a name that does not exist. */
    private static void assertExistenceIsHidden(String right, Rule rule, Protocol protocol) throws Exception {
        String name = SecureCluster.acl(USER, right).getResourceName();
        if (rule.request().contains(name)) {
            setAcls(rule.rights().stream()
                    .filter(other -> !other.endsWith(name))
                    .map(other -> SecureCluster.acl(USER, other)));
            assertEquals(
                    withoutVersions(protocol.call(user, rule, rule.request().replace(name, "absent"))),
                    withoutVersions(protocol.call(user, rule, rule.request())).replace(name, "absent"),
                    rule.toString());
        }
    }

    private static String withoutVersions(String answer) {
        return answer.replaceAll("metadata_version: \\d+", "");
    }

    private static void setAcls(Stream<Acl> acls) {
        cluster.security()
                .deleteAcls(
                        List.of(Acl.newBuilder().setPrincipal("User:" + USER).build()))
                .join();
        List<Acl> all = acls.toList();
        if (!all.isEmpty()) {
            cluster.security().createAcls(all).join();
        }
    }
}
