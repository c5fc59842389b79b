package io.lograft.broker.admin;

import io.lograft.base.ErrorCode;
import io.lograft.base.Peer;
import io.lograft.base.text.Values;
import io.lograft.broker.access.AclAuthorizer;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.SecurityImage;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.Error;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses the change of users or ACLs after which nobody is known to be able to administer the cluster. The caller is an administrator, so
 * only a change that locks it out can be one. Of the others, a node knows only those with a password: it cannot tell whether anybody holds a
 * certificate or a token for a name. Pure.
 */
@NullMarked
record LastAdministrator(Authorizer authorizer, Peer caller, boolean needsPassword) {
    /** {@code atArrival} is what the request was authorized with; another change may remove the caller afterwards. */
    LastAdministrator(Authorizer authorizer, Peer caller, SecurityImage atArrival) {
        this(authorizer, caller, caller.subject().isEmpty() && atArrival.users().containsKey(caller.principal()));
    }

    /** {@code change} is what the controller would store. */
    static SecurityImage after(SecurityImage before, List<MetadataRecord> change) {
        SecurityImage after = before;
        for (MetadataRecord record : change) {
            after = after.apply(record.getSecurity());
        }
        return after;
    }

    /** Whether the change is safe only while the other administrators stay. */
    boolean removesOne(SecurityImage before, SecurityImage after) {
        return locksOutCaller(after)
                || before.users().keySet().stream()
                        .anyMatch(user -> isAdministrator(before, user) && !isAdministrator(after, user));
    }

    /** A user who administers the cluster in this state; the caller, if it does. */
    Optional<String> remaining(SecurityImage after) {
        return locksOutCaller(after)
                ? after.users().keySet().stream()
                        .filter(user -> isAdministrator(after, user))
                        .findFirst()
                : Optional.of(caller.principal());
    }

    Optional<Error> refusal(SecurityImage after) {
        if (remaining(after).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(Messages.error(
                ErrorCode.INVALID_REQUEST,
                "the change would lock out user " + Values.shown(caller.principal())
                        + ", and no other user with a password may Alter the cluster, so nothing was changed; create"
                        + " another administrator first, or have another one make this change"));
    }

    private boolean locksOutCaller(SecurityImage after) {
        boolean losesPassword = needsPassword && !after.users().containsKey(caller.principal());
        return losesPassword || !administers(after, AclAuthorizer.principals(caller), caller.host());
    }

    private boolean isAdministrator(SecurityImage security, String user) {
        return security.users().containsKey(user)
                && administers(security, List.of(AclTable.USER_PREFIX + user), caller.host());
    }

    private boolean administers(SecurityImage security, List<String> principals, String host) {
        AclResourceType cluster = AclResourceType.ACL_RESOURCE_TYPE_CLUSTER;
        AclTable acls = security.acls();
        return principals.stream().anyMatch(authorizer::isSuperUser)
                || AclTable.allows(
                        acls.decide(principals, host, cluster, AclTable.CLUSTER_NAME, AclOperation.ACL_OPERATION_ALTER))
                || (authorizer.allowsWithoutAcls() && !acls.covers(cluster, AclTable.CLUSTER_NAME));
    }
}
