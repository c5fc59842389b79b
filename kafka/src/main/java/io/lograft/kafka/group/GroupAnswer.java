package io.lograft.kafka.group;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A coordinator's answer, with Kafka's error code. */
record GroupAnswer<T>(
        Errors error, @Nullable String message, @Nullable T value) {
    private static final int MESSAGE_CHARACTERS_MAX = 1_000;

    static <T> GroupAnswer<T> of(MemberResult<T> result) {
        return new GroupAnswer<>(error(result.error()), cut(result.message()), result.value());
    }

    static <T> GroupAnswer<T> refused(ErrorCode code, String message) {
        return new GroupAnswer<>(error(code), cut(message), null);
    }

    static Errors error(MemberError error) {
        return Errors.valueOf(error.name());
    }

    /** Never COORDINATOR_LOAD_IN_PROGRESS or REQUEST_TIMED_OUT, on which the Java client throws in Heartbeat and SyncGroup. */
    static Errors error(ErrorCode code) {
        return switch (code) {
            case NONE -> Errors.NONE;
            case NOT_COORDINATOR, NOT_LEADER, NO_LEADER, SHUTTING_DOWN, DISK_FULL, STORAGE_ERROR ->
                Errors.NOT_COORDINATOR;
            case UNKNOWN_GROUP, INVALID_GROUP -> Errors.GROUP_ID_NOT_FOUND;
            case INVALID_TRANSACTION_STATE -> Errors.INVALID_PRODUCER_EPOCH;
            case GROUP_NOT_EMPTY -> Errors.NON_EMPTY_GROUP;
            case NOT_ALLOWED -> Errors.GROUP_AUTHORIZATION_FAILED;
            case INVALID_REQUEST -> Errors.INVALID_REQUEST;
            case UNSUPPORTED_VERSION -> Errors.UNSUPPORTED_VERSION;
            case REQUEST_TOO_LARGE -> Errors.MESSAGE_TOO_LARGE;
            default -> code.retriable() ? Errors.COORDINATOR_NOT_AVAILABLE : Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /** Messages quote IDs, which can be as long as a string on the wire may be. */
    static @Nullable String cut(String message) {
        return message.isEmpty() ? null : message.substring(0, Math.min(message.length(), MESSAGE_CHARACTERS_MAX));
    }
}
