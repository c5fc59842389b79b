package io.lograft.sql.engine;

import io.lograft.base.text.Values;
import io.lograft.service.access.AccessFailure;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.runtime.CalciteContextException;
import org.apache.calcite.sql.parser.SqlParseException;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.util.SerializedThrowable;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Reduces Flink's chains of exceptions to a position and a cause. */
public final class FlinkErrors {
    private static final Logger LOG = LogManager.getLogger(FlinkErrors.class);
    private static final int LENGTH_MAX = 1_000;
    private static final Pattern UNEXPECTED = Pattern.compile("(?:Encountered|keyword) [\"'](.*?)[\"'] at line");
    private static final Pattern CLASS_NAMES = Pattern.compile("^(?:(?:[a-z0-9]+\\.)+[A-Z][\\w$]*: )+");

    private FlinkErrors() {}

    /** Runs Flink on the SQL, and throws its failure as a {@link SqlError}. */
    public static <T> T translating(Sql sql, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException | AssertionError failure) {
            throw translate(sql, failure);
        }
    }

    /** Throws an {@link AccessFailure} that Flink has wrapped. */
    public static SqlError translate(Sql sql, Throwable failure) {
        LOG.debug("Flink failed on {}", sql, failure);
        List<Throwable> chain = chain(failure);
        first(chain, AccessFailure.class).ifPresent(refusal -> {
            throw refusal;
        });
        Optional<SqlError> own = first(chain, SqlError.class);
        if (own.isPresent()) {
            return own.get();
        }
        for (Throwable link : chain) {
            if (link instanceof SqlParseException syntax && syntax.getPos() != null) {
                Matcher token = UNEXPECTED.matcher(String.valueOf(syntax.getMessage()));
                return new SqlError.Syntax(
                        sql.origin(syntax.getPos().getLineNum(), syntax.getPos().getColumnNum()),
                        token.find() ? unexpected(token.group(1)) : cause(syntax));
            }
            if (link instanceof CalciteContextException located && located.getPosLine() > 0) {
                return new SqlError(sql.origin(located.getPosLine(), located.getPosColumn()), cause(located));
            }
        }
        return new SqlError(cause(failure));
    }

    private static String unexpected(String token) {
        return token.equals("<EOF>") ? "the statement is incomplete" : "unexpected " + Values.shown(token);
    }

    /** The innermost message, without plans, generated code and stack traces. */
    public static String cause(Throwable failure) {
        String message = failure.getClass().getSimpleName();
        for (Throwable link : chain(failure)) {
            String text = link instanceof SerializedThrowable remote && remote.getMessage() == null
                    ? remote.getOriginalErrorClassName()
                    : link.getMessage();
            if (text != null && !text.isBlank()) {
                message = text;
            }
            // This one names the call, and its cause only the rule.
            if (link instanceof ValidationException && message.startsWith("Invalid function call")) {
                message += ". " + cause(link.getCause() == null ? new Exception("") : link.getCause());
                break;
            }
        }
        message = CLASS_NAMES.matcher(message).replaceFirst("");
        message = message.split("\\R\\s*at |Sets:|\\R\\R", 2)[0].strip().replaceAll("\\s*\\R\\s*", " ");
        if (message.contains("doesn't support consuming update")) {
            return "the result is updated, which a stream cannot be; use CREATE TABLE, or give an outer join WITHIN. To look up a table,"
                    + " write FROM stream JOIN table ON its key, also instead of IN or EXISTS, and for OVER, ORDER BY ROWTIMESTAMP";
        }
        if (message.contains("implementation method 'retract'")) {
            return "COLLECT_SET, TOPK and TOPKDISTINCT cannot follow the updates of a table; use COLLECT_LIST, or a stream";
        }
        if (message.contains("in versioned table, but no row time attribute")
                || message.startsWith("getTable(ObjectPath, long)")) {
            return "FOR SYSTEM_TIME AS OF cannot read a table's earlier rows; for the row as of each record's time, write FROM stream JOIN table ON ... without it";
        }
        if (message.startsWith("Unsupported time travel expression")) {
            return "FOR SYSTEM_TIME AS OF cannot take an expression such as PROCTIME(); without that clause, FROM stream JOIN table ON ... takes the row"
                    + " as of each record's time, or the current row after SET 'sql.join.rows' = 'current'";
        }
        if (message.startsWith("Querying an unbounded table")) {
            return "one of the query's tables has no end; add EMIT CHANGES";
        }
        return message.length() > LENGTH_MAX ? message.substring(0, LENGTH_MAX) + "..." : message;
    }

    private static <T> Optional<T> first(List<Throwable> chain, Class<T> type) {
        return chain.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    private static List<Throwable> chain(Throwable failure) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable link = failure; link != null && !chain.contains(link); link = link.getCause()) {
            chain.add(link);
        }
        return chain;
    }
}
