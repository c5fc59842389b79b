package io.lograft.sql.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.lograft.service.access.AccessFailure;
import io.lograft.service.access.Login;
import io.lograft.sql.access.Access;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.engine.Session;
import io.lograft.sql.schema.Json;
import io.lograft.sql.statement.Executor;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/** {@code POST /v1/statements}: runs a script up to its first error, and streams the results. */
final class StatementsRoute {
    private static final Logger LOG = LogManager.getLogger(StatementsRoute.class);
    private static final int BODY_BYTES_MAX = 1 << 20;

    private final Executor executor;

    private record Body(@Nullable String sql, @Nullable SessionBody session) {}

    private record SessionBody(
            @Nullable Map<String, String> properties,
            @Nullable List<String> setup,
            @Nullable Map<String, String> variables) {}

    private record Failure(
            String message,
            int line,
            int column,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean denied) {}

    StatementsRoute(Executor executor) {
        this.executor = executor;
    }

    /** Takes no login if the cluster is not secure. */
    void handle(Request request, @Nullable Login login, Response response) throws IOException, Refusal {
        if (!String.valueOf(request.getHeaders().get(HttpHeader.CONTENT_TYPE)).startsWith("application/json")) {
            throw new Refusal(HttpStatus.UNSUPPORTED_MEDIA_TYPE_415, "send Content-Type: application/json");
        }
        Body body = body(request);
        Session session = session(body.session);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/x-ndjson");
        try (OutputStream out = Response.asBufferedOutputStream(request, response)) {
            EventStream events = new EventStream(
                    out, request.getConnectionMetaData().getConnection().getEndPoint()::close);
            run(new Script(Objects.requireNonNull(body.sql)), session, login, events, response);
        }
    }

    private static Body body(Request request) throws IOException, Refusal {
        byte[] bytes = Content.Source.asInputStream(request).readNBytes(BODY_BYTES_MAX + 1);
        if (bytes.length > BODY_BYTES_MAX) {
            throw new Refusal(HttpStatus.PAYLOAD_TOO_LARGE_413, "the request is larger than 1 MiB; split the script");
        }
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

    private void run(Script script, Session initial, @Nullable Login login, EventStream events, Response response)
            throws IOException {
        Session session = initial;
        int position = 0;
        SqlError error;
        int status = HttpStatus.BAD_REQUEST_400;
        boolean denied = false;
        try {
            while (script.hasNext()) {
                Statement statement = script.next();
                position = statement.position();
                Session next = executor.execute(statement, session, new Access(login), events);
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
            return;
        } catch (EventStream.Disconnected gone) {
            throw gone;
        } catch (SqlError failed) {
            error = failed;
        } catch (AccessFailure refused) {
            error = new SqlError(String.valueOf(refused.getMessage()));
            denied = refused.isFinal();
            status = denied ? HttpStatus.FORBIDDEN_403 : refused.status();
        } catch (StackOverflowError tooDeep) {
            error = new SqlError("the statement is nested too deeply; simplify it");
        } catch (IOException | RuntimeException | AssertionError unexpected) {
            LOG.warn("a statement failed", unexpected);
            error = new SqlError(FlinkErrors.cause(unexpected));
        }
        if (!response.isCommitted()) {
            response.setStatus(status);
        }
        Script.Position at = script.position(error.position() < 0 ? position : error.position());
        events.event("error", new Failure(String.valueOf(error.getMessage()), at.line(), at.column(), denied));
    }
}
