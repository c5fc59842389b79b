package io.lograft.gateway;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.proto.v1.Error;

/** Failures as callers get them, in band. */
final class Errors {
    private Errors() {}

    /** The error of a failed future. */
    static Error of(Throwable failed, EventLoop loop) {
        Throwable cause = LoopFutures.unwrap(failed);
        if (cause instanceof LograftException why) {
            return of(why.code(), why.getMessage());
        }
        loop.onContainedDefect(cause);
        return of(ErrorCode.UNKNOWN, cause.toString());
    }

    static Error of(ErrorCode code, String message) {
        return Error.newBuilder()
                .setCodeValue(code.number())
                .setMessage(message)
                .setRetriable(code.retriable())
                .build();
    }
}
