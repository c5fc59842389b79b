package io.lograft.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.security.Credentials;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Any registry with Confluent's REST API. A request that fails is tried at the next URL. */
public final class RestRegistry implements SchemaRegistry {
    private static final int CONNECT_LIMIT_MS = 5_000;
    private static final int READ_LIMIT_MS = 60_000;
    private static final int RESPONSE_BYTES_MAX = 16 << 20;
    private static final int ATTEMPTS_MIN = 3;
    private static final Pattern URL = Pattern.compile("(?i)(https?://)(?:(.*)@)?([^/@\\s?#]+(?:/[^\\s?#]*?)?)/*");

    private final List<Server> servers;
    private final @Nullable SSLContext tls;
    private final @Nullable Credentials credentials;

    /** {@code url} has no login. */
    private record Server(String url, @Nullable Credentials login) {}

    /**
     * @param urls {@code http[s]://[USER:PASSWORD@]HOST:PORT}, separated by commas
     * @param tls null for the JVM's trusted certificates
     * @param credentials for URLs without a login
     */
    public RestRegistry(String urls, @Nullable SSLContext tls, @Nullable Credentials credentials) {
        this.servers = Stream.of(urls.split(",\\s*(?=(?i)https?://)", -1))
                .map(RestRegistry::server)
                .toList();
        this.tls = tls;
        this.credentials = credentials;
    }

    private static Server server(String text) {
        Matcher url = URL.matcher(Values.strip(text));
        try {
            if (url.matches() && URI.create(url.group(1) + url.group(3)).getAuthority() != null) {
                String[] login = url.group(2) == null
                        ? new String[0]
                        : URLDecoder.decode(url.group(2).replace("+", "%2B"), StandardCharsets.UTF_8)
                                .split(":", 2);
                return new Server(
                        url.group(1) + url.group(3),
                        login.length == 0 ? null : Credentials.password(login[0], login.length > 1 ? login[1] : ""));
            }
        } catch (IllegalArgumentException malformed) {
            // Its message would show the password.
        }
        throw new LograftException(
                ErrorCode.INVALID_CONFIG,
                Values.shown(text.replaceFirst("(?s)(//|^).*@", "$1"))
                        + " is not a registry's URL; use http://HOST:PORT or https://USER:PASSWORD@HOST:PORT");
    }

    @Override
    public int register(String subject, Schema schema) {
        return register(subject, schema, 0);
    }

    @Override
    public int register(String subject, Schema schema, int version) {
        ObjectNode body = body(schema);
        if (version > 0) {
            body.put("version", version);
        }
        int id = call(path(subject) + "/versions", body).path("id").asInt(-1);
        if (id < 0) {
            throw new LograftException(
                    ErrorCode.UNREACHABLE,
                    "the schema registry returned no ID for subject " + Values.shown(subject) + "; check its URL");
        }
        return id;
    }

    private static ObjectNode body(Schema schema) {
        return SchemaJson.write(schema, JsonText.MAPPER.createObjectNode());
    }

    @Override
    public SchemaVersion lookup(String subject, Schema schema) {
        return version(call(path(subject), body(schema)));
    }

    @Override
    public RegisteredSchema byId(int id) {
        return registered(get("/schemas/ids/" + id)).setId(id).build();
    }

    @Override
    public RegisteredSchema byGuid(UUID guid) {
        return registered(get("/schemas/guids/" + guid))
                .setGuid(guid.toString())
                .build();
    }

    @Override
    public SchemaVersion version(String subject, int version) {
        return version(get(path(subject) + "/versions/" + (version > 0 ? version + "?deleted=true" : "latest")));
    }

    @Override
    public List<Integer> versionNumbers(String subject) {
        return OtherRegistry.ifPresent(() -> OtherRegistry.all(this, path(subject) + "/versions?deleted=true")).stream()
                .flatMap(Set::stream)
                .map(Integer::valueOf)
                .sorted()
                .toList();
    }

    /** A version as the REST API describes it. */
    public static SchemaVersion version(JsonNode json) {
        return SchemaVersion.newBuilder()
                .setSubject(json.path("subject").asText())
                .setVersion(json.path("version").asInt())
                .setRegistered(registered(json))
                .build();
    }

