package io.lograft.sql.http.ksqldb;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.sql.engine.Results;
import io.lograft.sql.engine.Session;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.http.exchange.Exchange;
import io.lograft.sql.http.exchange.Failure;
import io.lograft.sql.http.exchange.Refusal;
import io.lograft.sql.schema.Json;
import io.lograft.sql.statement.Executor;
import io.lograft.sql.statement.Services;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.apache.flink.table.types.logical.RowType;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.jspecify.annotations.Nullable;

/** One request to {@code /query} or {@code /query-stream}: a SELECT or PRINT, whose rows are streamed. */
final class QueryRoute implements Results {
    private static final Logger LOG = LogManager.getLogger(QueryRoute.class);
    private static final String V1 = "application/vnd.ksql.v1+json";
    private static final DateTimeFormatter PRINTED = DateTimeFormatter.ofPattern(
                    "yyyy/MM/dd HH:mm:ss.SSS 'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Services services;
    private final Exchange exchange;
    private final boolean streamRoute;
    private Format format = Format.OBJECTS;
    private boolean started;
    private boolean push;
    private TransientQueries.@Nullable Query query;

    private enum Format {
        /** An array of objects, one per line: the header, each row, and a final message or error. */
        OBJECTS,
        /** The header, then an array per row, each on a line. */
        LINES,
        /** The same values as one array. */
        ARRAY,
        /** A line of text per record. */
        PRINT
    }

    QueryRoute(Services services, Exchange exchange, boolean streamRoute) {
        this.services = services;
        this.exchange = exchange;
        this.streamRoute = streamRoute;
    }

    static boolean isQuery(Statement statement) {
        return statement.word(0).equals("PRINT")
                || (statement.isQuery() && !statement.word(0).equals("INSERT"));
    }

    void run() throws IOException, Refusal {
        Arguments arguments = Arguments.parse(exchange.body());
        String text = arguments.text(streamRoute ? "sql" : "ksql");
        Session session = arguments.session();
        Script script = new Script(text);
        try {
            Statement statement = script.hasNext() ? script.next() : null;
            if (statement == null || script.hasNext() || !isQuery(statement)) {
                throw new SqlError("send one SELECT or PRINT here, and other statements to /ksql");
            }
            format = format(statement.word(0).equals("PRINT"));
            exchange.allowSilence();
            new Executor(services).execute(statement, session, exchange.access(), this);
        } catch (IOException | RuntimeException | AssertionError | StackOverflowError failed) {
            Failure failure = Failure.of(failed);
            if (query == null || !query.isClosedByClient()) {
                fail(failure.status(), Wire.error(failure, script, text));
                return;
            }
            push = false;
        }
        end(
                format == Format.OBJECTS
                        ? Wire.object().put("finalMessage", push ? "Limit Reached" : "Query Completed")
                        : null);
    }

    private Format format(boolean print) throws Refusal {
        String accept = exchange.mediaTypes(HttpHeader.ACCEPT);
        boolean json = accept.contains(Wire.JSON) || accept.contains("+json");
        boolean lines = streamRoute && (accept.contains(Wire.DELIMITED) || !json);
        boolean known =
                json || accept.isEmpty() || accept.contains("/*") || (streamRoute && accept.contains(Wire.DELIMITED));
        if (!known || (print && streamRoute && !lines)) {
            throw new Refusal(
                    HttpStatus.NOT_ACCEPTABLE_406,
                    "this result is not available as " + accept + "; accept " + (streamRoute ? Wire.DELIMITED : V1));
        }
        if (print) {
            return Format.PRINT;
        }
        return lines ? Format.LINES : streamRoute && accept.contains(Wire.JSON) ? Format.ARRAY : Format.OBJECTS;
    }

    @Override
    public void columns(@Nullable String id, boolean follows, RowType type) throws IOException {
        started = true;
        push = follows;
        query = id == null ? null : services.transients().find(id).orElse(null);
        exchange.respond(
                HttpStatus.OK_200, format == Format.LINES || format == Format.PRINT ? Wire.DELIMITED : Wire.JSON);
        ObjectNode header = Wire.object();
        if (format == Format.OBJECTS) {
            header.putObject("header").put("queryId", id == null ? "PULL" : id).put("schema", Wire.columns(type));
            write("[", Wire.bytes(header), ",\n");
        } else if (format != Format.PRINT) {
            // Clients recognize a push query by its ID.
            header.put("queryId", follows ? id : null);
            type.getFieldNames().forEach(header.putArray("columnNames")::add);
            type.getChildren().stream().map(Wire::type).forEach(header.putArray("columnTypes")::add);
            write(format == Format.ARRAY ? "[" : "", Wire.bytes(header), format == Format.ARRAY ? "" : "\n");
        }
    }

    @Override
    public void row(byte[] json, boolean deleted) throws IOException {
        if (format == Format.PRINT) {
            JsonNode record = Json.MAPPER.readTree(json);
            String line = "rowtime: "
                    + PRINTED.format(Instant.parse(record.path("rowtime").asText()))
                    + ", key: " + record.path("key").asText("<null>")
                    + ", value: " + record.path("value").asText("<null>")
                    + ", partition: " + record.path("partition").asText();
            write("", line.getBytes(UTF_8), "\n");
        } else if (format == Format.OBJECTS) {
            write("{\"row\":{\"columns\":", values(json), deleted ? ",\"tombstone\":true}},\n" : "}},\n");
        } else if (!deleted) {
            // These formats cannot express a deletion.
            write(format == Format.ARRAY ? "," : "", values(json), format == Format.ARRAY ? "" : "\n");
        }
    }

    /** The object's values as an array. Numbers keep their digits. */
    private static byte[] values(byte[] object) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(object.length);
        try (JsonParser in = Json.MAPPER.createParser(object);
                JsonGenerator out = Json.MAPPER.createGenerator(bytes)) {
            in.nextToken();
            out.writeStartArray();
            for (JsonToken token = in.nextToken(); !in.getParsingContext().inRoot(); token = in.nextToken()) {
                if (token.isNumeric()) {
                    out.writeNumber(in.getText());
                } else if (token != JsonToken.FIELD_NAME
                        || !in.getParsingContext().getParent().inRoot()) {
                    out.copyCurrentEvent(in);
                }
            }
            out.writeEndArray();
        }
        return bytes.toByteArray();
    }

