package io.lograft.sql.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.lograft.sql.engine.Session;
import io.lograft.sql.http.exchange.Exchange;
import io.lograft.sql.http.exchange.Failure;
import io.lograft.sql.http.exchange.Refusal;
import io.lograft.sql.schema.Json;
import io.lograft.sql.statement.Executor;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.jspecify.annotations.Nullable;

/** {@code POST /v1/statements}: runs a script up to its first error, and streams the results. */
final class StatementsRoute {
    private static final Logger LOG = LogManager.getLogger(StatementsRoute.class);
    private static final String TYPE = "application/x-ndjson";

    private final Executor executor;
    private final Map<String, String> defaults;

    private record Body(@Nullable String sql, @Nullable SessionBody session) {}

    private record SessionBody(
            @Nullable Map<String, String> properties,
            @Nullable List<String> setup,
            @Nullable Map<String, String> variables) {}

    private record ErrorEvent(
            String message,
            int line,
            int column,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean denied) {}

    StatementsRoute(Executor executor, Map<String, String> defaults) {
        this.defaults = defaults;
        this.executor = executor;
    }

    void handle(Exchange exchange) throws IOException, Refusal {
        if (!exchange.mediaTypes(HttpHeader.CONTENT_TYPE).startsWith("application/json")) {
            throw new Refusal(HttpStatus.UNSUPPORTED_MEDIA_TYPE_415, "send Content-Type: application/json");
        }
        Body body = body(exchange.body());
        Session session = session(body.session);
        exchange.respond(HttpStatus.OK_200, TYPE);
        run(new Script(Objects.requireNonNull(body.sql)), session, exchange);
    }

    private static Body body(byte[] bytes) throws IOException, Refusal {
        try {
            Body body = Json.MAPPER.readValue(bytes, Body.class);
            if (body != null && body.sql != null) {
                return body;
            }
        } catch (JsonProcessingException malformed) {
            LOG.debug("malformed request", malformed);
        }
        throw new Refusal(HttpStatus.BAD_REQUEST_400, "the body must be JSON of the form {\"sql\": \"SELECT ...\"}");
    }

    /** Checks the client's session as if its statements were run again. */
    private static Session session(@Nullable SessionBody given) throws Refusal {
        Session session = Session.NEW;
        try {
            if (given != null && given.properties != null) {
                for (Map.Entry<String, String> property : given.properties.entrySet()) {
                    session = session.with(Session.name(property.getKey()), String.valueOf(property.getValue()));
                }
            }
            if (given != null && given.setup != null) {
                for (String statement : given.setup) {
                    session = session.withSetup(String.valueOf(statement));
                }
            }
            if (given != null && given.variables != null) {
                for (Map.Entry<String, String> variable : given.variables.entrySet()) {
                    session = session.withVariable(variable.getKey(), variable.getValue());
                }
            }
            return session;
        } catch (SqlError invalid) {
            throw new Refusal(HttpStatus.BAD_REQUEST_400, String.valueOf(invalid.getMessage()));
        }
    }

    private void run(Script script, Session initial, Exchange exchange) throws IOException {
        EventStream events = new EventStream(exchange);
        Session session = initial;
        int position = 0;
        try {
            while (script.hasNext()) {
                Statement statement = script.next();
                position = statement.position();
                events.setUtc(session.localZone(defaults).isEmpty());
                Session next = executor.execute(statement, session, exchange.access(), events);
                if (!next.equals(session)) {
                    session = next;
                    events.event("session", session);
                }
                if (script.hasNext()) {
                    events.event("next", true);
                    events.flush();
                }
            }
            events.event("done", true);
        } catch (IOException | RuntimeException | AssertionError | StackOverflowError failed) {
            Failure failure = Failure.of(failed);
            exchange.respond(failure.status(), TYPE);
            Script.Position at = script.position(failure.position() < 0 ? position : failure.position());
            events.event("error", new ErrorEvent(failure.message(), at.line(), at.column(), failure.denied()));
        }
    }
}
