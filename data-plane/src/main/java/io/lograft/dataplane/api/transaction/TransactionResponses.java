package io.lograft.dataplane.api.transaction;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.lograft.base.ErrorCode;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.v1.Error;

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

    /** The fields of a public response. */
    public static TransactionResponse of(Message response) {
        return convert(response, TransactionResponse.parser());
    }

    /** Converts between the result of a step and a public response, which have the same field numbers. */
    public static <P> P convert(Message response, Parser<P> target) {
        try {
            return target.parseFrom(response.toByteString());
        } catch (InvalidProtocolBufferException incompatible) {
            throw new IllegalArgumentException("not a transaction response", incompatible);
        }
    }
}
