package io.lograft.sql.engine;

import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.security.SecretMask;
import io.lograft.service.access.Logins;
import io.lograft.service.access.ServiceTls;
import io.lograft.service.schema.ServiceRegistry;
import io.lograft.sql.connector.Clients;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;

/**
 * The server's settings; docs/sql/server.md describes them.
 *
 * @param client Kafka client properties
 * @param tls the settings of the HTTP API's certificate, by their full names
 * @param flink options of the embedded cluster or of the client, and the defaults of every job
 */
public record Settings(
        InetAddress bindAddress,
        int port,
        String serviceId,
        Path stateDirectory,
        String checkpointDirectory,
        boolean allowLostCheckpoints,
        Optional<URI> flinkUrl,
        String connectUrl,
        Optional<Path> functionsDirectory,
        Optional<Path> ownerPasswordFile,
        int transientQueriesMax,
        int persistentQueriesMax,
        int queryMemoryMb,
        int parallelism,
        Map<String, String> client,
        Map<String, String> flink,
        Map<String, String> tls) {
    /** A query's Kafka clients and result buffers take at most about half of this. */
    private static final long HEAP_BYTES_PER_QUERY = 60L << 20;

    /** Throws {@code IllegalArgumentException} naming every invalid setting. */
    public static Settings of(Map<String, String> given) {
        Reader in = new Reader(new TreeMap<>(given), new ArrayList<>());
        int queries = (int) Math.max(2, Math.min(64, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_QUERY));
        Path state = in.get("state.dir", Path.of("sql-state"), Path::of).toAbsolutePath();
        Optional<URI> flinkUrl = in.get("flink.url", Optional.empty(), text -> Optional.of(url(text)));
        if (flinkUrl.isPresent() && !given.containsKey("checkpoint.dir")) {
            in.problems.add(
                    "flink.url needs checkpoint.dir, a directory that this server and all of Flink's processes share");
        }
        Map<String, String> client = in.section("kafka.");
        client.put("bootstrap.servers", in.get("bootstrap.servers", "localhost:9092", Function.identity()));
        in.section(ServiceRegistry.TLS).forEach((name, value) -> client.put(ServiceRegistry.TLS + name, value));
        in.get(ServiceRegistry.URL, Optional.<String>empty(), Optional::of)
                .ifPresent(url -> client.put(ServiceRegistry.URL, url));
        in.get("schema.registry." + ServiceRegistry.LOGIN, Optional.<String>empty(), Optional::of)
                .ifPresent(login -> client.put(ServiceRegistry.LOGIN, login));
        try {
            var unused = client.containsKey(ServiceRegistry.URL) ? new Clients(client).registry() : null;
        } catch (LograftException | KafkaException invalid) {
            in.problems.add("the schema registry's settings: " + invalid.getMessage());
        }
        Map<String, String> tls = new TreeMap<>();
        for (String name : List.of(
                ServiceTls.CERTIFICATE, ServiceTls.KEY, ServiceTls.PASSWORD_FILE, ServiceTls.KEY_PASSWORD_FILE)) {
            in.get(name, Optional.<String>empty(), Optional::of).ifPresent(value -> tls.put(name, value));
        }
        Settings settings = new Settings(
                in.get("bind.address", InetAddress.getLoopbackAddress(), Settings::address),
                in.number("port", 0, 0, 65_535),
                in.get("service.id", "default", Settings::serviceId),
                state,
                in.get(
                        "checkpoint.dir",
                        "file:" + state.resolve("checkpoints").toUri().getPath(),
                        Settings::directory),
                in.get("allow.lost.checkpoints", false, Values::bool),
                flinkUrl,
                in.get("connect.url", "127.0.0.1:8083", Function.identity()),
                in.get("functions.dir", Optional.empty(), text -> Optional.of(existingDirectory(text))),
                in.get("owner.password.file", Optional.empty(), text -> Optional.of(Path.of(text))),
                in.number("transient.queries.max", queries, 1, 1_000),
                in.number("persistent.queries.max", queries, 0, 1_000),
                in.number("query.memory.mb", 128, 64, 1 << 20),
                in.number(
                        "parallelism",
                        Math.max(1, Math.min(8, Runtime.getRuntime().availableProcessors() / 4)),
                        1,
                        128),
                client,
                in.section("flink."),
                tls);
        boolean allowPlaintext = in.get("allow.plaintext", false, Values::bool);
        boolean exposed = !settings.bindAddress.isLoopbackAddress();
        if (exposed && settings.isSecure() && !tls.containsKey(ServiceTls.CERTIFICATE)) {
            in.problems.add("bind.address is " + settings.bindAddress.getHostAddress()
                    + ", where passwords would arrive unencrypted; set " + ServiceTls.CERTIFICATE);
        }
        if (exposed && !settings.isSecure() && !allowPlaintext) {
            in.problems.add("bind.address is " + settings.bindAddress.getHostAddress()
                    + ", where anyone could read all topics and run code; set allow.plaintext=true to accept that");
        }
        if (settings.isSecure() && settings.ownerPasswordFile.isPresent()) {
            in.problems.add("owner.password.file is set, but a secure cluster's users log in themselves; remove it");
        }
        in.unread.keySet().forEach(name -> in.problems.add(Values.shown(name) + " is not a setting"));
        if (!in.problems.isEmpty()) {
            throw new IllegalArgumentException(
                    "invalid settings; see docs/sql/server.md:\n  " + String.join("\n  ", in.problems));
        }
        return settings;
    }

    /** Whether the connection to the cluster is secure, so that callers must log in. */
    public boolean isSecure() {
        return Logins.areRequired(client);
    }

    /** Whether the server refuses callers without a login, so that Flink's own ports must do the same. */
    public boolean isGuarded() {
        return isSecure() || ownerPasswordFile.isPresent();
    }

    /** The catalog's topic, and the prefix of the service's groups, transactional IDs and job names. */
    public String prefix() {
        return "_lograft-sql-" + serviceId;
    }

    private record Reader(Map<String, String> unread, List<String> problems) {
        <T> T get(String name, T absent, Function<String, T> parser) {
            String text = unread.remove(name);
            try {
                return text == null ? absent : parser.apply(Values.clean(text));
            } catch (IllegalArgumentException invalid) {
                problems.add(name + "=" + Values.shown(SecretMask.maskLogin(String.valueOf(text))) + " "
                        + (invalid.getCause() instanceof URISyntaxException ? "is not a URL" : invalid.getMessage()));
                return absent;
            }
        }

        int number(String name, int absent, int min, int max) {
            return get(name, absent, text -> {
                if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
                    throw new IllegalArgumentException("must be a number within " + min + ".." + max);
                }
                return Integer.parseInt(text);
            });
        }

        Map<String, String> section(String prefix) {
            Map<String, String> section = new TreeMap<>();
            List.copyOf(unread.keySet()).stream()
                    .filter(name -> name.startsWith(prefix))
                    .forEach(name -> section.put(name.substring(prefix.length()), unread.remove(name)));
            return section;
        }
    }

    private static InetAddress address(String text) {
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException unknown) {
            throw new IllegalArgumentException("is not an address of this host", unknown);
        }
    }

    private static String serviceId(String text) {
        if (!text.matches("[A-Za-z0-9_.]{1,100}")) {
            throw new IllegalArgumentException("must have 1 to 100 letters, digits, dots and underscores");
        }
        return text;
    }

    private static String directory(String text) {
        return text.contains(":/")
                ? text
                : "file:" + Path.of(text).toAbsolutePath().toUri().getPath();
    }

    private static Path existingDirectory(String text) {
        if (!Files.isDirectory(Path.of(text))) {
            throw new IllegalArgumentException("is not a directory");
        }
        return Path.of(text).toAbsolutePath();
    }

    private static URI url(String text) {
        URI url = URI.create(text.contains("://") ? text : "http://" + text);
        if (url.getHost() == null || url.getPort() < 0) {
            throw new IllegalArgumentException("must be the JobManager's REST address, as http://HOST:PORT");
        }
        return url;
    }
}
