package io.lograft.dataplane.api;

import io.lograft.base.ErrorCode;

/** Takes the answer to a deletion of records. Called exactly once, on the partition's loop. */
public interface DeleteReply {
    /** The log starts here or later, durably, on every replica that can be elected. */
    void onDeleted(long logStartOffset);

    /** After a retriable error the records may be deleted, or may return; the request can be repeated. */
    void onError(ErrorCode error, String message, LeaderHint leader);
}
