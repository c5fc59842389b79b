package io.lograft.dataplane.api;

import io.lograft.base.ErrorCode;
import io.lograft.proto.v1.ReadKeyResponse;
import org.jspecify.annotations.NullMarked;

/** Takes the outcome of one read by key, on the partition's loop. */
@NullMarked
public interface KeyReply {
    /** Asks for the memory that the records found so far take in all. */
    boolean reserve(long bytes);

    void onRecords(ReadKeyResponse result);

    void onError(ErrorCode code, String message);
}
