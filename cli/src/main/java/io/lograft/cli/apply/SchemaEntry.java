package io.lograft.cli.apply;

import io.lograft.base.LograftException;
import io.lograft.cli.common.InputFile;
import io.lograft.cli.schema.SchemaFile;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Compatibility;
import io.lograft.schema.SchemaJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A schema that a subject must have, and the subject's settings. A subject may be listed once for each version, the oldest first.
 *
 * @param subject empty for the registry's settings
 * @param schema null if the entry has only settings
 * @param referencedAs the version by which later entries name it, whatever number it gets; 0 for none
 * @param exportedAs the number that {@code export} wrote, also if the entry was edited since; 0 for none
 * @param deleted whether it is a soft-deleted version
 * @param exported the version that it was, with its ID; null unless the entry is as {@code export} wrote it
 */
record SchemaEntry(
        String where,
        String subject,
        @Nullable Schema schema,
        SchemaSettings settings,
        int referencedAs,
        int exportedAs,
        boolean deleted,
        @Nullable SchemaVersion exported) {
    private static final List<String> SETTINGS = List.of("compatibility", "normalize", "mode");
    private static final List<String> KEYS = Stream.concat(
                    Stream.of("subject", "file", "schema", "type", "references", "referencedAs", "deleted", "exported"),
                    SETTINGS.stream())
            .toList();
    private static final List<String> REFERENCE_KEYS = List.of("name", "subject", "version");
    private static final List<String> EXPORTED_KEYS = List.of("version", "id", "guid", "checksum");

    static SchemaEntry ofRegistry(YamlValue entry) {
        return new SchemaEntry(entry.where(), "", null, settings(entry, entry.fields(SETTINGS)), 0, 0, false, null);
    }

    /** A file is relative to the directory. */
    static SchemaEntry read(YamlValue entry, Path directory) {
        Map<String, YamlValue> fields = entry.fields(KEYS);
        String subject = entry.required(fields, "subject").name();
        SchemaSettings settings = settings(entry, fields);
        if (!settings.equals(SchemaSettings.getDefaultInstance())
                && KEYS.stream()
                        .filter(fields::containsKey)
                        .allMatch(key -> key.equals("subject") || SETTINGS.contains(key))) {
            return new SchemaEntry(entry.where(), subject, null, settings, 0, 0, false, null);
        }
        Schema schema = schema(entry, fields, directory);
        boolean deleted = YamlValue.isTrue(fields.get("deleted"));
        int referencedAs = number(fields.get("referencedAs"), 0);
        YamlValue origin = fields.get("exported");
        if (origin == null) {
            if (deleted) {
                throw entry.invalid("only an exported version can be listed as deleted; remove the entry instead");
            }
            return new SchemaEntry(entry.where(), subject, schema, settings, referencedAs, 0, false, null);
        }
        Map<String, YamlValue> parts = origin.fields(EXPORTED_KEYS);
        SchemaVersion version = SchemaVersion.newBuilder()
                .setSubject(subject)
                .setVersion(origin.required(parts, "version").positive())
                .setDeleted(deleted)
                .setRegistered(RegisteredSchema.newBuilder()
                        .setId(origin.required(parts, "id").positive())
                        .setGuid(origin.required(parts, "guid").name())
                        .setSchema(schema))
                .build();
        boolean unedited = origin.required(parts, "checksum").text().equals(SchemaEntries.checksum(version));
        return new SchemaEntry(
                entry.where(),
                subject,
                schema,
                settings,
                referencedAs,
                version.getVersion(),
                deleted,
                unedited ? version : null);
    }

    private static SchemaSettings settings(YamlValue entry, Map<String, YamlValue> fields) {
        SchemaSettings.Builder settings = SchemaSettings.newBuilder();
        try {
            Optional.ofNullable(fields.get("compatibility"))
                    .ifPresent(level -> settings.setCompatibility(Compatibility.parse(level.name())));
            Optional.ofNullable(fields.get("mode")).ifPresent(mode -> settings.setMode(SchemaJson.mode(mode.name())));
        } catch (IllegalArgumentException unknown) {
            throw entry.invalid(String.valueOf(unknown.getMessage()));
        }
        Optional.ofNullable(fields.get("normalize")).ifPresent(normalize -> settings.setNormalize(normalize.bool()));
        return settings.build();
    }

    private static Schema schema(YamlValue entry, Map<String, YamlValue> fields, Path directory) {
        YamlValue file = fields.get("file");
        if ((file == null) == (fields.get("schema") == null)) {
            throw entry.invalid("give either file: PATH, or the text after schema: |");
        }
        try {
            String text = file == null ? entry.required(fields, "schema").text() : text(file, directory);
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
                                .setName(reference.required(parts, "name").text())
                                .setSubject(reference.required(parts, "subject").name())
                                .setVersion(number(parts.get("version"), -1));
                    });
            return schema.build();
        } catch (IOException | LograftException | IllegalArgumentException invalid) {
            throw entry.invalid(String.valueOf(invalid.getMessage()));
        }
    }

    private static int number(@Nullable YamlValue value, int absent) {
        return value == null ? absent : value.positive();
    }

    private static String text(YamlValue file, Path directory) throws IOException {
        Path path = directory.resolve(file.name());
        if (!Files.isReadable(path)) {
            throw file.invalid("the schema file " + path
                    + " is missing or unreadable; a relative path starts at this file's directory");
        }
        return InputFile.read(path).text();
    }

    /** Whether it was exported as this very version, deleted or not. */
    boolean is(SchemaVersion version) {
        return exported != null
                && Versions.VersionKey.of(exported).equals(Versions.VersionKey.of(version))
                && exported.getRegistered().getId() == version.getRegistered().getId()
                && exported.getRegistered()
                        .getGuid()
                        .equals(version.getRegistered().getGuid())
                && exported.getRegistered()
                        .getSchema()
                        .equals(version.getRegistered().getSchema());
    }
}
