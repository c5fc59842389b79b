package io.lograft.sql.http.ksqldb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.lograft.base.text.Values;
import io.lograft.service.command.CommandFailure;
import io.lograft.sql.access.Access;
import io.lograft.sql.engine.Session;
import io.lograft.sql.http.exchange.Exchange;
import io.lograft.sql.http.exchange.Failure;
import io.lograft.sql.http.exchange.Refusal;
import io.lograft.sql.schema.Json;
import io.lograft.sql.statement.Executor;
import io.lograft.sql.statement.Services;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import io.lograft.sql.syntax.Variables;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.http.HttpStatus;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /ksql}, which runs a script up to its first error, and {@code GET /status}. A statement has taken effect when it is answered,
 * so a request's {@code commandSequenceNumber} is always met. Thread-safe.
 */
final class ScriptRoute {
    private static final int STATUSES_MAX = 1_000;
    private static final int STATUS_CHARS_MAX = 2_000;

    private final Services services;
    /** The latest commands, oldest first. Guarded by this. */
    private final Map<Command, JsonNode> statuses = new LinkedHashMap<>();

    private record Command(@Nullable String principal, String id) {}

    ScriptRoute(Services services) {
        this.services = services;
    }

    void run(Exchange exchange) throws IOException, Refusal {
        Arguments arguments = Arguments.parse(exchange.body());
        String text = arguments.text("ksql");
        Session session = arguments.session();
        Script script = new Script(text);
        ArrayNode entities = Json.MAPPER.createArrayNode();
        String current = "";
        long chars = 0;
        try {
            Optional<Statement> query = firstQuery(new Script(text));
            if (query.isPresent()) {
                Failure misplaced = new Failure(
                        HttpStatus.BAD_REQUEST_400,
                        "send SELECT and PRINT to /query or /query-stream; nothing was run",
                        query.get().position(),
                        false);
                ObjectNode error = Wire.error(misplaced, script, query.get().text() + ";");
                Wire.send(exchange, misplaced.status(), error.put("error_code", Wire.QUERY_ENDPOINT));
                return;
            }
            while (script.hasNext()) {
                Statement typed = script.next();
                current = typed.text() + ";";
                Statement statement =
                        Variables.substitute(typed, session.variables()).orElse(typed);
                if (QueryRoute.isQuery(statement)) {
                    throw new SqlError(typed.position(), "send SELECT and PRINT to /query or /query-stream");
                }
                if (chars > Output.BYTES_MAX) {
                    throw Output.tooLarge();
                }
                Access access = exchange.access();
                Output output = new Output();
                session = new Executor(services).execute(typed, session, access, output);
                ObjectNode entity = new Entities(services, session, access, output).of(statement);
                if (entity != null) {
                    remember(access, entity);
                    String json = Json.write(entity.put("statementText", current));
                    chars += json.length();
                    entities.addRawValue(new RawValue(json));
                }
            }
        } catch (IOException | CommandFailure | RuntimeException | AssertionError | StackOverflowError failed) {
            Failure failure = Failure.of(failed);
            Wire.send(
                    exchange,
                    failure.status(),
                    Wire.error(failure, script, current).set("entities", entities));
            return;
        }
        Wire.send(exchange, HttpStatus.OK_200, entities);
    }

    private static Optional<Statement> firstQuery(Script script) {
        while (script.hasNext()) {
            Statement statement = script.next();
            if (QueryRoute.isQuery(statement)) {
                return Optional.of(statement);
            }
        }
        return Optional.empty();
    }

    private synchronized void remember(Access access, ObjectNode entity) {
        Command command =
                new Command(access.principal(), entity.path("commandId").asText());
        JsonNode status = entity.path("commandStatus");
        if (!command.id.isEmpty() && command.id.length() + status.toString().length() <= STATUS_CHARS_MAX) {
            statuses.remove(command);
            statuses.put(command, status);
        }
        if (statuses.size() > STATUSES_MAX) {
            statuses.remove(statuses.keySet().iterator().next());
        }
    }

    void status(Exchange exchange, String id) throws IOException, Refusal {
        JsonNode status;
        synchronized (this) {
            status = statuses.get(new Command(exchange.access().principal(), id));
        }
        if (status == null) {
            throw new Refusal(
                    HttpStatus.NOT_FOUND_404,
                    "none of your recent commands has the ID " + Values.shown(id)
                            + "; /ksql has given its final status");
        }
        Wire.send(exchange, HttpStatus.OK_200, status);
    }
}
