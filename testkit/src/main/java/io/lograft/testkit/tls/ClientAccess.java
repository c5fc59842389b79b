package io.lograft.testkit.tls;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.lograft.client.LograftClient;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.PrivateFiles;
import io.lograft.security.tls.Tls;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/**
 * Where a client connects and how it logs in, for Lograft's client and Kafka's.
 *
 * @param login Kafka's security properties; empty for plaintext
 * @param rack the {@code client.rack} of its consumers; empty for none
 */
public record ClientAccess(String bootstrapServers, Map<String, String> login, String rack) {
    private static final String BOOTSTRAP = "bootstrap.servers";
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(60);

    public ClientAccess(String bootstrapServers, Map<String, String> login) {
        this(bootstrapServers, login, "");
    }

    public ClientAccess inRack(String other) {
        return new ClientAccess(bootstrapServers, login, other);
    }

    public static ClientAccess plaintext(String bootstrapServers) {
        return new ClientAccess(bootstrapServers, Map.of());
    }

    public static ClientAccess read(Path file) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        }
        Map<String, String> login = new HashMap<>();
        properties.stringPropertyNames().forEach(name -> login.put(name, properties.getProperty(name)));
        String servers = Objects.requireNonNull(login.remove(BOOTSTRAP));
        return new ClientAccess(servers, login);
    }

    /** Writes an owner-only file for another process, or for {@code --command-config}. */
    public Path write(Path file) throws IOException {
        Properties properties = new Properties();
        properties.putAll(kafka(Map.of()));
        StringWriter text = new StringWriter();
        properties.store(text, null);
        PrivateFiles.write(file, text.toString());
        return file;
    }

    public ClientSecurity security() {
        return ClientSecurity.fromProperties(login);
    }

    public LograftClient.Builder builder() {
        return LograftClient.builder().bootstrapServers(bootstrapServers).security(security());
    }

    public LograftClient connect() {
        return builder().connect(CONNECT_LIMIT);
    }

    /** A mutable configuration for one of Kafka's clients, with these further settings. */
    public Map<String, Object> kafka(Map<String, ?> settings) {
        Map<String, Object> all = new HashMap<>(login);
        all.put(BOOTSTRAP, bootstrapServers);
        all.putAll(settings);
        return all;
    }

    /** For a generated gRPC stub. A password is not part of it. */
    public ChannelCredentials channelCredentials() {
        Tls tls = security().tls();
        return tls == null
                ? InsecureChannelCredentials.create()
                : TlsChannelCredentials.newBuilder()
                        .trustManager(tls.trustManager())
                        .keyManager(tls.keyManager())
                        .build();
    }

    @Override
    public String toString() {
        return bootstrapServers;
    }
}
