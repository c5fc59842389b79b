package io.lograft.broker.request;

import com.google.protobuf.Message;
import io.lograft.base.ErrorCode;

/** Records what callers did. Called on any loop; must not block. */
public interface Audit {
    void onAnswered(Request request, Message message, Message response, ErrorCode outcome);
}
