package io.lograft.broker.request;

import io.lograft.base.ErrorCode;
import io.lograft.proto.v1.AclOperation;

/** Decides what a caller may do. Called on any loop; must not block. */
public interface Authorizer {
    Authorizer ALLOW_ALL = (caller, kind, resource) -> true;

    boolean allows(Caller caller, RequestKind kind, Resource resource);

    /** For reporting a caller's permissions. */
    default boolean allows(Caller caller, AclOperation operation, Resource resource) {
        return true;
    }

    default boolean enforcesAcls() {
        return false;
    }

    default boolean isSuperUser(String principal) {
        return false;
    }

    /** Whether everyone may use a resource to which no ACL applies. */
    default boolean allowsWithoutAcls() {
        return false;
    }

    /** How this node verifies and names client certificates. */
    default ClientCertificates certificates() {
        return ClientCertificates.NONE;
    }

    /** What to tell a caller that is not allowed. */
    default Refusal refusal(Caller caller, RequestKind kind, Resource resource) {
        return new Refusal(
                ErrorCode.NOT_ALLOWED,
                "principal '" + caller.peer().principal() + "' may not run " + kind + " on " + resource
                        + "; use a principal with the required permission");
    }
}
