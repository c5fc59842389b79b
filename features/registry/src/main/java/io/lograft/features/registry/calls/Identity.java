package io.lograft.features.registry.calls;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.Resolved;
import io.lograft.schema.VersionSource;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.util.List;
import java.util.Optional;

/** Keeps the IDs that release 0.2.0 gave, which read some texts otherwise, and keeps a rollback to it possible. */
record Identity(SchemaImage image, VersionSource source) {
    /** The fingerprint under which the registry has the schema, or is to store it. */
    ByteString fingerprint(Schema given, Resolved schema) {
        ByteString current = schema.fingerprint();
        return former(given, schema)
                .filter(former -> !former.equals(schema))
                .flatMap(former -> {
                    ByteString fingerprint = former.fingerprint();
                    return fingerprint.equals(current)
                                    || image.withFingerprint(fingerprint)
                                            .anyMatch(stored -> isFrom(stored, former, schema, current))
                            ? Optional.of(fingerprint)
                            : Optional.empty();
                })
                .orElse(current);
    }

    private Optional<Resolved> former(Schema given, Resolved schema) {
        return Resolved.typeOf(given) == SchemaType.SCHEMA_TYPE_PROTOBUF || given.getReferencesCount() > 0
                ? Resolved.former(given, source)
                : Optional.of(schema);
    }

    /** The fingerprint may also be that of another text, which really says what the former reading made of this one. */
    private boolean isFrom(StoredSchema stored, Resolved former, Resolved schema, ByteString current) {
        boolean sameNumbers = numbers(former).equals(numbers(schema));
        if (!stored.hasSchema()) {
            return sameNumbers;
        }
        return (sameNumbers
                        && stored.getSchema()
                                .getText()
                                .equals(former.toStore(true).getText()))
                || Resolved.of(stored.getSchema(), source).fingerprint().equals(current);
    }

    private static List<Integer> numbers(Resolved schema) {
        return schema.parsed() instanceof ProtobufSchema file ? file.numbers() : List.of();
    }

    /** Throws if a node that the cluster's level still allows would not read the stored form alike, unless that is stored already. */
    void requireReadable(Schema stored, Resolved schema, FeatureLevel level) {
        if (level.number() < FeatureLevel.SCHEMA_GRAMMARS
                && !Resolved.isReadAsBefore(stored, source)
                && image.withFingerprint(fingerprint(stored, schema))
                        .noneMatch(known -> known.getSchema().equals(stored))) {
            throw new LograftException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "release 0.2.0 cannot read this schema or reads it differently, so it needs feature level "
                            + FeatureLevel.SCHEMA_GRAMMARS
                            + ", and the cluster is at " + level.number()
                            + "; once all nodes are upgraded, run: lograft feature upgrade");
        }
    }
}
