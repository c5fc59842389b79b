package io.lograft.service.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.security.ClientSecurity;
import io.lograft.security.SecretMask;
import io.lograft.service.access.ServiceConnections;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.JsonTrees;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A client of the Kafka Connect REST API. It retries during rebalances, and its errors contain no secrets. */
public final class ConnectClient {
    private static final int CONNECT_LIMIT_MS = 5_000;
    /** Above the worker's own limit of 90 s, whose error says more. */
    private static final int READ_LIMIT_MS = 100_000;

    private static final Duration RETRY_LIMIT = Duration.ofSeconds(60);
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(30);
    private static final Duration EARLY_FAILURE_LIMIT = Duration.ofSeconds(2);
    private static final Duration OLD_FAILURE_LIMIT = Duration.ofSeconds(10);
    private static final Duration TASK_STOP_LIMIT = Duration.ofSeconds(10);
    private static final Duration RESET_PAUSE = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(250);

    private final URI url;
    private final ServiceConnections connections;

    private record Response(int status, JsonNode body) {
        String message() {
            JsonNode message = body.path("message");
            return message.isValueNode() && !message.isNull() ? message.asText() : "HTTP status " + status;
        }

        boolean isRetriable() {
            return (status == HttpURLConnection.HTTP_CONFLICT && !message().contains("already exists"))
                    || (status == HttpURLConnection.HTTP_INTERNAL_ERROR
                            && (message().contains("rebalance is expected")
                                    || message().contains("trying to forward REST request")));
        }
    }

    /** Takes {@code [http[s]://][USER:PASSWORD@]HOST:PORT[/PATH]}. */
    public ConnectClient(String address) throws CommandFailure {
        this(address, ClientSecurity.PLAINTEXT);
    }

    /** For a worker of a secure cluster. */
    public ConnectClient(String address, ClientSecurity security) throws CommandFailure {
        connections = new ServiceConnections(security);
        String text = connections.complete(address);
        try {
            url = new URI(text);
        } catch (URISyntaxException malformed) {
            throw invalidUrl(text);
        }
        if (url.getHost() == null || url.getPort() > 65_535 || !text.matches("(?i)https?:.*")) {
            throw invalidUrl(text);
        }
    }

    private static CommandFailure invalidUrl(String text) {
        return new CommandFailure(
                ExitCode.USAGE, "'" + SecretMask.maskLogin(text) + "' is not a worker's URL; use http://HOST:PORT");
    }

    /** The path of a connector's resource. */
    public static String path(String connector) {
        return "/connectors/" + encode(connector);
    }

    private static String encode(String segment) {
        return URLEncoder.encode(segment, UTF_8).replace("+", "%20");
    }

    public boolean isLoopback() {
        return ServiceConnections.isLoopback(url.getHost());
    }

