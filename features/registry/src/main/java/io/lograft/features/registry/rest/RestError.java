package io.lograft.features.registry.rest;

import io.lograft.base.ErrorCode;
import io.lograft.schema.model.JsonText;

/** An error with one of Confluent's codes, whose first three digits are the HTTP status. */
public final class RestError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int code;

    public RestError(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    public static RestError of(ErrorCode error, String message) {
        return new RestError(
                switch (error) {
                    case UNAUTHENTICATED -> 401;
                    case NOT_ALLOWED -> 40301;
                    case UNKNOWN_SUBJECT -> 40401;
                    case UNKNOWN_SCHEMA_VERSION -> 40402;
                    case UNKNOWN_SCHEMA -> 40403;
                    case INCOMPATIBLE_SCHEMA -> 409;
                    case INVALID_SCHEMA -> 42201;
                    case SCHEMA_CHANGE_REFUSED, UNSUPPORTED_VERSION -> 42205;
                    case SCHEMA_REFERENCED -> 42206;
                    case INVALID_REQUEST -> 42208;
                    case THROTTLED -> 429;
                    case TIMED_OUT, UNKNOWN_OUTCOME -> 50002;
                    default -> error.retriable() ? 50301 : 50001;
                },
                message);
    }

    public int status() {
        return code > 999 ? code / 100 : code;
    }

    public String body() {
        return JsonText.MAPPER
                .createObjectNode()
                .put("error_code", code)
                .put("message", getMessage())
                .toString();
    }
}
