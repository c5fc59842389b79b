package io.lograft.cli.apply;

import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Compatibility;
import io.lograft.schema.SchemaJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Writes a registry as the entries of a cluster file. Pure. */
final class SchemaEntries {
    private SchemaEntries() {}

    static List<Map<String, Object>> write(RegistryContents registry) {
        Versions versions = new Versions(registry.versions());
        List<Map<String, Object>> entries = new ArrayList<>();
        registry.settings().keySet().stream()
                .filter(subject -> !subject.isEmpty() && versions.of(subject).isEmpty())
                .forEach(subject -> entries.add(entry(subject, registry)));
        versions.inOrder().forEach(version -> entries.add(entry(version, registry)));
        return entries;
    }

    private static Map<String, Object> entry(String subject, RegistryContents registry) {
        Map<String, Object> entry = new LinkedHashMap<>(Map.of("subject", subject));
        entry.putAll(settings(registry.own(subject)));
        return entry;
    }

    private static Map<String, Object> entry(SchemaVersion version, RegistryContents registry) {
        RegisteredSchema registered = version.getRegistered();
        Schema schema = registered.getSchema();
        Map<String, Object> entry = entry(version.getSubject(), registry);
        if (version.getDeleted()) {
            entry.put("deleted", true);
        }
        Map<String, Object> exported = new LinkedHashMap<>();
        exported.put("version", version.getVersion());
        exported.put("id", registered.getId());
        exported.put("guid", registered.getGuid());
        exported.put("checksum", checksum(version));
        entry.put("exported", exported);
        entry.put("type", SchemaJson.name(schema.getType()));
        if (schema.getReferencesCount() > 0) {
            entry.put(
                    "references",
                    schema.getReferencesList().stream()
                            .map(reference -> new TreeMap<>(Map.<String, Object>of(
                                    "name",
                                    reference.getName(),
                                    "subject",
                                    reference.getSubject(),
                                    "version",
                                    reference.getVersion())))
                            .toList());
        }
        entry.put("schema", schema.getText());
        return entry;
    }

    /** Those that are set, by their keys in a cluster file. */
    static Map<String, Object> settings(SchemaSettings settings) {
        Map<String, Object> entry = new LinkedHashMap<>();
        if (settings.getCompatibilityValue() != 0) {
            entry.put("compatibility", Compatibility.name(settings.getCompatibility()));
        }
        if (settings.hasNormalize()) {
            entry.put("normalize", settings.getNormalize());
        }
        if (settings.getModeValue() != 0) {
            entry.put("mode", SchemaJson.name(settings.getMode()));
        }
        return entry;
    }

    /** Tells an exported entry from one that was edited, or copied for a new version. Exports keep it, so its definition cannot change. */
    static String checksum(SchemaVersion version) {
        RegisteredSchema registered = version.getRegistered();
        Schema schema = registered.getSchema();
        CRC32C crc = new CRC32C();
        Stream.<Object>concat(
                        Stream.of(
                                version.getSubject(),
                                version.getVersion(),
                                registered.getId(),
                                registered.getGuid(),
                                SchemaJson.name(schema.getType()),
                                schema.getText()),
                        schema.getReferencesList().stream()
                                .flatMap(reference ->
                                        Stream.of(reference.getName(), reference.getSubject(), reference.getVersion())))
                .forEach(part -> crc.update((part + "\0").getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
