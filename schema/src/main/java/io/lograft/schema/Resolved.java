package io.lograft.schema;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.avro.AvroSchema;
import io.lograft.schema.json.JsonSchema;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A schema that is parsed with its references.
 *
 * @param references with version numbers instead of -1
 * @param referencedIds the ID of each reference
 * @param textBytes the size of its text and of all that it references
 */
public record Resolved(
        ParsedSchema parsed, List<SchemaReference> references, List<Integer> referencedIds, int textBytes) {
    private static final int REFERENCES_MAX = 500;
    private static final int TEXTS_BYTES_MAX = 2 * Limits.SCHEMA_BYTES_MAX;

    /** Throws {@link ErrorCode#INVALID_SCHEMA}, or what the source throws for another reason than a missing version. */
    public static Resolved of(Schema schema, VersionSource source) {
        int bytes = schema.getSerializedSize();
        if (bytes > Limits.SCHEMA_BYTES_MAX) {
            throw Limits.invalid("the schema has " + bytes + " bytes, and at most " + Limits.SCHEMA_BYTES_MAX
                    + " are allowed; split it with references");
        }
        Closure closure = new Closure(source, typeOf(schema), bytes);
        List<SchemaReference> references = new ArrayList<>();
        List<Integer> ids = new ArrayList<>();
        for (SchemaReference reference : schema.getReferencesList()) {
            if (closure.found.containsKey(reference.getName())) {
                throw Limits.invalid(
                        "two references have the name " + Values.shown(reference.getName()) + "; remove one");
            }
            SchemaVersion version = closure.find(reference);
            references.add(SchemaReference.newBuilder()
                    .setName(reference.getName())
                    .setSubject(reference.getSubject())
                    .setVersion(version.getVersion())
                    .build());
            ids.add(version.getRegistered().getId());
        }
        references.forEach(closure::visit);
        return new Resolved(
                withinStack(() -> parse(closure.type, schema.getText(), closure.texts)),
                references,
                ids,
                closure.bytes);
    }

    public static SchemaType typeOf(Schema schema) {
        return schema.getTypeValue() == 0 ? SchemaType.SCHEMA_TYPE_AVRO : schema.getType();
    }

    private static ParsedSchema parse(SchemaType type, String text, Map<String, String> referenced) {
        if (text.isBlank() && type != SchemaType.SCHEMA_TYPE_PROTOBUF) {
            throw Limits.invalid("the schema is empty");
        }
        return switch (type) {
            case SCHEMA_TYPE_AVRO, SCHEMA_TYPE_UNSPECIFIED ->
                new AvroSchema(text, new LinkedHashSet<>(referenced.values()));
            case SCHEMA_TYPE_PROTOBUF -> new ProtobufSchema(text, referenced);
            case SCHEMA_TYPE_JSON -> new JsonSchema(text, referenced);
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
        withinStack(() -> {
            parsed.checkNew();
            return parsed;
        });
    }

    /** Why this schema cannot read all records of the writer's; empty if it can. */
    public List<Incompatibility> problemsReading(Resolved writer) {
        if (parsed.type() != writer.parsed.type()) {
            return List.of(new Incompatibility("", "SCHEMA_TYPE_CHANGED", "the schemas are in different languages"));
        }
        return withinStack(() -> parsed.problemsReading(writer.parsed));
    }

    /** All that a schema references, also indirectly. Of two references with one name, the nearer one counts. */
    private static final class Closure {
        final VersionSource source;
        final SchemaType type;
        final Map<String, SchemaVersion> found = new HashMap<>();
        final Set<String> visited = new HashSet<>();
        final Map<String, String> texts = new LinkedHashMap<>();
        int bytes;

        Closure(VersionSource source, SchemaType type, int bytes) {
            this.source = source;
            this.type = type;
            this.bytes = bytes;
        }

        SchemaVersion find(SchemaReference reference) {
            SchemaVersion version = found.get(reference.getName());
            if (version != null) {
                return version;
            }
            try {
                version = source.version(reference.getSubject(), reference.getVersion());
            } catch (LograftException failure) {
                boolean missing = failure.code() == ErrorCode.UNKNOWN_SUBJECT
                        || failure.code() == ErrorCode.UNKNOWN_SCHEMA_VERSION;
                throw missing
                        ? Limits.invalid("the reference " + Values.shown(reference.getName()) + " is invalid: "
                                + failure.getMessage())
                        : failure;
            }
            Schema schema = version.getRegistered().getSchema();
            if (typeOf(schema) != type) {
                throw Limits.invalid(
                        "the reference " + Values.shown(reference.getName()) + " is a schema in another language");
            }
            found.put(reference.getName(), version);
            bytes += schema.getSerializedSize();
            if (found.size() > REFERENCES_MAX || bytes > TEXTS_BYTES_MAX) {
                throw Limits.invalid("the schema and what it references have more than " + REFERENCES_MAX + " parts or "
                        + TEXTS_BYTES_MAX + " bytes; reference fewer schemas");
            }
            return version;
        }

        void visit(SchemaReference reference) {
            if (visited.add(reference.getName())) {
                Schema schema = find(reference).getRegistered().getSchema();
                schema.getReferencesList().forEach(this::visit);
                texts.put(reference.getName(), schema.getText());
            }
        }
    }
}