    private void fail(int status, ObjectNode error) throws IOException {
        if (started) {
            end(format == Format.OBJECTS ? Wire.object().set("errorMessage", error) : error);
        } else {
            Wire.send(exchange, status, error);
        }
    }

    private void end(@Nullable JsonNode last) throws IOException {
        boolean array = format == Format.OBJECTS || format == Format.ARRAY;
        if (last != null) {
            write(format == Format.ARRAY ? "," : "", Wire.bytes(last), array ? "" : "\n");
        }
        write("", new byte[0], array ? "]" : "");
    }

    private void write(String before, byte[] json, String after) throws IOException {
        exchange.write(before.getBytes(UTF_8), json, after.getBytes(UTF_8));
        // Some clients parse each chunk as one line, which is how ksqlDB sends them.
        if (push || format == Format.LINES) {
            exchange.flush();
        }
    }

    @Override
    public void message(String text) {
        warning(text);
    }

    /** The formats have no place for it. */
    @Override
    public void warning(String text) {
        LOG.info("{}: {}", query == null ? "a query" : query.id(), text);
    }

    /** Clients would take a heartbeat for a row, and the status must stay open until the query has started. */
    @Override
    public void flush() throws IOException {
        exchange.requireConnected();
        if (started) {
            exchange.flush();
        }
    }

    @Override
    public void abortIfStalled() {
        exchange.abortIfStalled();
    }
}
