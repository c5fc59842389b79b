package io.lograft.schema;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.avro.AvroSchema;
import io.lograft.schema.json.JsonSchema;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.Reading;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.Source;
import io.lograft.schema.model.Steps;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A schema that is parsed with its references. Thread-safe. */
public final class Resolved {
    private final ParsedSchema parsed;
    private final List<SchemaReference> references;
    private final List<Integer> referencedIds;
    private final long heapBytes;

    /** Why it has only the former reading, if so. */
    private final @Nullable String obsolete;

    private Resolved(References closure, SchemaType type, Reading reading, @Nullable String obsolete) {
        this.parsed = withinStack(() -> parse(type, closure, reading));
        this.references = List.copyOf(closure.direct());
        this.referencedIds = List.copyOf(closure.ids());
        this.heapBytes = parsed.heapBytes();
        this.obsolete = obsolete;
    }

    /** Throws {@link ErrorCode#INVALID_SCHEMA}, or what the source throws for another reason than a missing version. */
    public static Resolved of(Schema schema, VersionSource source) {
        try {
            return of(schema, source, Reading.CURRENT, null);
        } catch (LograftException refused) {
            if (refused.code() != ErrorCode.INVALID_SCHEMA || schema.getReferencesCount() == 0) {
                throw refused;
            }
            // A stored schema may depend on one reference that hides another.
            return former(schema, source, refused.getMessage()).orElseThrow(() -> refused);
        }
    }

    /** The schema as release 0.2.0 read it; empty if that release refused it. */
    public static Optional<Resolved> former(Schema schema, VersionSource source) {
        return former(schema, source, null);
    }

    private static Optional<Resolved> former(Schema schema, VersionSource source, @Nullable String obsolete) {
        try {
            return Optional.of(of(schema, source, Reading.FORMER, obsolete));
        } catch (LograftException refused) {
            if (refused.code() != ErrorCode.INVALID_SCHEMA) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    /** Whether release 0.2.0 parses the schema, and finds the same declarations and references in it. */
    public static boolean isReadAsBefore(Schema schema, VersionSource source) {
        Resolved current = of(schema, source);
        References closure =
                new References(schema, source, current.obsolete == null ? Reading.CURRENT : Reading.FORMER);
        return !closure.reusesName()
                && former(schema, source)
                        .filter(former -> former.fingerprint().equals(current.fingerprint()))
                        .isPresent()
                && (typeOf(schema) != SchemaType.SCHEMA_TYPE_JSON
                        || JsonSchema.resolvesAsBefore(closure.root(), closure.byName()));
    }

    private static Resolved of(Schema schema, VersionSource source, Reading reading, @Nullable String obsolete) {
        int bytes = schema.getSerializedSize();
        if (bytes > Limits.SCHEMA_BYTES_MAX) {
            throw Limits.invalid("the schema has " + bytes + " bytes, and at most " + Limits.SCHEMA_BYTES_MAX
                    + " are allowed; split it with references");
        }
        return new Resolved(new References(schema, source, reading), typeOf(schema), reading, obsolete);
    }

    public ParsedSchema parsed() {
        return parsed;
    }

    /** With version numbers instead of -1. */
    public List<SchemaReference> references() {
        return references;
    }

    /** The ID of each reference. */
    public List<Integer> referencedIds() {
        return referencedIds;
    }

    /** As {@link ParsedSchema#heapBytes}. */
    public long heapBytes() {
        return heapBytes;
    }

    public static SchemaType typeOf(Schema schema) {
        return schema.getTypeValue() == 0 ? SchemaType.SCHEMA_TYPE_AVRO : schema.getType();
    }

    private static ParsedSchema parse(SchemaType type, References closure, Reading reading) {
        String text = closure.root().text();
        if (text.isBlank() && type != SchemaType.SCHEMA_TYPE_PROTOBUF) {
            throw Limits.invalid("the schema is empty");
        }
        return switch (type) {
            case SCHEMA_TYPE_AVRO, SCHEMA_TYPE_UNSPECIFIED ->
                new AvroSchema(
                        text,
                        closure.inOrder().stream().map(Source::text).distinct().toList());
            case SCHEMA_TYPE_PROTOBUF -> new ProtobufSchema(closure.root(), reading);
            case SCHEMA_TYPE_JSON -> new JsonSchema(closure.root());
            case UNRECOGNIZED ->
                throw Limits.invalid("the schema's type is unknown; use Avro, Protobuf or JSON Schema");
        };
    }

    /** A flat text can chain any number of types by name, and the parsers recurse along them. */
    private static <T> T withinStack(Supplier<T> work) {
        try {
            return work.get();
        } catch (StackOverflowError tooDeep) {
            throw Limits.invalid(
                    "the schema's types are nested too deeply, or refer to themselves without end; simplify it");
        }
    }

    /** The schema as a registry stores it. */
    public Schema toStore(boolean normalize) {
        return Schema.newBuilder()
                .setType(parsed.type())
                .setText(normalize ? withinStack(parsed::normalized) : parsed.text())
                .addAllReferences(references)
                .build();
    }

    /** Equal for two schemas that mean the same. */
    public ByteString fingerprint() {
        Schema.Builder identity = toStore(true).toBuilder().clearReferences();
        IntStream.range(0, references.size())
                .mapToObj(i ->
                        references.get(i).toBuilder().setName(references.get(i).getName() + "#" + referencedIds.get(i)))
                .sorted(Comparator.comparing(SchemaReference.Builder::getName))
                .forEach(identity::addReferences);
        try {
            return ByteString.copyFrom(
                    MessageDigest.getInstance("SHA-256").digest(identity.build().toByteArray()));
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Throws for mistakes that only a new schema is refused for. */
    public void checkNew() {
        if (obsolete != null) {
            throw Limits.invalid(
                    obsolete + "; the schema and its references may name different versions of one schema");
        }
        if (heapBytes > Limits.HEAP_BYTES_MAX) {
            throw Limits.invalid("the schema and its references would take " + heapBytes
                    + " bytes of memory, and at most " + Limits.HEAP_BYTES_MAX + " are allowed; simplify them");
        }
        withinStack(() -> {
            parsed.checkNew();
            return parsed;
        });
    }

    /** Why this schema cannot read all records of the writer's; empty if it can. */
    public List<Incompatibility> problemsReading(Resolved writer) {
        return problemsReading(writer, Steps.UNINTERRUPTED);
    }

    /** The checkpoint runs often, and may throw to stop the comparison. */
    public List<Incompatibility> problemsReading(Resolved writer, Runnable checkpoint) {
        if (parsed.type() != writer.parsed.type()) {
            return List.of(new Incompatibility("", "SCHEMA_TYPE_CHANGED", "the schemas are in different languages"));
        }
        try {
            return withinStack(() -> parsed.problemsReading(writer.parsed, Steps.forComparison(checkpoint)));
        } catch (RecordMismatch undecided) {
            return List.of(new Incompatibility("", "UNDECIDED", String.valueOf(undecided.getMessage())));
        }
    }
}
