package io.lograft.broker.access;

import io.lograft.base.ErrorCode;
import io.lograft.base.Peer;
import io.lograft.base.text.Values;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import java.util.Set;
import java.util.function.Supplier;

/** Decides by the ACLs of the node's newest metadata. What no ACL allows is denied. Thread-safe. */
public final class AclAuthorizer implements Authorizer {
    private final Supplier<ClusterImage> images;
    private final Set<String> superUsers;
    private final DecisionCache decisions = new DecisionCache();

    /** {@code superUsers} are principals, such as {@code User:admin}. */
    public AclAuthorizer(Supplier<ClusterImage> images, Set<String> superUsers) {
        this.images = images;
        this.superUsers = Set.copyOf(superUsers);
    }

    /** How ACLs name a caller. */
    public static String principal(Peer peer) {
        return peer.principal().equals(Peer.ANONYMOUS) ? AclTable.ANONYMOUS : AclTable.USER_PREFIX + peer.principal();
    }

    @Override
    public boolean enforcesAcls() {
        return true;
    }

    @Override
    public boolean isSuperUser(String principal) {
        return superUsers.contains(principal);
    }

    @Override
    public boolean allows(Caller caller, RequestKind kind, Resource resource) {
        if (allows(caller, Rights.needed(kind, resource), resource)) {
            return true;
        }
        return switch (kind) {
            case CREATE_TOPIC -> allows(caller, AclOperation.ACL_OPERATION_CREATE, new Resource.Cluster());
            // A coordinator reads end offsets for its lag metrics.
            case LIST_OFFSETS ->
                caller.listener().equals(Listener.NODE)
                        && caller.peer().principal().equals(Peer.NODE);
            case INIT_PRODUCER ->
                images.get()
                        .security()
                        .acls()
                        .allowsAny(
                                principal(caller.peer()),
                                caller.peer().host(),
                                AclResourceType.ACL_RESOURCE_TYPE_TOPIC,
                                AclOperation.ACL_OPERATION_WRITE);
            default -> false;
        };
    }

    @Override
    public boolean allows(Caller caller, AclOperation operation, Resource resource) {
        String principal = principal(caller.peer());
        if (superUsers.contains(principal)) {
            return true;
        }
        ClusterImage image = images.get();
        NamedResource named = NamedResource.of(resource, image);
        return named != null
                && decisions.allows(
                        image.security().acls(), principal, caller.peer().host(), named, operation);
    }

    /** Clients give up after NOT_ALLOWED, so what this node cannot decide yet is refused with a retriable code. */
    @Override
    public Refusal refusal(Caller caller, RequestKind kind, Resource resource) {
        ClusterImage image = images.get();
        NamedResource named = NamedResource.of(resource, image);
        if (image.version() == 0 || allows(caller, kind, resource)) {
            return new Refusal(ErrorCode.NOT_READY, "the node is still loading its metadata; retry");
        }
        if (named == null) {
            return new Refusal(
                    ErrorCode.NOT_LEADER, "this node knows no topic with the requested id; refresh the metadata");
        }
        String user = "user " + Values.shown(caller.peer().principal());
        String operation = Rights.name(Rights.needed(kind, resource));
        if (kind == RequestKind.INIT_PRODUCER) {
            return new Refusal(
                    ErrorCode.NOT_ALLOWED,
                    user + " is not authorized to write to any topic; grant that with `lograft acl grant`");
        }
        String what;
        if (resource instanceof Resource.Cluster) {
            what = "the cluster";
        } else if (resource instanceof Resource.TopicById byId
                && !allows(caller, AclOperation.ACL_OPERATION_DESCRIBE, resource)) {
            what = "the topic with id " + byId.id();
        } else {
            what = Rights.name(named.type()) + " " + Values.shown(named.name());
        }
        return new Refusal(
                ErrorCode.NOT_ALLOWED,
                user + " is not authorized to " + operation + " " + what
                        + "; grant that with `lograft acl grant`, or see which rule decides with `lograft acl check`");
    }
}
