package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.AclFilters;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateAclsResponse;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adds ACLs, all or none. */
@NullMarked
public final class CreateAcls {
    static final int CHANGE_ACLS_MAX = 10_000;
    static final int CHANGE_BYTES_MAX = 4 << 20;

    private static final int ACLS_MAX = 100_000;
    private static final int NAME_LENGTH_MAX = 512;

    private CreateAcls() {}

    /** INVALID_REQUEST, REQUEST_TOO_LARGE. */
    public static Decision<MetadataRecord, CreateAclsResponse> decide(
            ClusterImage image, CreateAclsRequest request, long nowMs) {
        if (request.getAclsCount() > CHANGE_ACLS_MAX || request.getSerializedSize() > CHANGE_BYTES_MAX) {
            return refuse(tooLarge(request.getAclsCount(), request.getSerializedSize()));
        }
        AclTable before = image.security().acls();
        Set<Acl> added = new LinkedHashSet<>();
        for (Acl given : request.getAclsList()) {
            Acl acl = complete(given);
            String problem = problem(acl);
            if (problem != null) {
                return refuse(SecurityRecords.invalid(problem));
            }
            if (!before.contains(acl)) {
                added.add(acl);
            }
        }
        if (before.size() + added.size() > ACLS_MAX) {
            return refuse(SecurityRecords.tooMany("ACLs", before.size() + added.size(), ACLS_MAX));
        }
        CreateAclsResponse response =
                CreateAclsResponse.newBuilder().setCreated(added.size()).build();
        return added.isEmpty() || request.getValidateOnly()
                ? Decision.noChange(response)
                : SecurityRecords.write(SecurityRecord.newBuilder().addAllAddedAcls(added), response);
    }

    static Outcome tooLarge(int count, int bytes) {
        return Outcome.of(
                ErrorCode.REQUEST_TOO_LARGE,
                "the change has " + count + " ACLs in " + bytes + " bytes; split it into parts of at most "
                        + CHANGE_ACLS_MAX + " ACLs and " + CHANGE_BYTES_MAX + " bytes");
    }

    /** Built field by field, so that fields of a later release are not stored as if they had an effect. */
    static Acl complete(Acl acl) {
        boolean cluster = acl.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_CLUSTER;
        return AclFilters.normalized(Acl.newBuilder()
                .setPrincipal(acl.getPrincipal())
                .setHost(acl.getHost().isEmpty() ? AclTable.WILDCARD : acl.getHost())
                .setResourceTypeValue(acl.getResourceTypeValue())
                .setResourceName(
                        cluster && acl.getResourceName().isEmpty() ? AclTable.CLUSTER_NAME : acl.getResourceName())
                .setPatternTypeValue(
                        acl.getPatternTypeValue() == 0
                                ? AclPatternType.ACL_PATTERN_TYPE_LITERAL_VALUE
                                : acl.getPatternTypeValue())
                .setOperationValue(acl.getOperationValue())
                .setPermissionValue(
                        acl.getPermissionValue() == 0
                                ? AclPermission.ACL_PERMISSION_ALLOW_VALUE
                                : acl.getPermissionValue())
                .build());
    }

    static @Nullable String problem(Acl acl) {
        String principal = acl.getPrincipal();
        if (!principal.startsWith(AclTable.USER_PREFIX)
                || !SecurityRecords.isText(
                        principal.substring(AclTable.USER_PREFIX.length()), AclTable.USER_LENGTH_MAX)) {
            return "the principal is " + Values.shown(principal) + "; write User:NAME with 1 to "
                    + AclTable.USER_LENGTH_MAX + " characters, or User:* for everyone";
        }
        if (!acl.getHost().equals(AclTable.WILDCARD)
                && AclFilters.address(acl.getHost())
                        .filter(address -> !address.matches("[0.:]+"))
                        .isEmpty()) {
            return "the host is " + Values.shown(acl.getHost()) + "; write one IP address, or * for all";
        }
        if (acl.getResourceTypeValue() == 0 || acl.getResourceType() == AclResourceType.UNRECOGNIZED) {
            return "the resource type is " + acl.getResourceTypeValue()
                    + "; name a topic, a group, a transactional id or the cluster";
        }
        if (!SecurityRecords.isText(acl.getResourceName(), NAME_LENGTH_MAX)) {
            return "the resource name is " + Values.shown(acl.getResourceName()) + "; use 1 to " + NAME_LENGTH_MAX
                    + " characters without control characters, or * for all";
        }
        if (acl.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_CLUSTER
                && !acl.getResourceName().equals(AclTable.CLUSTER_NAME)) {
            return "the cluster's resource name is " + Values.shown(acl.getResourceName()) + "; use "
                    + AclTable.CLUSTER_NAME;
        }
        if (acl.getPatternType() == AclPatternType.ACL_PATTERN_TYPE_MATCH
                || acl.getPatternType() == AclPatternType.UNRECOGNIZED) {
            return "the pattern type is " + acl.getPatternType() + "; use literal or prefixed";
        }
        if (acl.getOperationValue() == 0 || acl.getOperation() == AclOperation.UNRECOGNIZED) {
            return "the operation is " + acl.getOperationValue() + "; name one, such as read or write";
        }
        return acl.getPermission() == AclPermission.UNRECOGNIZED
                ? "the permission is " + acl.getPermissionValue() + "; use allow or deny"
                : UselessAcls.why(acl);
    }

    private static Decision<MetadataRecord, CreateAclsResponse> refuse(Outcome why) {
        return Decision.noChange(
                CreateAclsResponse.newBuilder().setError(Failures.error(why)).build());
    }
}
