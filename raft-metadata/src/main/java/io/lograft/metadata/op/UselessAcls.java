package io.lograft.metadata.op;

import io.lograft.base.text.Values;
import io.lograft.metadata.image.AclTable;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds well-formed ACLs that no request can match, here or on Kafka. Pure. */
@NullMarked
final class UselessAcls {
    /** Allowing one of these also allows Describe. */
    private static final List<String> IMPLY_DESCRIBE = List.of("read", "write", "delete", "alter");

    private UselessAcls() {}

    /** Null if a request can match. */
    static @Nullable String why(Acl acl) {
        AclResourceType type = acl.getResourceType();
        String name = acl.getResourceName();
        boolean all = name.equals(AclTable.WILDCARD) && acl.getPatternType() == AclPatternType.ACL_PATTERN_TYPE_LITERAL;
        if (type == AclResourceType.ACL_RESOURCE_TYPE_TOPIC && !all && !name.matches("[a-zA-Z0-9._-]{1,249}")) {
            return "no topic's name can match " + Values.shown(name)
                    + "; use a literal * for all topics, or a prefixed pattern without a star";
        }
        List<String> operations = operations(type);
        String operation = word(acl.getOperation().name(), "ACL_OPERATION_");
        boolean matches = acl.getOperation() == AclOperation.ACL_OPERATION_ALL
                || operations.contains(operation)
                || (acl.getPermission() == AclPermission.ACL_PERMISSION_ALLOW
                        && IMPLY_DESCRIBE.contains(operation)
                        && operations.contains("describe"));
        return matches
                ? null
                : "no request needs " + operation + " on a " + word(type.name(), "ACL_RESOURCE_TYPE_") + "; use "
                        + String.join(", ", operations) + " or all";
    }

    /** Kafka's, including those of features that Lograft lacks, because its tools send them. */
    private static List<String> operations(AclResourceType type) {
        return switch (type) {
            case ACL_RESOURCE_TYPE_TOPIC ->
                List.of("read", "write", "create", "delete", "alter", "describe", "describe-configs", "alter-configs");
            case ACL_RESOURCE_TYPE_GROUP -> List.of("read", "delete", "describe", "describe-configs", "alter-configs");
            case ACL_RESOURCE_TYPE_CLUSTER ->
                List.of(
                        "create",
                        "delete",
                        "alter",
                        "describe",
                        "describe-configs",
                        "alter-configs",
                        "idempotent-write",
                        "cluster-action");
            case ACL_RESOURCE_TYPE_TRANSACTIONAL_ID -> List.of("write", "describe", "two-phase-commit");
            case ACL_RESOURCE_TYPE_DELEGATION_TOKEN -> List.of("describe");
            case ACL_RESOURCE_TYPE_USER -> List.of("create-tokens", "describe-tokens");
            case ACL_RESOURCE_TYPE_UNSPECIFIED, UNRECOGNIZED -> List.of();
        };
    }

    private static String word(String constant, String prefix) {
        return constant.substring(prefix.length()).toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