    private static RegisteredSchema.Builder registered(JsonNode json) {
        return RegisteredSchema.newBuilder()
                .setId(json.path("id").asInt())
                .setGuid(json.path("guid").asText(""))
                .setSchema(SchemaJson.read(json));
    }

    private static String path(String subject) {
        return "/subjects/" + encode(subject);
    }

    /** A segment of a path. */
    public static String encode(String subject) {
        return URLEncoder.encode(subject, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Any resource, by its path and query. */
    public JsonNode get(String path) {
        return call(path, null);
    }

    private JsonNode call(String path, @Nullable JsonNode body) {
        for (int attempt = 0; ; attempt++) {
            Server server = servers.get(attempt % servers.size());
            LograftException failure;
            try {
                return exchange(server, path, body);
            } catch (IOException | IllegalArgumentException unreachable) {
                failure = new LograftException(
                        ErrorCode.UNREACHABLE,
                        "the schema registry at " + server.url + " does not respond: "
                                + Limits.detail(unreachable.toString()) + "; check its URL");
            } catch (LograftException refused) {
                failure = refused;
            }
            if (!failure.code().retriable() || attempt + 1 >= Math.max(ATTEMPTS_MIN, servers.size())) {
                throw failure;
            }
        }
    }

    private JsonNode exchange(Server server, String path, @Nullable JsonNode body) throws IOException {
        HttpURLConnection http =
                (HttpURLConnection) URI.create(server.url + path).toURL().openConnection();
        if (tls != null && http instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(tls.getSocketFactory());
        }
        http.setConnectTimeout(CONNECT_LIMIT_MS);
        http.setReadTimeout(READ_LIMIT_MS);
        http.setInstanceFollowRedirects(false);
        http.setRequestProperty("Accept", SchemaJson.MEDIA_TYPE + ", application/json");
        Credentials login = server.login == null ? credentials : server.login;
        if (login != null) {
            http.setRequestProperty(
                    "Authorization", login.authorization(http.getURL().getHost()));
        }
        if (body != null) {
            http.setRequestProperty("Content-Type", SchemaJson.MEDIA_TYPE);
            http.setDoOutput(true);
            try (OutputStream out = http.getOutputStream()) {
                JsonText.MAPPER.writeValue(out, body);
            }
        }
        int status = http.getResponseCode();
        try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
            byte[] bytes = in == null ? new byte[0] : in.readNBytes(RESPONSE_BYTES_MAX);
            if (status / 100 != 2) {
                throw refusal(server, status, bytes);
            }
            return JsonText.MAPPER.readValue(bytes, JsonNode.class);
        }
    }

    private static LograftException refusal(Server server, int status, byte[] body) {
        JsonNode json;
        try {
            json = JsonText.MAPPER.readTree(body);
        } catch (IOException notJson) {
            json = MissingNode.getInstance();
        }
        ErrorCode code = switch (json.path("error_code").asInt()) {
            case 40401, 40408 -> ErrorCode.UNKNOWN_SUBJECT;
            case 40402 -> ErrorCode.UNKNOWN_SCHEMA_VERSION;
            case 40403 -> ErrorCode.UNKNOWN_SCHEMA;
            case 42201 -> ErrorCode.INVALID_SCHEMA;
            default ->
                switch (status) {
                    case 401 -> ErrorCode.UNAUTHENTICATED;
                    case 403 -> ErrorCode.NOT_ALLOWED;
                    // No registry is at this URL.
                    case 301, 302, 303, 307, 308, 404 -> ErrorCode.UNREACHABLE;
                    case 409 -> ErrorCode.INCOMPATIBLE_SCHEMA;
                    case 429 -> ErrorCode.THROTTLED;
                    default -> status >= 500 ? ErrorCode.NOT_READY : ErrorCode.INVALID_REQUEST;
                };
        };
        return new LograftException(
                code,
                "the schema registry at " + server.url + " returned status " + status + ": "
                        + Limits.detail(json.path("message").asText("check its URL and the login")));
    }
}