    public List<String> names() throws CommandFailure {
        if (!(call("GET", "/connectors") instanceof ArrayNode names)) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT, "the server at " + this + " returned no list of connectors; check --url");
        }
        return names.valueStream().map(JsonNode::asText).sorted().toList();
    }

    /** The configuration with its secrets. */
    public Map<String, String> config(String name) throws CommandFailure {
        return settings(call("GET", path(name) + "/config"));
    }

    private static Map<String, String> settings(JsonNode json) {
        Map<String, String> config = new TreeMap<>();
        json.forEachEntry((key, value) -> {
            if (!value.isNull()) {
                config.put(key, value.asText());
            }
        });
        return config;
    }

    /** Creates a connector, which must not exist. */
    public void create(String name, Map<String, String> config, String initialState) throws CommandFailure {
        call(
                "POST",
                "/connectors",
                Map.of("name", name, "config", config, "initial_state", initialState),
                mask(config));
    }

    /** Creates a connector or replaces its configuration. */
    public void put(String name, Map<String, String> config) throws CommandFailure {
        call("PUT", path(name) + "/config", config, mask(config));
    }

    /** The errors of a configuration by key; empty if it is valid. */
    public Map<String, String> validate(Map<String, String> config) throws CommandFailure {
        String type = config.getOrDefault("connector.class", "");
        if (type.isBlank()) {
            return Map.of("connector.class", "is missing; `lograft connect plugin list` shows the classes");
        }
        SecretMask mask = mask(config);
        Response response = send("PUT", "/connector-plugins/" + encode(type) + "/config/validate", config);
        if (response.message().contains("Failed to find any class")) {
            return Map.of(
                    "connector.class", "the worker has no connector " + type + "; see `lograft connect plugin --help`");
        }
        Map<String, String> errors = new TreeMap<>();
        for (JsonNode entry : checked(response, mask).path("configs")) {
            if (entry.get("value") instanceof ObjectNode value) {
                for (JsonNode error : value.path("errors")) {
                    errors.merge(
                            value.get("name").asText(),
                            mask.apply(error.isNull() ? "is invalid" : error.asText()),
                            (first, next) -> first + "; " + next);
                }
            }
        }
        return errors;
    }

    /** {@code source} or {@code sink}; empty if the worker has no connector with this full or short class name. */
    public Optional<String> pluginType(String connectorClass) throws CommandFailure {
        return call("GET", "/connector-plugins")
                .valueStream()
                .filter(plugin -> Stream.of("", "Connector")
                        .anyMatch(
                                suffix -> ("." + plugin.get("class").asText()).endsWith("." + connectorClass + suffix)))
                .map(plugin -> plugin.get("type").asText())
                .findFirst();
    }

    /** A mask that also covers the keys that the plugin declares as passwords. */
    public SecretMask mask(Map<String, String> config) throws CommandFailure {
        Set<String> passwords = new HashSet<>();
        String plugin = encode(config.getOrDefault("connector.class", ""));
        if (send("GET", "/connector-plugins/" + plugin + "/config", null).body instanceof ArrayNode keys) {
            keys.valueStream()
                    .filter(key -> key.get("type").asText().equals("PASSWORD"))
                    .forEach(key -> passwords.add(key.get("name").asText()));
        }
        return new SecretMask(config, passwords);
    }

    public ConnectorStatus status(String name) throws CommandFailure {
        // A caller who may not see the configuration gets no traces that could quote it.
        SecretMask mask = new SecretMask(Map.of(), Set.of());
        try {
            mask = mask(config(name));
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.NOT_ALLOWED) {
                throw failure;
            }
        }
        Response response = send("GET", path(name) + "/status", null);
        if (response.status == HttpURLConnection.HTTP_NOT_FOUND) {
            return unassigned(name);
        }
        return ConnectorStatus.parse(checked(response, mask), mask);
    }

    /** Whether the connector has ever copied a record, which a worker knows by its topics. Null if the worker does not say. */
    public @Nullable Boolean hasCopied(String name) {
        try {
            return !call("GET", path(name) + "/topics")
                    .path(name)
                    .path("topics")
                    .isEmpty();
        } catch (CommandFailure untracked) {
            return null;
        }
    }

    /** Of all connectors, by name. It uses no connector's own path, which a name with a slash lacks on some workers. */
    public List<ConnectorStatus> statuses() throws CommandFailure {
        JsonNode all;
        try {
            all = call("GET", "/connectors?expand=status&expand=info");
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.NOT_ALLOWED) {
                throw failure;
            }
            all = call("GET", "/connectors?expand=status");
        }
        List<ConnectorStatus> statuses = new ArrayList<>();
        for (String name : names()) {
            if (all.get(name) instanceof ObjectNode parts && parts.get("status") instanceof ObjectNode status) {
                SecretMask mask = parts.get("info") instanceof ObjectNode info
                        ? mask(settings(info.path("config")))
                        : new SecretMask(Map.of(), Set.of());
                statuses.add(ConnectorStatus.parse(status, mask));
            } else {
                statuses.add(unassigned(name));
            }
        }
        return statuses;
    }

    /** A new connector has a configuration before it has a status. */
    private static ConnectorStatus unassigned(String name) {
        return new ConnectorStatus(name, "unknown", "UNASSIGNED", "", null, List.of());
    }

    /** Polls until the condition holds or 30 s have passed, and returns the last status. */
    public ConnectorStatus awaitStatus(String name, Predicate<ConnectorStatus> condition) throws CommandFailure {
        long startedNs = System.nanoTime();
        ConnectorStatus status;
        do {
            LockSupport.parkNanos(POLL.toNanos());
            status = status(name);
        } while (!condition.test(status) && System.nanoTime() - startedNs < STATUS_LIMIT.toNanos());
        return status;
    }

    /**
     * Waits for a connector that was just created or changed. Connect reports a task as running before it has read anything, so
     * this also waits for a failure in the first seconds. After a change, an old failure may still be shown for a while.
     */
    public ConnectorStatus awaitStart(String name, boolean changed) throws CommandFailure {
        awaitStatus(
                name,
                status -> !status.tasks().isEmpty()
                        || Set.of("FAILED", "PAUSED", "STOPPED").contains(status.state()));
        long startedNs = System.nanoTime();
        return awaitStatus(name, status -> {
            Duration waited = Duration.ofNanos(System.nanoTime() - startedNs);
            if (status.firstError().isPresent()) {
                return !changed || waited.compareTo(OLD_FAILURE_LIMIT) >= 0;
            }
            return Set.of("PAUSED", "STOPPED").contains(status.state()) || waited.compareTo(EARLY_FAILURE_LIMIT) >= 0;
        });
    }

    /** Sends a request without a body. */
    public JsonNode call(String method, String path) throws CommandFailure {
        return call(method, path, null, new SecretMask(Map.of(), Set.of()));
    }

    /** Sends a request whose error may quote a configuration. */
    public JsonNode call(String method, String path, @Nullable Object body, SecretMask mask) throws CommandFailure {
        long startedNs = System.nanoTime();
        Response response = send(method, path, body);
        while (response.isRetriable() && System.nanoTime() - startedNs < RETRY_LIMIT.toNanos()) {
            LockSupport.parkNanos(POLL.toNanos());
            response = send(method, path, body);
        }
        return checked(response, mask);
    }

    /** Deletes a stopped connector's offsets. That can fail while its tasks end, which its status does not show. */
    public void resetOffsets(String name, SecretMask mask) throws CommandFailure {
        long startedNs = System.nanoTime();
        while (true) {
            try {
                call("DELETE", path(name) + "/offsets", null, mask);
                return;
            } catch (CommandFailure failure) {
                if (!String.valueOf(failure.getMessage()).startsWith("Failed to")) {
                    throw failure;
                }
                if (System.nanoTime() - startedNs > TASK_STOP_LIMIT.toNanos()) {
                    throw new CommandFailure(
                            ExitCode.FAILED, failure.getMessage() + "; the log of the leading worker has the cause");
                }
                LockSupport.parkNanos(RESET_PAUSE.toNanos());
            }
        }
    }

    private JsonNode checked(Response response, SecretMask mask) throws CommandFailure {
        if (response.status < HttpURLConnection.HTTP_MULT_CHOICE) {
            return response.body;
        }
        String message = Terminal.printable(mask.apply(response.message()).replace('\n', ' '));
        throw switch (response.status) {
            case HttpURLConnection.HTTP_NOT_FOUND ->
                new CommandFailure(
                        ExitCode.NOT_FOUND, message + " at " + this + "; check --url and `lograft connect list`");
            case HttpURLConnection.HTTP_UNAUTHORIZED ->
                new CommandFailure(
                        ExitCode.NOT_ALLOWED,
                        "the login to the worker at " + this + " failed; " + connections.loginAdvice(url)
                                + ". It says: " + message);
            case HttpURLConnection.HTTP_FORBIDDEN -> new CommandFailure(ExitCode.NOT_ALLOWED, message);
            default -> new CommandFailure(ExitCode.FAILED, message);
        };
    }

    private Response send(String method, String path, @Nullable Object body) throws CommandFailure {
        try {
            HttpURLConnection http = connections.open(URI.create(url + path));
            http.setConnectTimeout(CONNECT_LIMIT_MS);
            http.setReadTimeout(READ_LIMIT_MS);
            http.setRequestMethod(method);
            http.setRequestProperty("Accept", "application/json");
            http.setRequestProperty("Content-Type", "application/json");
            if (url.getUserInfo() != null) {
                http.setRequestProperty(
                        "Authorization",
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString(url.getUserInfo().getBytes(UTF_8)));
            }
            if (body != null) {
                http.setDoOutput(true);
                try (OutputStream out = http.getOutputStream()) {
                    out.write(JsonTrees.compact(body).getBytes(UTF_8));
                }
            }
            return read(http);
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    "no Connect worker is responding at " + this + ": "
                            + SecretMask.maskEmbedded(ServiceConnections.tlsProblem(url, failure)
                                    .orElse(failure.getMessage()
                                            + "; start one with `lograft up --with connect`, or give --url")));
        }
    }

    private static Response read(HttpURLConnection http) throws IOException {
        int status = http.getResponseCode();
        boolean json = String.valueOf(http.getContentType()).contains("json");
        try (InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream()) {
            if (status == HttpURLConnection.HTTP_OK && !json) {
                throw new IOException("the response is not JSON");
            }
            return new Response(
                    status,
                    in == null || !json
                            ? NullNode.getInstance()
                            : JsonTrees.parse(new String(in.readAllBytes(), UTF_8)));
        }
    }

    @Override
    public String toString() {
        return SecretMask.maskEmbedded(url.toString());
    }
}
