package io.lograft.sql.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.PlainJson;
import io.lograft.schema.Resolved;
import io.lograft.schema.SubjectSchemas;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import io.lograft.schema.protobuf.ProtobufSchema;
import io.lograft.serde.SchemaRegistry;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.SchemaTypes;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.ProjectedRowData;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** Writes a relation's keys or values with a registered schema: the declared one, or one that is made from the columns. */
public final class RegistryWriter {
    /** With ksqlDB's name, its subjects can be continued. */
    private static final String AVRO_RECORD = "io.confluent.ksql.avro_schemas.KsqlDataSourceSchema";

    private final SchemaRegistry registry;
    private final String subject;
    private final SchemaType language;

    /** The type of a schema that continues the subject's versions, and so depends on them until it is registered. */
    private final @Nullable DataType struct;

    private final Schema schema;
    private RecordType type;
    private final RowType columns;
    private final ProjectedRowData projected;
    private final List<String> neverNull;
    private final boolean bare;
    private final boolean unwrapped;

    /** As in ksqlDB, a row with a NULL in a required field is skipped, instead of its query being refused. */
    private final boolean skipsNulls;

    private final JsonWriter json;
    private @Nullable Integer id;

    /** Throws {@code LograftException} if the schema cannot be read or made. It registers nothing. */
    RegistryWriter(Relation relation, boolean key, SchemaRegistry registry) {
        Encoding encoding = key ? relation.key() : relation.value();
        int[] own = key ? relation.formattedKey() : relation.indexes(Role.VALUE);
        this.registry = registry;
        unwrapped = encoding.layout().unwrapped();
        skipsNulls = encoding.layout().skipsRefusedNulls();
        subject = subject(relation.topic(), key);
        id = encoding.schemaId();
        language = encoding.format().language();
        RowType row = relation.rowType(own);
        boolean single = (key || unwrapped) && row.getFieldCount() == 1 && encoding.format() != Format.PROTOBUF;
        struct = id != null || single ? null : struct(encoding, row);
        if (id != null) {
            schema = registry.byId(id).getSchema();
        } else if (struct != null) {
            schema = SubjectSchemas.next(language, struct, subject, registry);
        } else {
            schema = PlainJson.schema(language, SchemaTypes.registered(row.getTypeAt(0)));
        }
        type = recordType(Resolved.of(schema, registry).parsed(), id == null ? null : encoding.schemaName());
        bare = encoding.layout().unwrapped() || SchemaTypes.isBare(type.dataType(), relation.rowType(own), key);
        // A declared value may repeat columns of the key.
        int[] written = key || bare
                ? own
                : IntStream.of(relation.indexes(Role.KEY, Role.VALUE))
                        .filter(i -> relation.columns().get(i).role() == Role.VALUE
                                || type.dataType()
                                        .field(relation.columns().get(i).name())
                                        .isPresent())
                        .toArray();
        columns = relation.rowType(written);
        neverNull =
                relation.table() ? relation.keys().stream().map(Column::name).toList() : List.of();
        projected = ProjectedRowData.from(written);
        json = new JsonWriter(bare ? columns.getTypeAt(0) : columns);
    }

    public static String subject(String topic, boolean key) {
        return topic + (key ? "-key" : "-value");
    }

    /** Throws {@code SqlError} if a Protobuf schema has no message of this name. */
    public static RecordType recordType(ParsedSchema schema, @Nullable String name) {
        try {
            return name != null && schema instanceof ProtobufSchema file
                    ? file.recordType(name)
                    : schema.recordType(List.of());
        } catch (RecordMismatch absent) {
            throw new SqlError(absent.getMessage());
        }
    }

    private static DataType struct(Encoding encoding, RowType columns) {
        String name = encoding.schemaName() == null && encoding.format() == Format.AVRO_SR
                ? AVRO_RECORD
                : encoding.schemaName();
        return SchemaTypes.struct(
                        columns,
                        encoding.format() != Format.PROTOBUF
                                || encoding.layout().keepsProtobufNulls())
                .with(DataType.Notes.NONE.withName(name));
    }

    /** Registers a schema that was made, unless that is done. */
    int register() {
        if (id == null && struct != null) {
            RegisteredSchema registered = SubjectSchemas.register(
                    language, struct, subject, registry, (made, version) -> registry.register(subject, made, version));
            type = recordType(Resolved.of(registered.getSchema(), registry).parsed(), null);
            id = registered.getId();
        } else if (id == null) {
            id = registry.register(subject, schema);
        }
        return id;
    }

    /** Throws {@code SqlError} if the declared schema cannot hold every row of the columns' types. */
    void requireAnyRowFits() {
        requireFits(subject, bare ? columns.getTypeAt(0) : columns, type.dataType());
    }

    private void requireFits(String name, LogicalType column, DataType field) {
        if (column instanceof RowType row && field.kind() == Kind.STRUCT) {
            row.getFields().forEach(part -> {
                DataType target = field.field(part.getName())
                        .orElseThrow(() -> mismatch("has no field " + part.getName()))
                        .type();
                if (!skipsNulls && !target.optional() && !(row.equals(columns) && neverNull.contains(part.getName()))) {
                    throw mismatch("requires the field " + part.getName() + ", so one NULL would stop this query");
                }
                requireFits(part.getName(), part.getType(), target);
            });
            field.fields().stream()
                    .filter(part ->
                            !part.type().optional() && part.type().notes().defaultValue() == null)
                    .filter(part -> row.getFieldNames().stream().noneMatch(part.name()::equalsIgnoreCase))
                    .findFirst()
                    .ifPresent(part -> {
                        throw mismatch("requires the field " + part.name() + ", for which there is no column");
                    });
        } else if ((column instanceof ArrayType && field.kind() == Kind.ARRAY)
                || (column instanceof MapType && field.kind() == Kind.MAP)) {
            requireFits(name, column.getChildren().get(column.getChildren().size() - 1), field.element());
        } else if (!SchemaTypes.logical(SchemaTypes.registered(column)).equals(SchemaTypes.logical(field))) {
            throw mismatch("has " + name + " as " + Types.shown(SchemaTypes.logical(field)) + ", not as "
                    + Types.shown(column));
        }
    }

    private SqlError mismatch(String problem) {
        return new SqlError("the schema of " + subject + " " + problem
                + "; change the columns or the schema, or write to a new topic");
    }

    /** Throws {@code SqlError} if the row does not match the schema. */
    byte @Nullable [] write(RowData row) {
        RowData part = projected.replaceRow(row);
        if (unwrapped && part.isNullAt(0)) {
            return null;
        }
        byte[] text = json.write(
                bare ? RowData.createFieldGetter(columns.getTypeAt(0), 0).getFieldOrNull(part) : part);
        try {
            return PlainJson.write(register(), type, JsonText.record(new String(text, UTF_8)));
        } catch (RecordMismatch mismatch) {
            throw new SqlError("a row does not match the schema of " + subject + ": " + mismatch.getMessage());
        }
    }
}
