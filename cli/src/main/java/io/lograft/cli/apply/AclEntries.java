package io.lograft.cli.apply;

import io.lograft.cli.acl.AclText;
import io.lograft.cli.acl.Operations;
import io.lograft.metadata.image.AclFilters;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/** Converts between ACLs and their entries in a cluster file. Pure. */
final class AclEntries {
    static final int ACLS_MAX = 100_000;

    private static final String CLUSTER = "cluster";
    private static final Map<String, AclResourceType> RESOURCES = new TreeMap<>(Map.of(
            "topic",
            AclResourceType.ACL_RESOURCE_TYPE_TOPIC,
            "group",
            AclResourceType.ACL_RESOURCE_TYPE_GROUP,
            "transactionalId",
            AclResourceType.ACL_RESOURCE_TYPE_TRANSACTIONAL_ID,
            CLUSTER,
            AclResourceType.ACL_RESOURCE_TYPE_CLUSTER,
            "delegationToken",
            AclResourceType.ACL_RESOURCE_TYPE_DELEGATION_TOKEN,
            "tokenOwner",
            AclResourceType.ACL_RESOURCE_TYPE_USER));
    private static final List<String> KEYS = Stream.concat(
                    Stream.of("user", "operations", "prefix", "deny", "host", "literal"), RESOURCES.keySet().stream())
            .toList();

    private AclEntries() {}

    /** One ACL for each user, name and operation, spelled as the cluster stores it. */
    static List<Acl> read(YamlValue entry) {
        Map<String, YamlValue> fields = entry.fields(KEYS);
        List<String> resources =
                RESOURCES.keySet().stream().filter(fields::containsKey).toList();
        YamlValue user = fields.get("user");
        YamlValue operation = fields.get("operations");
        if (user == null || operation == null || resources.size() != 1) {
            throw entry.invalid("the ACL has " + String.join(", ", fields.keySet())
                    + "; it needs user, operations and exactly one of topic, group, transactionalId and cluster");
        }
        String resource = resources.get(0);
        List<String> users =
                user.oneOrMore().stream().map(ClusterFileReader::userName).toList();
        List<String> names = names(resource, Objects.requireNonNull(fields.get(resource)));
        List<AclOperation> operations = operations(operation);
        if ((long) users.size() * names.size() * operations.size() > ACLS_MAX) {
            throw entry.invalid("the entry stands for more than " + ACLS_MAX + " ACLs; use prefixes");
        }
        YamlValue host = fields.get("host");
        Acl.Builder acl = Acl.newBuilder()
                .setResourceType(RESOURCES.get(resource))
                .setHost(host == null ? AclText.ANY_HOST : host.name())
                .setPatternType(
                        YamlValue.isTrue(fields.get("prefix"))
                                ? AclPatternType.ACL_PATTERN_TYPE_PREFIXED
                                : AclPatternType.ACL_PATTERN_TYPE_LITERAL)
                .setPermission(
                        YamlValue.isTrue(fields.get("deny"))
                                ? AclPermission.ACL_PERMISSION_DENY
                                : AclPermission.ACL_PERMISSION_ALLOW);
        List<Acl> acls = new ArrayList<>();
        for (String each : users) {
            for (String name : names) {
                acl.setPrincipal(AclText.USER_PREFIX + each).setResourceName(name);
                operations.forEach(one ->
                        acls.add(AclFilters.normalized(acl.setOperation(one).build())));
            }
        }
        return acls;
    }

    private static List<String> names(String resource, YamlValue value) {
        if (!resource.equals(CLUSTER)) {
            return value.oneOrMore().stream().map(YamlValue::name).toList();
        }
        if (!value.bool()) {
            throw value.refused("names no resource; write cluster: true");
        }
        return List.of("kafka-cluster");
    }

    private static List<AclOperation> operations(YamlValue value) {
        try {
            return Stream.of(value.joined().split(",", -1))
                    .map(new Operations()::convert)
                    .toList();
        } catch (TypeConversionException unknown) {
            throw value.invalid(String.valueOf(unknown.getMessage()));
        }
    }

    /** ACLs that differ only in their operation share an entry. */
    static List<Map<String, Object>> write(Collection<Acl> acls) {
        Map<Acl, List<String>> operations = new LinkedHashMap<>();
        for (Acl acl : acls) {
            operations
                    .computeIfAbsent(acl.toBuilder().clearOperation().build(), absent -> new ArrayList<>())
                    .add(Operations.name(acl.getOperation()));
        }
        return operations.entrySet().stream()
                .map(each -> write(each.getKey(), each.getValue()))
                .toList();
    }

    private static Map<String, Object> write(Acl acl, List<String> operations) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("user", ClusterFileWriter.userName(acl.getPrincipal().substring(AclText.USER_PREFIX.length())));
        RESOURCES.forEach((key, type) -> {
            if (type == acl.getResourceType()) {
                entry.put(key, key.equals(CLUSTER) ? true : acl.getResourceName());
            }
        });
        if (acl.getPatternType() == AclPatternType.ACL_PATTERN_TYPE_PREFIXED) {
            entry.put("prefix", true);
        }
        entry.put("operations", operations);
        if (acl.getPermission() == AclPermission.ACL_PERMISSION_DENY) {
            entry.put("deny", true);
        }
        if (!acl.getHost().equals(AclText.ANY_HOST)) {
            entry.put("host", acl.getHost());
        }
        if (AclPlan.misleading(acl).isPresent()) {
            entry.put("literal", true);
        }
        return entry;
    }
}
