package io.lograft.compat.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.image.AclFilters;
import io.lograft.metadata.image.AclTable;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclResourceType;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.junit.jupiter.api.Test;

/** Compares {@link AclTable} with Kafka's authorizer on random ACLs. {@code -Dlograft.seed} chooses others. */
class StandardAuthorizerTest {
    private static final long SEED = Long.getLong("lograft.seed", 1);
    private static final List<String> NAMES = List.of("a", "ab", "abc", "abd", "b", "ba", "*", "*a");
    private static final List<String> PRINCIPALS = List.of("User:ann", "User:anna", "User:ANONYMOUS");
    private static final List<String> HOSTS = List.of("10.0.0.1", "10.0.0.2");
    private static final List<ResourceType> TYPES = List.of(ResourceType.TOPIC, ResourceType.GROUP);
    private static final List<AclOperation> OPERATIONS = Stream.of(AclOperation.values())
            .filter(operation -> operation.code() > AclOperation.ALL.code())
            .toList();

    private final Random random = new Random(SEED);
    private final Map<AuthorizationResult, Integer> outcomes = new HashMap<>();

    private boolean openWithoutAcls;

    @Test
    void decisionsAndFiltersAreKafkas() throws IOException {
        for (int round = 0; round < 300; round++) {
            try (Metrics metrics = new Metrics();
                    StandardAuthorizer kafka = new StandardAuthorizer()) {
                openWithoutAcls = round % 3 == 0;
                kafka.configure(Map.of("allow.everyone.if.no.acl.found", Boolean.toString(openWithoutAcls)));
                kafka.withPluginMetrics(new PluginMetricsImpl(metrics, Map.of()));
                kafka.completeInitialLoad();
                AclTable table = fill(kafka);
                for (int i = 0; i < 100; i++) {
                    compareDecision(kafka, table);
                    compareFilter(kafka, table);
                }
            }
        }
        assertTrue(outcomes.size() == 2 && Collections.min(outcomes.values()) > 3_000, outcomes::toString);
    }

    /** An ACL that is drawn twice is removed again. */
    private AclTable fill(StandardAuthorizer kafka) {
        AclTable table = AclTable.EMPTY;
        Map<StandardAcl, Uuid> ids = new HashMap<>();
        for (int i = random.nextInt(80); i > 0; i--) {
            StandardAcl acl = !ids.isEmpty() && random.nextInt(8) == 0
                    ? pick(ids.keySet().stream().sorted().toList())
                    : new StandardAcl(
                            pick(TYPES),
                            pick(NAMES),
                            pick(List.of(PatternType.LITERAL, PatternType.PREFIXED)),
                            either("User:*", PRINCIPALS),
                            either("*", HOSTS),
                            either(AclOperation.ALL, OPERATIONS),
                            random.nextInt(4) == 0 ? AclPermissionType.DENY : AclPermissionType.ALLOW);
            if (ids.containsKey(acl)) {
                kafka.removeAcl(ids.remove(acl));
                table = table.minus(translated(acl));
            } else {
                ids.put(acl, new Uuid(1, i));
                kafka.addAcl(ids.get(acl), acl);
                table = table.plus(translated(acl));
            }
        }
        return table;
    }

    private void compareDecision(StandardAuthorizer kafka, AclTable table) throws IOException {
        String principal = pick(PRINCIPALS);
        String host = pick(HOSTS);
        ResourceType type = pick(TYPES);
        // Kafka does not apply the wildcard to longer names that start with "*", and Lograft does.
        String name = either("abcd", NAMES).replace("*a", "c");
        AclOperation operation = pick(OPERATIONS);
        RequestContext context = new RequestContext(
                new RequestHeader(ApiKeys.FETCH, (short) 12, "", 0),
                "",
                InetAddress.getByName(host),
                new KafkaPrincipal("User", principal.substring("User:".length())),
                new ListenerName("L"),
                SecurityProtocol.SSL,
                ClientInformation.EMPTY,
                false);
        var ownType = AclResourceType.forNumber(type.code());
        var ownOperation = io.lograft.proto.v1.AclOperation.forNumber(operation.code());
        Supplier<String> what = () -> "seed " + SEED + ": " + List.of(principal, host, operation, type, name) + " with "
                + kafka.acls(AclBindingFilter.ANY);

        AuthorizationResult expected = kafka.authorize(
                        context,
                        List.of(new Action(
                                operation, new ResourcePattern(type, name, PatternType.LITERAL), 1, false, false)))
                .get(0);
        outcomes.merge(expected, 1, Integer::sum);
        assertEquals(
                expected == AuthorizationResult.ALLOWED,
                AclTable.allows(table.decide(principal, host, ownType, name, ownOperation))
                        || (openWithoutAcls && !table.covers(ownType, name)),
                what);
        // Kafka asks this only about Write.
        assertEquals(
                kafka.authorizeByResourceType(context, AclOperation.WRITE, type) == AuthorizationResult.ALLOWED,
                table.allowsAny(List.of(principal), host, ownType, io.lograft.proto.v1.AclOperation.ACL_OPERATION_WRITE)
                        || (openWithoutAcls && !table.covers(ownType, "")),
                what);
    }

    private void compareFilter(StandardAuthorizer kafka, AclTable table) {
        ResourcePatternFilter pattern = new ResourcePatternFilter(
                either(ResourceType.ANY, TYPES),
                either(null, NAMES),
                pick(List.of(PatternType.ANY, PatternType.MATCH, PatternType.LITERAL, PatternType.PREFIXED)));
        AccessControlEntryFilter entry = new AccessControlEntryFilter(
                rarely(either("User:*", PRINCIPALS), null),
                rarely(either("*", HOSTS), null),
                rarely(either(AclOperation.ALL, OPERATIONS), AclOperation.ANY),
                rarely(pick(List.of(AclPermissionType.ALLOW, AclPermissionType.DENY)), AclPermissionType.ANY));
        Acl filter = translated(new StandardAcl(
                pattern.resourceType(),
                pattern.name(),
                pattern.patternType(),
                entry.principal(),
                entry.host(),
                entry.operation(),
                entry.permissionType()));
        assertEquals(
                StreamSupport.stream(
                                kafka.acls(new AclBindingFilter(pattern, entry)).spliterator(), false)
                        .map(binding -> translated(StandardAcl.fromAclBinding(binding)))
                        .collect(Collectors.toSet()),
                table.stream().filter(acl -> AclFilters.matches(filter, acl)).collect(Collectors.toSet()),
                "seed " + SEED + ": " + pattern + entry);
    }

    private static Acl translated(StandardAcl acl) {
        return Acl.newBuilder()
                .setResourceTypeValue(number(acl.resourceType().code()))
                .setResourceName(Objects.requireNonNullElse(acl.resourceName(), ""))
                .setPatternTypeValue(number(acl.patternType().code()))
                .setPrincipal(Objects.requireNonNullElse(acl.principal(), ""))
                .setHost(Objects.requireNonNullElse(acl.host(), ""))
                .setOperationValue(number(acl.operation().code()))
                .setPermissionValue(number(acl.permissionType().code()))
                .build();
    }

    private static int number(byte code) {
        return code == AclOperation.ANY.code() ? 0 : code;
    }

    private <T> T either(T special, List<T> others) {
        return rarely(special, pick(others));
    }

    private <T> T rarely(T rare, T usual) {
        return random.nextInt(4) == 0 ? rare : usual;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
