package io.lograft.connect.converter;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Form;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.DataType.Notes;
import io.lograft.schema.model.Steps;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** Converts between Connect's schemas and the types of registered ones. */
final class ConnectTypes {
    private static final String PRECISION = "connect.decimal.precision";

    /** As in Confluent's converters. */
    private static final int PRECISION_DEFAULT = 64;

    private ConnectTypes() {}

    static DataType type(Schema schema) {
        return type(schema, 0);
    }

    private static DataType type(Schema schema, int depth) {
        Map<String, String> parameters = Objects.requireNonNullElse(schema.parameters(), Map.of());
        DataType shape = switch (String.valueOf(schema.name())) {
            case Decimal.LOGICAL_NAME -> decimal(parameters);
            case Date.LOGICAL_NAME -> DataType.of(Kind.DATE);
            case Time.LOGICAL_NAME -> DataType.of(Kind.TIME);
            case Timestamp.LOGICAL_NAME -> DataType.of(Kind.TIMESTAMP);
            default -> shape(schema, Steps.deeper(depth));
        };
        JsonNode absent = schema.defaultValue() == null || shape.kind() == Kind.STRUCT
                ? null
                : ConnectValues.json(shape, schema.defaultValue());
        return shape.orNull(schema.isOptional())
                .with(new Notes(schema.name(), schema.version(), schema.doc(), parameters, absent));
    }

    private static DataType decimal(Map<String, String> parameters) {
        int scale = Integer.parseInt(parameters.getOrDefault(Decimal.SCALE_FIELD, "0"));
        String precision = parameters.get(PRECISION);
        // Avro has no negative scale, and none above the precision.
        int digits = (precision == null ? PRECISION_DEFAULT : Integer.parseInt(precision)) - Math.min(0, scale);
        return DataType.decimal(Math.max(digits, scale), Math.max(0, scale));
    }

    private static DataType shape(Schema schema, int depth) {
        return switch (schema.type()) {
            case ARRAY -> DataType.of(Kind.ARRAY, type(schema.valueSchema(), depth));
            case MAP ->
                schema.keySchema().type() == Schema.Type.STRING
                                && !schema.keySchema().isOptional()
                        ? DataType.of(Kind.MAP, type(schema.valueSchema(), depth))
                        : DataType.of(
                                        Kind.ARRAY,
                                        DataType.struct(List.of(
                                                new DataType.Field("key", type(schema.keySchema(), depth), false),
                                                new DataType.Field("value", type(schema.valueSchema(), depth), false))))
                                .in(Form.ENTRIES);
            case STRUCT ->
                DataType.struct(schema.fields().stream()
                        .map(field -> new DataType.Field(field.name(), type(field.schema(), depth), false))
                        .toList());
            default -> DataType.of(Kind.valueOf(schema.type().name()));
        };
    }

    static Schema schema(DataType type) {
        SchemaBuilder schema = builder(type);
        Notes notes = type.notes();
        // The name of a logical type would promise another class of values.
        if (schema.name() == null
                && notes.name() != null
                && !notes.name().startsWith("org.apache.kafka.connect.data.")) {
            schema.name(notes.name());
        }
        if (schema.version() == null && notes.version() != null) {
            schema.version(notes.version());
        }
        if (notes.doc() != null) {
            schema.doc(notes.doc());
        }
        notes.parameters().forEach((name, value) -> {
            if (type.kind() != Kind.DECIMAL || !name.equals(Decimal.SCALE_FIELD)) {
                schema.parameter(name, value);
            }
        });
        if (type.optional()) {
            schema.optional();
        }
        return (notes.defaultValue() == null
                        ? schema
                        : schema.defaultValue(ConnectValues.value(type, schema, notes.defaultValue())))
                .build();
    }

    private static SchemaBuilder builder(DataType type) {
        return switch (type.kind()) {
            case ANY -> SchemaBuilder.string();
            case DECIMAL -> {
                SchemaBuilder decimal = type.precision() == 0 ? SchemaBuilder.string() : Decimal.builder(type.scale());
                yield type.precision() == 0 || type.precision() == PRECISION_DEFAULT
                        ? decimal
                        : decimal.parameter(PRECISION, "" + type.precision());
            }
            case DATE -> Date.builder();
            // Connect's times have only milliseconds.
            case TIME -> type.precision() > 3 ? SchemaBuilder.int64() : Time.builder();
            case TIMESTAMP -> type.precision() > 3 ? SchemaBuilder.int64() : Timestamp.builder();
            case ARRAY -> {
                Schema element = schema(type.element());
                yield type.form() == Form.ENTRIES
                        ? SchemaBuilder.map(
                                element.field("key").schema(),
                                element.field("value").schema())
                        : SchemaBuilder.array(element);
            }
            case MAP -> SchemaBuilder.map(Schema.STRING_SCHEMA, schema(type.element()));
            case STRUCT -> {
                SchemaBuilder struct = SchemaBuilder.struct();
                type.fields().forEach(field -> struct.field(field.name(), schema(field.type())));
                yield struct;
            }
            default -> SchemaBuilder.type(Schema.Type.valueOf(type.kind().name()));
        };
    }
}
