package io.lograft.schema;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.model.DataType;
import io.lograft.schema.protobuf.ProtoGenerator;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntBiFunction;

/** Generates a schema that continues the versions of a subject. Only Protobuf needs that, for the numbers of its fields. */
public final class SubjectSchemas {
    private SubjectSchemas() {}

    private record Version(int number, ByteString fingerprint, Descriptor message) {}

    /** The schema with which records of this type are written to the subject. Throws {@link LograftException}. */
    public static Schema next(SchemaType language, DataType type, String subject, VersionSource source) {
        return language == SchemaType.SCHEMA_TYPE_PROTOBUF
                ? next(type, subject, versions(subject, source.versionNumbers(subject), source), source)
                : PlainJson.schema(language, type);
    }

    /**
     * Registers the {@link #next} schema, and returns it with its ID. New field numbers are free only until another writer adds a
     * version, so {@code registry} also gets the number that the version must have, or 0 for any.
     */
    public static RegisteredSchema register(
            SchemaType language,
            DataType type,
            String subject,
            VersionSource source,
            ToIntBiFunction<Schema, Integer> registry) {
        if (language != SchemaType.SCHEMA_TYPE_PROTOBUF) {
            return register(PlainJson.schema(language, type), 0, registry);
        }
        while (true) {
            List<Integer> numbers = source.versionNumbers(subject);
            int highest = numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1);
            List<Version> versions = versions(subject, numbers, source);
            Schema schema = next(type, subject, versions, source);
            boolean known = versions.stream()
                    .map(Version::fingerprint)
                    .anyMatch(Resolved.of(schema, source).fingerprint()::equals);
            try {
                return register(schema, known ? 0 : highest + 1, registry);
            } catch (LograftException refused) {
                if (source.versionNumbers(subject).equals(numbers)) {
                    throw refused;
                }
            }
        }
    }

    private static RegisteredSchema register(Schema schema, int version, ToIntBiFunction<Schema, Integer> registry) {
        return RegisteredSchema.newBuilder()
                .setId(registry.applyAsInt(schema, version))
                .setSchema(schema)
                .build();
    }

    /** Records of an old shape come again after a restart, and must not add a version. */
    private static Schema next(DataType type, String subject, List<Version> versions, VersionSource source) {
        int latest = source.find(subject, -1).map(SchemaVersion::getVersion).orElse(0);
        // The versions after the latest are soft-deleted, so they go last.
        for (Version version : versions.stream()
                .sorted(Comparator.comparing(each -> each.number > latest))
                .toList()) {
            Schema alike = protobuf(type, List.of(version));
            if (Resolved.of(alike, source).fingerprint().equals(version.fingerprint)) {
                return alike;
            }
        }
        return protobuf(type, versions);
    }

    /** The newest first, with the soft-deleted ones, whose records may still be in the topic. */
    private static List<Version> versions(String subject, List<Integer> numbers, VersionSource source) {
        List<Version> versions = new ArrayList<>();
        for (int number : numbers) {
            Optional<Resolved> version = source.find(subject, number)
                    .map(found -> Resolved.of(found.getRegistered().getSchema(), source));
            if (version.isPresent()
                    && version.get().parsed() instanceof ProtobufSchema file
                    && !file.descriptor().getMessageTypes().isEmpty()) {
                versions.add(
                        0,
                        new Version(
                                number,
                                version.get().fingerprint(),
                                file.descriptor().getMessageTypes().get(0)));
            }
        }
        return versions;
    }

    private static Schema protobuf(DataType type, List<Version> earlier) {
        return Schema.newBuilder()
                .setType(SchemaType.SCHEMA_TYPE_PROTOBUF)
                .setText(ProtoGenerator.text(
                        type, earlier.stream().map(Version::message).toList()))
                .build();
    }
}
