package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.SecurityImage;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.RemainingAdministrator;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** Keeps two changes at once from each removing the administrator that the other one relies on. Pure. */
@NullMarked
public final class Administrators {
    private static final Set<AclOperation> OPERATIONS =
            Set.of(AclOperation.ACL_OPERATION_ALTER, AclOperation.ACL_OPERATION_ALL);

    private Administrators() {}

    /** What the metadata says about whether this user administers the cluster. */
    public static RemainingAdministrator describe(SecurityImage security, String user) {
        CRC32C sum = new CRC32C();
        sum.update(security.users().containsKey(user) ? 1 : 0);
        List<String> principals = List.of(AclTable.USER_PREFIX + user, AclTable.USER_PREFIX + AclTable.WILDCARD);
        security.acls().stream()
                .filter(acl -> acl.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_CLUSTER)
                .filter(acl -> principals.contains(acl.getPrincipal()) && OPERATIONS.contains(acl.getOperation()))
                .forEach(acl -> sum.update(acl.toByteArray()));
        return RemainingAdministrator.newBuilder()
                .setUser(user)
                .setChecksum((int) sum.getValue())
                .build();
    }

    public static Outcome check(SecurityImage security, ControlRequest request) {
        RemainingAdministrator seen = request.getRemainingAdministrator();
        return !request.hasRemainingAdministrator() || seen.equals(describe(security, seen.getUser()))
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.NOT_READY,
                        "this change removes an administrator, and the one that would remain was changed at the"
                                + " same time, so nothing was changed; try again");
    }
}
