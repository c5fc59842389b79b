package io.lograft.broker.request;

/** Decides what a caller may do. Called on any loop; must not block. */
public interface Authorizer {
    Authorizer ALLOW_ALL = (caller, kind, resource) -> true;

    boolean allows(Caller caller, RequestKind kind, Resource resource);
}
