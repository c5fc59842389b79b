package io.lograft.kafka.security;

import io.lograft.kafka.request.AdminError;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An ACL or a filter as Kafka sends it. Lograft has the same numbers, but says "any" with 0 and the empty string, not with 1 and null. */
record KafkaAcl(
        byte resourceType,
        @Nullable String name,
        byte patternType,
        @Nullable String principal,
        @Nullable String host,
        byte operation,
        byte permission) {
    private static final byte ANY = 1;

    AdminError checkFilter() {
        Acl acl = translated();
        boolean unknown =
                IntStream.of(resourceType, patternType, operation, permission).anyMatch(code -> code < ANY)
                        || acl.getResourceType() == AclResourceType.UNRECOGNIZED
                        || acl.getPatternType() == AclPatternType.UNRECOGNIZED
                        || acl.getOperation() == AclOperation.UNRECOGNIZED
                        || acl.getPermission() == AclPermission.UNRECOGNIZED;
        return unknown
                ? AdminError.invalid("a code is unknown in " + this + "; upgrade the cluster or correct the client")
                : AdminError.NONE;
    }

    AdminError checkCreation() {
        boolean incomplete = hasEmptyText()
                || IntStream.of(resourceType, patternType, operation, permission)
                        .anyMatch(code -> code == ANY);
        return incomplete
                ? AdminError.invalid("a field is empty or ANY in " + this + "; give every field of an ACL")
                : checkFilter();
    }

    /** No ACL has an empty field, so such a filter matches nothing. */
    boolean hasEmptyText() {
        return Stream.of(name, principal, host).anyMatch(""::equals);
    }

    Acl translated() {
        return Acl.newBuilder()
                .setResourceTypeValue(number(resourceType))
                .setResourceName(Objects.requireNonNullElse(name, ""))
                .setPatternTypeValue(number(patternType))
                .setPrincipal(Objects.requireNonNullElse(principal, ""))
                .setHost(Objects.requireNonNullElse(host, ""))
                .setOperationValue(number(operation))
                .setPermissionValue(number(permission))
                .build();
    }

    private static int number(byte code) {
        return code == ANY ? 0 : code;
    }
}
