package io.lograft.cli.apply;

import io.lograft.base.LograftException;
import io.lograft.cli.common.InputFile;
import io.lograft.cli.schema.SchemaFile;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Compatibility;
import io.lograft.schema.SchemaJson;
import io.lograft.serde.KnownVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A schema that a subject must have, and the subject's compatibility level. A subject may be listed once for each version, the oldest first.
 *
 * @param compatibility not set if the entry leaves it out
 * @param referencedAs the version by which later entries name it, whatever number it gets; 0 for none
 */
record SchemaEntry(String where, String subject, Schema schema, SchemaCompatibility compatibility, int referencedAs) {
    private static final List<String> KEYS =
            List.of("subject", "file", "schema", "type", "references", "referencedAs", "compatibility");
    private static final List<String> REFERENCE_KEYS = List.of("name", "subject", "version");

    /** A file is relative to the directory. */
    static SchemaEntry read(YamlValue entry, Path directory) {
        Map<String, YamlValue> fields = entry.fields(KEYS);
        YamlValue file = fields.get("file");
        if ((file == null) == (fields.get("schema") == null)) {
            throw entry.invalid("give either file: PATH, or the text after schema: |");
        }
        try {
            String text = file == null ? required(entry, fields, "schema").text() : text(file, directory);
            YamlValue type = fields.get("type");
            Schema.Builder schema = Schema.newBuilder()
                    .setText(text)
                    .setType(
                            type == null
                                    ? SchemaFile.guess(file == null ? "" : file.name(), text)
                                    : SchemaJson.type(type.name()));
            Optional.ofNullable(fields.get("references"))
                    .map(YamlValue::list)
                    .orElse(List.of())
                    .forEach(reference -> {
                        Map<String, YamlValue> parts = reference.fields(REFERENCE_KEYS);
                        schema.addReferencesBuilder()
                                .setName(required(reference, parts, "name").name())
                                .setSubject(
                                        required(reference, parts, "subject").name())
                                .setVersion(Optional.ofNullable(parts.get("version"))
                                        .map(YamlValue::positive)
                                        .orElse(-1));
                    });
            return new SchemaEntry(
                    entry.where(),
                    required(entry, fields, "subject").name(),
                    schema.build(),
                    Optional.ofNullable(fields.get("compatibility"))
                            .map(level -> Compatibility.parse(level.name()))
                            .orElse(SchemaCompatibility.SCHEMA_COMPATIBILITY_UNSPECIFIED),
                    Optional.ofNullable(fields.get("referencedAs"))
                            .map(YamlValue::positive)
                            .orElse(0));
        } catch (IOException | LograftException | IllegalArgumentException invalid) {
            throw entry.invalid(String.valueOf(invalid.getMessage()));
        }
    }

    private static String text(YamlValue file, Path directory) throws IOException {
        Path path = directory.resolve(file.name());
        if (!Files.isReadable(path)) {
            throw file.invalid("the schema file " + path
                    + " is missing or unreadable; a relative path starts at this file's directory");
        }
        return InputFile.read(path).text();
    }

    private static YamlValue required(YamlValue entry, Map<String, YamlValue> fields, String key) {
        YamlValue value = fields.get(key);
        if (value == null) {
            throw entry.invalid("the entry has no " + key + "; add it");
        }
        return value;
    }

    /** The versions that are not deleted, each after its references and its predecessors. */
    static List<Map<String, Object>> write(RegistryContents registry) {
        KnownVersions known = registry.known();
        Set<SchemaVersion> seen = new HashSet<>();
        List<Map<String, Object>> entries = new ArrayList<>();
        known.all().forEach(version -> write(version, registry, known, seen, entries));
        return entries;
    }

    private static void write(
            SchemaVersion version,
            RegistryContents registry,
            KnownVersions known,
            Set<SchemaVersion> seen,
            List<Map<String, Object>> entries) {
        if (version.getDeleted() || !seen.add(version)) {
            return;
        }
        Schema schema = version.getRegistered().getSchema();
        List<SchemaVersion> first = new ArrayList<>(known.newestFirst(version.getSubject())
                .filter(older -> older.getVersion() < version.getVersion())
                .toList());
        Collections.reverse(first);
        schema.getReferencesList()
                .forEach(reference -> known.newestFirst(reference.getSubject())
                        .filter(each -> each.getVersion() == reference.getVersion())
                        .forEach(first::add));
        first.forEach(earlier -> write(earlier, registry, known, seen, entries));
        Map<String, Object> entry = new LinkedHashMap<>(Map.of("subject", version.getSubject()));
        SchemaCompatibility level = registry.levels().get(version.getSubject());
        if (level != null) {
            entry.put("compatibility", Compatibility.name(level));
        }
        if (known.newestFirst(version.getSubject())
                        .filter(each -> !each.getDeleted() && each.getVersion() <= version.getVersion())
                        .count()
                != version.getVersion()) {
            // Deleted versions leave gaps, which another cluster will not have.
            entry.put("referencedAs", version.getVersion());
        }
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
        entries.add(entry);
    }
}
