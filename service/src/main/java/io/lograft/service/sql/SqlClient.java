package io.lograft.service.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.base.text.Values;
import io.lograft.security.ClientSecurity;
import io.lograft.security.SecretMask;
import io.lograft.service.access.ServiceConnections;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.JsonTrees;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A client of the SQL server's HTTP API. It keeps the session from one script to the next. */
public final class SqlClient {
    private static final int CONNECT_LIMIT_MS = 5_000;
    private static final int SILENCE_LIMIT_MS = 300_000;

    private final URI url;
    private final ServiceConnections connections;
    private volatile JsonNode session = NullNode.getInstance();

    /** A statement's error. The line and column are in the script and count from 1; both are 0 if the request was refused. */
    public record Failure(String message, int line, int column, boolean denied) {
        public int exitCode() {
            return denied ? ExitCode.NOT_ALLOWED : ExitCode.FAILED;
        }

        @Override
        public String toString() {
            return line == 0 ? message : "line " + line + ", column " + column + ": " + message;
        }
    }

    /** A result's column. The zone is that of its timestamps, or empty. */
    public record Column(String name, String zone) {}

    /** Receives a script's output. */
    public interface Listener {
        /** Starts a result. */
        default void columns(List<Column> columns, boolean push) {}

        void row(ObjectNode row, boolean deleted);

        default void message(String text) {}

        default void warning(String text) {}

        /** A statement has ended. */
        default void end() {}

        /** Nothing more has arrived yet. */
        default void pause() {}

        /** Asked before every line, and so several times a second while a query runs. */
        default boolean isCancelled() {
            return false;
        }
    }

    /** Takes {@code [http[s]://][USER:PASSWORD@]HOST:PORT}. */
    public SqlClient(String address) throws CommandFailure {
        this(address, ClientSecurity.PLAINTEXT);
    }

    /** For a server of a secure cluster. */
    public SqlClient(String address, ClientSecurity security) throws CommandFailure {
        ServiceConnections configured = new ServiceConnections(security);
        String text = configured.complete(address);
        URI parsed;
        try {
            parsed = new URI(text);
        } catch (URISyntaxException malformed) {
            parsed = URI.create("");
        }
        if (parsed.getHost() == null || parsed.getPort() > 65_535 || !text.matches("(?i)https?:.*")) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    Values.shown(SecretMask.maskLogin(address)) + " is not a SQL server's URL; use http://HOST:PORT");
        }
        connections = configured.withLoginOf(parsed);
        // Messages quote the URL.
        url = URI.create(text.replace("://" + parsed.getRawUserInfo() + "@", "://"));
    }

    /** Runs statements up to the first that fails. */
    public Optional<Failure> run(String script, Listener listener) throws CommandFailure {
        HttpURLConnection http = send(script);
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(body(http), UTF_8))) {
            Optional<Failure> failure = Optional.empty();
            boolean ended = false;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (listener.isCancelled()) {
                    http.disconnect();
                    return Optional.empty();
                }
                JsonNode event = JsonTrees.parse(line);
                if (event.get("error") instanceof ObjectNode error) {
                    failure = Optional.of(new Failure(
                            error.get("message").asText(),
                            error.path("line").asInt(),
                            error.path("column").asInt(),
                            error.has("denied")));
                }
                ended |= failure.isPresent() || event.has("done");
                deliver(event, listener);
                if (!ended && !lines.ready()) {
                    listener.pause();
                }
            }
            if (!ended) {
                throw new IOException("the response ended early");
            }
            return failure;
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    "no complete response from a SQL server at " + url + ": "
                            + ServiceConnections.tlsProblem(url, failure)
                                    .orElse(
                                            failure.getMessage()
                                                    + "; check the URL and the server's log, and whether the statement took effect"));
        } finally {
            listener.end();
        }
    }

    /** The rows of all statements; fails if one of them does. */
    public List<ObjectNode> rows(String script) throws CommandFailure {
        List<ObjectNode> rows = new ArrayList<>();
        Optional<Failure> failure = run(script, (row, deleted) -> rows.add(row));
        if (failure.isPresent()) {
            throw new CommandFailure(failure.get().exitCode(), failure.get().toString());
        }
        return rows;
    }

    private void deliver(JsonNode event, Listener listener) {
        if (event.get(event.has("row") ? "row" : "deleted") instanceof ObjectNode row) {
            listener.row(row, event.has("deleted"));
        } else if (event.has("columns")) {
            listener.columns(
                    event.path("columns")
                            .valueStream()
                            .map(column -> new Column(
                                    column.get("name").asText(),
                                    column.path("zone").asText()))
                            .toList(),
                    event.get("push").asBoolean());
        } else if (event.has("message")) {
            listener.message(event.get("message").asText());
        } else if (event.has("warning")) {
            listener.warning(event.get("warning").asText());
        } else if (event.has("session")) {
            session = event.get("session");
        } else if (event.has("next")) {
            listener.end();
        }
    }

    private HttpURLConnection send(String script) throws CommandFailure {
        byte[] body =
                JsonTrees.compact(Map.of("sql", script, "session", session)).getBytes(UTF_8);
        try {
            HttpURLConnection http = connections.open(URI.create(url + "/v1/statements"));
            http.setConnectTimeout(CONNECT_LIMIT_MS);
            http.setReadTimeout(SILENCE_LIMIT_MS);
            http.setRequestProperty("Content-Type", "application/json");
            http.setDoOutput(true);
            // Without this the JDK would silently repeat a request whose connection breaks.
            http.setFixedLengthStreamingMode(body.length);
            try (OutputStream out = http.getOutputStream()) {
                out.write(body);
            }
            return http;
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    "no SQL server responds at " + url + ": "
                            + ServiceConnections.tlsProblem(url, failure)
                                    .orElse(
                                            failure.getMessage()
                                                    + "; start one with `lograft up --with sql` or `lograft sql server`, or give --url"));
        }
    }

    private InputStream body(HttpURLConnection http) throws IOException, CommandFailure {
        int status = http.getResponseCode();
        // The JDK discards the body of this response to a streamed request.
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            throw new CommandFailure(
                    ExitCode.NOT_ALLOWED,
                    "the login to the SQL server at " + url + " failed; " + connections.loginAdvice(url));
        }
        InputStream body = status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream();
        if (body == null || !String.valueOf(http.getContentType()).contains("json")) {
            throw new IOException("HTTP status " + status + " without JSON");
        }
        return body;
    }

    @Override
    public String toString() {
        return url.toString();
    }
}
