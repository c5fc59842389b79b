package io.lograft.sql.catalog;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Resolved;
import io.lograft.schema.SchemaSource;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.RecordType;
import io.lograft.serde.SchemaRegistry;
import io.lograft.sql.format.RegistryWriter;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.SchemaTypes;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The subject of a topic's keys or values. The server asks with its own login, so this finds only the subject's own schemas, which
 * whoever may use the topic may see.
 */
public record TopicSubject(SchemaRegistry registry, String topic, boolean key) implements SchemaSource {
    /** Also on a cluster without a registry, and with a Kafka login that gRPC lacks. */
    private static final Set<ErrorCode> ABSENT = Set.of(
            ErrorCode.UNKNOWN_SUBJECT,
            ErrorCode.UNKNOWN_SCHEMA_VERSION,
            ErrorCode.UNSUPPORTED_VERSION,
            ErrorCode.INVALID_CONFIG);

    public String name() {
        return RegistryWriter.subject(topic, key);
    }

    /** The encoding with the latest schema, if there is one. */
    public Optional<Encoding> latest() {
        try {
            RegisteredSchema latest = registry.version(name(), -1).getRegistered();
            Format format = Format.of(Resolved.typeOf(latest.getSchema()));
            return Optional.of(Encoding.of(format).registered(format, latest.getId()));
        } catch (LograftException failure) {
            if (ABSENT.contains(failure.code())) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** A declared encoding with its schema, if it has one. AVRO uses the registry only then. */
    public Encoding bind(Encoding declared) {
        Format format = declared.format() == Format.AVRO ? Format.AVRO_SR : declared.format();
        if (!format.usesRegistry() || declared.avroSchema() != null) {
            return declared;
        }
        Integer id = declared.schemaId();
        Optional<Encoding> found = id == null
                ? latest()
                : Optional.of(declared.registered(Format.of(Resolved.typeOf(byId(id).getSchema())), id));
        if (found.isPresent() && found.get().format().language() != format.language()) {
            throw new SqlError("the format is " + declared.format() + ", but the subject " + name()
                    + " is in the format " + found.get().format() + "; declare that");
        }
        return found.map(own -> declared.registered(format, own.schemaId())).orElse(declared);
    }

    /** The columns of the encoding's schema; empty if it has none. */
    public List<Column> columns(Encoding encoding) {
        Integer id = encoding.schemaId();
        if (id == null) {
            return List.of();
        }
        DataType type = recordType(id, encoding).dataType();
        if (encoding.format().isDebezium() && !key) {
            type = type.field("after")
                    .orElseThrow(() -> new SqlError("the subject " + name()
                            + " has no field after, so it is not of Debezium's change events; use the format AVRO"))
                    .type();
        }
        if (key
                ? encoding.layout().readsKeyAsOneColumn() && encoding.format() != Format.PROTOBUF
                : encoding.layout().unwrapped()) {
            return List.of(Column.of(
                    key ? "ROWKEY" : "ROWVAL", SchemaTypes.logical(type), key ? Column.Role.KEY : Column.Role.VALUE));
        }
        return key
                ? SchemaTypes.columns(type, "ROWKEY", Column.Role.KEY)
                : SchemaTypes.columns(type, "value", Column.Role.VALUE);
    }

    /** For a new version that is made from columns. It keeps the record's name, without which it would be incompatible. */
    public Encoding successor(Encoding bound) {
        String name =
                recordType(Objects.requireNonNull(bound.schemaId()), bound).name();
        return new Encoding(
                bound.format(), bound.delimiter(), null, null, name.isEmpty() ? null : name, bound.options());
    }

    private RecordType recordType(int id, Encoding encoding) {
        return RegistryWriter.recordType(
                Resolved.of(registry.byId(id).getSchema(), registry).parsed(), encoding.schemaName());
    }

    @Override
    public RegisteredSchema byId(int id) {
        return own(() -> registry.byId(id), "ID " + id);
    }

    @Override
    public RegisteredSchema byGuid(UUID guid) {
        return own(() -> registry.byGuid(guid), "GUID " + guid);
    }

    private RegisteredSchema own(Supplier<RegisteredSchema> lookup, String shown) {
        try {
            RegisteredSchema found = lookup.get();
            registry.lookup(name(), found.getSchema());
            return found;
        } catch (LograftException failure) {
            throw failure.code().retriable()
                    ? failure
                    : new LograftException(
                            ErrorCode.UNKNOWN_SCHEMA,
                            "the subject " + name() + " has no schema with the " + shown
                                    + "; see `lograft schema list`");
        }
    }

    @Override
    public SchemaVersion version(String subject, int version) {
        return registry.version(subject, version);
    }
}
