package io.lograft.broker.request;

import com.google.protobuf.Message;

/** Limits a caller's rate. Called on any loop; must not block. */
public interface Quotas {
    Quotas UNLIMITED = (caller, kind, bytes) -> true;

    /** Counts a request with this many bytes of records, and pauses a caller that is over its quota. Returns false if it is far over. */
    boolean admit(Caller caller, RequestKind kind, long bytes);

    /** Counts the partitions that an admitted call creates or deletes. */
    default void onCall(Caller caller, Message request) {}

    /** Counts fetched bytes, which are known only after the request was admitted. */
    default void onFetched(Caller caller, long bytes) {}

    /** How many bytes one response to this caller should hold at most, so that its pauses stay short. */
    default int fetchBytesMax(Caller caller) {
        return Integer.MAX_VALUE;
    }
}
