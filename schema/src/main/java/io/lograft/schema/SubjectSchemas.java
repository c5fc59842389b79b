package io.lograft.schema;

import com.google.protobuf.Descriptors.Descriptor;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.model.DataType;
import io.lograft.schema.protobuf.ProtoGenerator;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Generates a schema that continues the versions of a subject. Only Protobuf needs that, for the numbers of its fields. */
public final class SubjectSchemas {
    private SubjectSchemas() {}

    /** The schema with which records of this type are written to the subject. Throws {@link LograftException}. */
    public static Schema next(SchemaType language, DataType type, String subject, VersionSource source) {
        if (language != SchemaType.SCHEMA_TYPE_PROTOBUF) {
            return PlainJson.schema(language, type);
        }
        List<Descriptor> earlier = new ArrayList<>();
        Optional<SchemaVersion> latest = find(subject, -1, source);
        for (int number = latest.map(SchemaVersion::getVersion).orElse(0); number > 0; number--) {
            Optional<Resolved> version = find(subject, number, source)
                    .map(found -> Resolved.of(found.getRegistered().getSchema(), source));
            if (version.isPresent()
                    && version.get().parsed() instanceof ProtobufSchema file
                    && !file.descriptor().getMessageTypes().isEmpty()) {
                Descriptor message = file.descriptor().getMessageTypes().get(0);
                // Records of an old shape come again after a restart, and must not add a version.
                Schema alike = protobuf(type, List.of(message));
                if (Resolved.of(alike, source)
                        .fingerprint()
                        .equals(version.get().fingerprint())) {
                    return alike;
                }
                earlier.add(message);
            }
        }
        return protobuf(type, earlier);
    }

    private static Schema protobuf(DataType type, List<Descriptor> earlier) {
        return Schema.newBuilder()
                .setType(SchemaType.SCHEMA_TYPE_PROTOBUF)
                .setText(ProtoGenerator.text(type, earlier))
                .build();
    }

    private static Optional<SchemaVersion> find(String subject, int version, VersionSource source) {
        try {
            return Optional.of(source.version(subject, version));
        } catch (LograftException failure) {
            if (failure.code() != ErrorCode.UNKNOWN_SUBJECT && failure.code() != ErrorCode.UNKNOWN_SCHEMA_VERSION) {
                throw failure;
            }
            return Optional.empty();
        }
    }
}
