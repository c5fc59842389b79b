package io.lograft.broker.request;

/** Limits a caller's rate. Called on any loop; must not block. */
public interface Quotas {
    Quotas UNLIMITED = (caller, kind, bytes) -> true;

    /** Counts a request with this many bytes of records. Returns false if the caller is over its quota. */
    boolean admit(Caller caller, RequestKind kind, long bytes);

    /** Counts fetched bytes, which are known only after the request was admitted. */
    default void onFetched(Caller caller, long bytes) {}
}
