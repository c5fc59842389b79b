package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.cli.acl.AclText;
import io.lograft.client.SecurityAdmin;
import io.lograft.proto.v1.AccessReason;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CheckAccessRequest;
import io.lograft.proto.v1.CheckAccessResponse;
import java.util.Collection;
import java.util.List;

/**
 * Who runs the command.
 *
 * @param principals as {@code User:NAME}: its name, and its certificate's subject if that counts too
 * @param reason why it may, or may not, alter the cluster
 */
record Caller(List<String> principals, boolean mayAlter, AccessReason reason) {
    static Caller of(SecurityAdmin security) {
        CheckAccessResponse access = security.checkAccess(CheckAccessRequest.newBuilder()
                        .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_CLUSTER)
                        .setOperation(AclOperation.ACL_OPERATION_ALTER)
                        .build())
                .join();
        return new Caller(
                access.getSubject().isEmpty()
                        ? List.of(access.getPrincipal())
                        : List.of(access.getPrincipal(), AclText.USER_PREFIX + access.getSubject()),
                access.getAllowed(),
                access.getReason());
    }

    String principal() {
        return principals.get(0);
    }

    /** Whether ACLs decide what it can see and do. */
    boolean isRestricted() {
        return reason != AccessReason.ACCESS_REASON_SUPER_USER && reason != AccessReason.ACCESS_REASON_ACLS_DISABLED;
    }

    boolean dependsOn(Acl acl) {
        return isRestricted()
                && (principals.contains(acl.getPrincipal())
                        || acl.getPrincipal().equals(AclText.USER_PREFIX + "*"));
    }

    /** Without that right the cluster describes a topic with only some of its settings, and does not say so. */
    void requireSettingsOf(Collection<String> topics, SecurityAdmin security) {
        if (!isRestricted()) {
            return;
        }
        for (String topic : topics) {
            for (AclOperation operation :
                    List.of(AclOperation.ACL_OPERATION_DESCRIBE, AclOperation.ACL_OPERATION_DESCRIBE_CONFIGS)) {
                CheckAccessRequest request = CheckAccessRequest.newBuilder()
                        .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                        .setResourceName(topic)
                        .setOperation(operation)
                        .build();
                if (!security.checkAccess(request).join().getAllowed()) {
                    throw new LograftException(
                            ErrorCode.NOT_ALLOWED,
                            principal() + " cannot see all settings of topic " + Values.shown(topic)
                                    + "; grant it describe and describe-configs on the topic");
                }
            }
        }
    }
}
