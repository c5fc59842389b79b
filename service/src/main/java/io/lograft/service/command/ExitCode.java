package io.lograft.service.command;

import io.lograft.base.ErrorCode;
import org.jspecify.annotations.NullMarked;

/** What a command tells the shell. The numbers are a contract. */
@NullMarked
public final class ExitCode {
    public static final int DONE = 0;
    public static final int FAILED = 1;
    public static final int USAGE = 2;
    public static final int CANNOT_CONNECT = 3;
    public static final int NOT_ALLOWED = 4;
    public static final int NOT_FOUND = 5;

    private ExitCode() {}

    public static int of(ErrorCode code) {
        return switch (code) {
            case UNREACHABLE -> CANNOT_CONNECT;
            case NOT_ALLOWED, UNAUTHENTICATED -> NOT_ALLOWED;
            case UNKNOWN_TOPIC,
                    UNKNOWN_PARTITION,
                    UNKNOWN_BROKER,
                    UNKNOWN_GROUP,
                    UNKNOWN_TRANSACTIONAL_ID,
                    UNKNOWN_USER,
                    UNKNOWN_SUBJECT,
                    UNKNOWN_SCHEMA_VERSION,
                    UNKNOWN_SCHEMA -> NOT_FOUND;
            default -> FAILED;
        };
    }
}
