package io.lograft.broker.request;

import com.google.protobuf.Message;
import io.lograft.base.ErrorCode;

/** Records what callers did. Called on any loop; must not block. */
public interface Audit {
    /** A request of any kind, or one of its partitions, was not authorized. */
    void onDenied(Caller caller, RequestKind kind, Resource resource);

    /** A call was answered. Produce, fetch and the requests of members are not reported one by one. */
    void onAnswered(Request request, Message message, Message response, ErrorCode outcome);
}
