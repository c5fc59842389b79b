package io.lograft.metadata.op;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.SecurityImage;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.v1.AclResourceType;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** Keeps two changes at once from each removing the administrator that the other one relies on. Pure. */
@NullMarked
public final class Administrators {
    private Administrators() {}

    /** Covers everything in the metadata that decides who administers the cluster. */
    public static int checksum(SecurityImage security) {
        CRC32C sum = new CRC32C();
        security.users().keySet().forEach(user -> sum.update((user + '\n').getBytes(UTF_8)));
        security.acls().stream()
                .filter(acl -> acl.getResourceType() == AclResourceType.ACL_RESOURCE_TYPE_CLUSTER)
                .forEach(acl -> sum.update(acl.toByteArray()));
        return (int) sum.getValue();
    }

    public static Outcome check(ClusterImage image, ControlRequest request) {
        return !request.hasAdministratorsChecksum() || request.getAdministratorsChecksum() == checksum(image.security())
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.NOT_READY,
                        "this change removes an administrator, and the users or the cluster's ACLs were changed at the"
                                + " same time, so nothing was changed; try again");
    }
}
