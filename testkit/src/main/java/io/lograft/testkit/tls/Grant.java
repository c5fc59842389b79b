package io.lograft.testkit.tls;

import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** An ACL that allows a user one operation from any host, in the form of either system. */
public record Grant(String user, AclOperation operation, AclResourceType type, AclPatternType pattern, String name) {
    public static Grant read(String user, String topic) {
        return topic(user, AclOperation.ACL_OPERATION_READ, topic);
    }

    public static Grant write(String user, String topic) {
        return topic(user, AclOperation.ACL_OPERATION_WRITE, topic);
    }

    private static Grant topic(String user, AclOperation operation, String topic) {
        return new Grant(
                user,
                operation,
                AclResourceType.ACL_RESOURCE_TYPE_TOPIC,
                AclPatternType.ACL_PATTERN_TYPE_LITERAL,
                topic);
    }

    /** The same for every name that starts with this one. */
    public Grant prefixed() {
        return new Grant(user, operation, type, AclPatternType.ACL_PATTERN_TYPE_PREFIXED, name);
    }

    /** The same for another type of resource than topics. */
    public Grant on(AclResourceType other) {
        return new Grant(user, operation, other, pattern, name);
    }

    public Acl forLograft() {
        return Acl.newBuilder()
                .setPrincipal("User:" + user)
                .setHost("*")
                .setResourceType(type)
                .setResourceName(name)
                .setPatternType(pattern)
                .setOperation(operation)
                .setPermission(AclPermission.ACL_PERMISSION_ALLOW)
                .build();
    }

    /** Lograft's enums have Kafka's numbers. */
    public AclBinding forKafka() {
        return new AclBinding(
                new ResourcePattern(ResourceType.fromCode((byte) type.getNumber()), name, PatternType.fromCode((byte)
                        pattern.getNumber())),
                new AccessControlEntry(
                        "User:" + user,
                        "*",
                        org.apache.kafka.common.acl.AclOperation.fromCode((byte) operation.getNumber()),
                        AclPermissionType.ALLOW));
    }
}
