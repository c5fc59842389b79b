package io.lograft.sql.http.exchange;

import io.lograft.service.access.AccessFailure;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.syntax.SqlError;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.eclipse.jetty.http.HttpStatus;

/**
 * A statement's failure, as it is reported to the client.
 *
 * @param position in the script, or {@link SqlError#NOWHERE}
 * @param denied whether a right or the login is missing
 */
public record Failure(int status, String message, int position, boolean denied) {
    private static final Logger LOG = LogManager.getLogger(Failure.class);

    /** Throws the cause if the client has disconnected. */
    public static Failure of(Throwable cause) throws Exchange.Disconnected {
        if (cause instanceof Exchange.Disconnected gone) {
            throw gone;
        }
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof SqlError error) {
            return new Failure(HttpStatus.BAD_REQUEST_400, message, error.position(), false);
        }
        if (cause instanceof AccessFailure refused) {
            int status = refused.isFinal() ? HttpStatus.FORBIDDEN_403 : refused.status();
            return new Failure(status, message, SqlError.NOWHERE, refused.isFinal());
        }
        if (cause instanceof StackOverflowError) {
            return of(new SqlError("the statement is nested too deeply; simplify it"));
        }
        LOG.warn("a statement failed", cause);
        return of(new SqlError(FlinkErrors.cause(cause)));
    }
}
