package io.lograft.serde;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Compatibility;
import io.lograft.schema.SchemaJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The content of a registry that is to be imported.
 *
 * @param settings by subject; the registry's are under the empty name
 * @param skipped subjects in other contexts than the default
 */
public record OtherRegistry(KnownVersions versions, Map<String, SchemaSettings> settings, List<String> skipped) {
    private static final int PAGE = 1_000;

    public static OtherRegistry read(RestRegistry source, boolean dropContracts) {
        OtherRegistry content = new OtherRegistry(new KnownVersions(), new TreeMap<>(), new ArrayList<>());
        content.readSettings(source, "");
        for (String subject : all(source, "/subjects?deleted=true")) {
            if (subject.startsWith(":.")) {
                content.skipped.add(subject);
            } else {
                content.readSubject(source, subject, dropContracts);
                content.readSettings(source, subject);
            }
        }
        return content;
    }

    /** Some registries cut a list off, and others ignore the offset. */
    public static Set<String> all(RestRegistry source, String path) {
        Set<String> all = new LinkedHashSet<>();
        JsonNode page = source.get(path);
        while (all.addAll(page.valueStream().map(JsonNode::asText).toList()) && page.size() >= PAGE) {
            page = source.get(path + "&offset=" + all.size());
        }
        return all;
    }

    private void readSubject(RestRegistry source, String subject, boolean dropContracts) {
        String path = "/subjects/" + RestRegistry.encode(subject) + "/versions";
        Set<String> live = ifPresent(() -> all(source, path + "?deleted=false")).orElse(Set.of());
        for (String number : all(source, path + "?deleted=true")) {
            try {
                JsonNode json = source.get(path + "/" + RestRegistry.encode(number) + "?deleted=true");
                if (!dropContracts) {
                    SchemaJson.refuseDataContract(json);
                }
                versions.add(RestRegistry.version(json).toBuilder()
                        .setSubject(subject)
                        .setDeleted(!live.contains(number))
                        .build());
            } catch (LograftException refused) {
                String hint = refused.code() == ErrorCode.INVALID_SCHEMA ? ", or add --drop-contracts" : "";
                throw new LograftException(
                        refused.code(),
                        "version " + number + " of " + Values.shown(subject) + ": " + refused.getMessage() + hint);
            }
        }
    }

    private void readSettings(RestRegistry source, String subject) {
        settingsOf(source, subject).ifPresent(own -> settings.put(subject, own));
    }

    /** Empty if the subject has none of its own. The empty name stands for the registry. */
    public static Optional<SchemaSettings> settingsOf(RestRegistry source, String subject) {
        return ifPresent(() -> source.get(subject.isEmpty() ? "/config" : "/config/" + RestRegistry.encode(subject)))
                .map(json -> {
                    SchemaSettings.Builder own = SchemaSettings.newBuilder();
                    if (json.hasNonNull("compatibilityLevel")) {
                        own.setCompatibility(Compatibility.parse(
                                json.get("compatibilityLevel").asText()));
                    }
                    if (json.hasNonNull("normalize")) {
                        own.setNormalize(json.get("normalize").asBoolean());
                    }
                    return own.build();
                });
    }

    /** Empty if the subject is unknown. */
    public static <T> Optional<T> ifPresent(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (LograftException failure) {
            if (failure.code() != ErrorCode.UNKNOWN_SUBJECT) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /** The request that imports a version with its ID and number. */
    public static RegisterSchemaRequest.Builder request(SchemaVersion version) {
        return RegisterSchemaRequest.newBuilder()
                .setImported(true)
                .setSubject(version.getSubject())
                .setVersion(version.getVersion())
                .setDeleted(version.getDeleted())
                .setId(version.getRegistered().getId())
                .setGuid(version.getRegistered().getGuid())
                .setSchema(version.getRegistered().getSchema());
    }

    /** Each after its references. The highest ID goes first, so that the cluster assigns none of the others meanwhile. */
    public List<SchemaVersion> inOrder() {
        Set<SchemaVersion> seen = new HashSet<>();
        List<SchemaVersion> ordered = new ArrayList<>();
        versions.all()
                .sorted(Comparator.comparingInt(
                        version -> -version.getRegistered().getId()))
                .forEach(version -> visit(version, seen, ordered));
        return ordered;
    }

    private void visit(SchemaVersion version, Set<SchemaVersion> seen, List<SchemaVersion> ordered) {
        if (seen.add(version)) {
            for (SchemaReference reference : version.getRegistered().getSchema().getReferencesList()) {
                visit(versions.version(reference.getSubject(), reference.getVersion()), seen, ordered);
            }
            ordered.add(version);
        }
    }
}
