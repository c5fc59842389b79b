package io.lograft.dataplane.api.transaction;

import io.lograft.base.ErrorCode;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.TransactionResponse;

/** Builds and reads the result of a step. */
public final class TransactionResponses {
    public static final TransactionResponse DONE = TransactionResponse.getDefaultInstance();

    private TransactionResponses() {}

    public static TransactionResponse refused(ErrorCode code, String message) {
        return refused(Error.newBuilder()
                .setCodeValue(code.number())
                .setMessage(message)
                .setRetriable(code.retriable())
                .build());
    }

    public static TransactionResponse refused(Error error) {
        return TransactionResponse.newBuilder().setError(error).build();
    }

    public static ErrorCode code(TransactionResponse response) {
        return ErrorCode.of(response.getError().getCodeValue());
    }
}
