package io.lograft.features.tiering.partition;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;

/** Why the object store cannot serve a request. Callers retry on both, but only one can pass by itself. */
final class StoreFailures {
    private StoreFailures() {}

    /** The store lacks something, which no retry changes. */
    static LograftException lost(String message) {
        return new LograftException(ErrorCode.NOT_READY, message, new UnusableObject(message));
    }

    static LograftException notReady(String message) {
        return new LograftException(ErrorCode.NOT_READY, message);
    }
}
