package io.lograft.features.links.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.features.links.copy.SchemaCopy;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.SchemaJson;
import io.lograft.security.ClientSecurity;
import io.lograft.security.Credentials;
import io.lograft.serde.OtherRegistry;
import io.lograft.serde.RestRegistry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A source with Confluent's REST API. */
record RestSource(RestRegistry rest) implements SourceRegistry {
    static RestSource of(Map<String, String> properties) {
        String[] login = properties.getOrDefault(SchemaCopy.LOGIN, "").split(":", 2);
        return new RestSource(new RestRegistry(
                properties.getOrDefault(SchemaCopy.URL, ""),
                trusting(properties.get(SchemaCopy.TRUSTED)),
                login.length == 2 ? Credentials.password(login[0], login[1]) : null));
    }

    private static @Nullable SSLContext trusting(@Nullable String certificates) {
        return certificates == null
                ? null
                : Objects.requireNonNull(ClientSecurity.fromProperties(Map.of(
                                        "security.protocol",
                                        "SSL",
                                        "ssl.truststore.type",
                                        "PEM",
                                        "ssl.truststore.certificates",
                                        certificates))
                                .tls())
                        .context();
    }

    @Override
    public Set<String> subjects() {
        return OtherRegistry.all(rest, "/subjects?deleted=true");
    }

    @Override
    public List<SchemaVersion> highest(int offset, int limit) {
        try {
            return rest.get("/schemas?latestOnly=true&deleted=true&offset=" + offset + "&limit=" + limit)
                    .valueStream()
                    .map(json -> SchemaVersion.newBuilder()
                            .setSubject(json.path("subject").asText())
                            .setVersion(json.path("version").asInt())
                            .setDeleted(json.path("deleted").asBoolean())
                            .setRegistered(RegisteredSchema.newBuilder()
                                    .setId(json.path("id").asInt()))
                            .build())
                    .toList();
        } catch (LograftException unlisted) {
            // Older registries lack this list. If the registry is down, the next request fails too.
            return List.of();
        }
    }

    @Override
    public Set<Integer> numbers(String subject, boolean withDeleted) {
        return OtherRegistry.ifPresent(() -> OtherRegistry.all(rest, path(subject) + "?deleted=" + withDeleted))
                .orElse(Set.of())
                .stream()
                .map(RestSource::number)
                .collect(Collectors.toSet());
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException malformed) {
            throw new LograftException(
                    ErrorCode.LINK_REFUSED,
                    "the registry lists " + Values.shown(text) + " as a version; check its URL");
        }
    }

    @Override
    public SchemaVersion version(String subject, int number) {
        JsonNode json = rest.get(path(subject) + "/" + number + "?deleted=true");
        SchemaJson.refuseDataContract(json);
        return RestRegistry.version(json).toBuilder()
                .setSubject(subject)
                .setVersion(number)
                .build();
    }

    @Override
    public SchemaSettings settings(String subject) {
        return OtherRegistry.settingsOf(rest, subject).orElse(SchemaSettings.getDefaultInstance());
    }

    private static String path(String subject) {
        return "/subjects/" + RestRegistry.encode(subject) + "/versions";
    }
}
