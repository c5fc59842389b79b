package io.lograft.service.schema;

import io.lograft.client.LograftClient;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.security.ClientSecurity;
import io.lograft.security.Credentials;
import io.lograft.security.tls.Tls;
import io.lograft.serde.RestRegistry;
import io.lograft.serde.SchemaRegistry;
import io.lograft.service.command.CommandConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** The cluster's own registry. Callers cache what they read and are never closed, so each call has its own connection. */
public final class ServiceRegistry implements SchemaRegistry {
    public static final String URL = "schema.registry.url";
    public static final String LOGIN = "basic.auth.user.info";

    /** The prefix of Kafka's TLS properties for another registry. */
    public static final String TLS = "schema.registry.ssl.";

    private final Map<String, String> client;

    private ServiceRegistry(Map<String, String> client) {
        this.client = client;
    }

    /** Another registry if the Kafka client properties have {@link #URL}. That one never gets the cluster's login. */
    public static SchemaRegistry of(Map<String, String> client) {
        String url = client.getOrDefault(URL, "");
        if (url.isBlank()) {
            return new ServiceRegistry(client);
        }
        Map<String, String> tls = new HashMap<>();
        client.forEach((name, value) -> {
            if (name.startsWith(TLS)) {
                tls.put("ssl." + name.substring(TLS.length()), value);
                tls.put("security.protocol", "SSL");
            }
        });
        Tls trust = ClientSecurity.fromProperties(tls).tls();
        String[] login = client.getOrDefault(LOGIN, "").split(":", 2);
        return new RestRegistry(
                url,
                trust == null ? null : trust.context(),
                login[0].isEmpty() ? null : Credentials.password(login[0], login.length > 1 ? login[1] : ""));
    }

    private <T> T call(Function<SchemaRegistry, T> call) {
        try (LograftClient connection = LograftClient.builder()
                .bootstrapServers(CommandConfig.addresses(client.getOrDefault("bootstrap.servers", "")))
                .security(ClientSecurity.fromProperties(client))
                .build()) {
            return call.apply(SchemaRegistry.of(connection.admin()));
        }
    }

    @Override
    public int register(String subject, Schema schema) {
        return call(registry -> registry.register(subject, schema));
    }

    @Override
    public int register(String subject, Schema schema, int version) {
        return call(registry -> registry.register(subject, schema, version));
    }

    @Override
    public List<Integer> versionNumbers(String subject) {
        return call(registry -> registry.versionNumbers(subject));
    }

    @Override
    public SchemaVersion lookup(String subject, Schema schema) {
        return call(registry -> registry.lookup(subject, schema));
    }

    @Override
    public RegisteredSchema byId(int id) {
        return call(registry -> registry.byId(id));
    }

    @Override
    public RegisteredSchema byGuid(UUID guid) {
        return call(registry -> registry.byGuid(guid));
    }

    @Override
    public SchemaVersion version(String subject, int version) {
        return call(registry -> registry.version(subject, version));
    }
}
