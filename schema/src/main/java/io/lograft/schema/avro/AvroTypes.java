package io.lograft.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Field;
import io.lograft.schema.model.DataType.Form;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.DataType.Notes;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.Steps;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** The {@link DataType} of an Avro schema, with the annotations of Confluent's converter. */
final class AvroTypes {
    static final String UNNAMED = "io.confluent.connect.avro.ConnectDefault";
    static final String MAP_ENTRY = "io.confluent.connect.avro.MapEntry";

    private final Set<String> enclosing = new HashSet<>();
    private final DataType.Budget budget = new DataType.Budget();

    private AvroTypes() {}

    static DataType of(Schema schema) {
        return new AvroTypes().type(schema, 0);
    }

    private DataType type(Schema schema, int depth) {
        budget.take();
        if (schema.isUnion()) {
            return union(schema, depth);
        }
        JsonNode properties = JsonText.MAPPER.valueToTree(schema.getObjectProps().entrySet().stream()
                .filter(property ->
                        property.getKey().matches("connect\\.(version|parameters)") && isText(property.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        boolean named =
                schema.getType() == Schema.Type.RECORD && !schema.getFullName().startsWith(UNNAMED);
        String name =
                schema.getProp("connect.name") == null && named ? schema.getFullName() : schema.getProp("connect.name");
        return shape(schema, Steps.deeper(depth)).with(Notes.read(properties, name, schema.getProp("connect.doc")));
    }

    private static boolean isText(Object property) {
        return property instanceof Integer
                || (property instanceof Map<?, ?> map && map.values().stream().allMatch(String.class::isInstance));
    }

    private DataType shape(Schema schema, int depth) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return DataType.decimal(decimal.getPrecision(), decimal.getScale());
        }
        return switch (schema.getType()) {
            case RECORD -> record(schema, depth);
            case ARRAY -> {
                Schema element = schema.getElementType();
                boolean entries = element.getType() == Schema.Type.RECORD
                        && element.getField("key") != null
                        && element.getField("value") != null
                        && (element.getFullName().equals(MAP_ENTRY)
                                || "MapEntry".equals(element.getProp("connect.internal.type")));
                yield DataType.of(Kind.ARRAY, type(element, depth)).in(entries ? Form.ENTRIES : Form.PLAIN);
            }
            case MAP -> DataType.of(Kind.MAP, type(schema.getValueType(), depth));
            case STRING, ENUM -> DataType.of(Kind.STRING);
            case BYTES, FIXED -> DataType.of(Kind.BYTES);
            case INT, LONG -> integer(schema);
            case FLOAT -> DataType.of(Kind.FLOAT32);
            case DOUBLE -> DataType.of(Kind.FLOAT64);
            case BOOLEAN -> DataType.of(Kind.BOOLEAN);
            case NULL, UNION -> DataType.of(Kind.ANY).orNull(true);
        };
    }

    private static DataType integer(Schema schema) {
        String logical =
                schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
        int digits = logical.endsWith("-nanos") ? 9 : logical.endsWith("-micros") ? 6 : 3;
        if (logical.equals("date")) {
            return DataType.of(Kind.DATE);
        }
        if (logical.startsWith("time-")) {
            return DataType.of(Kind.TIME).withDigits(digits, 0);
        }
        if (logical.contains("timestamp-")) {
            return DataType.of(Kind.TIMESTAMP)
                    .withDigits(digits, 0)
                    .in(logical.startsWith("local-") ? Form.LOCAL : Form.PLAIN);
        }
        return DataType.of(
                schema.getType() == Schema.Type.LONG
                        ? Kind.INT64
                        : DataType.narrowed(Kind.INT32, schema.getProp("connect.type")));
    }

    private DataType record(Schema schema, int depth) {
        if (!enclosing.add(schema.getFullName())) {
            return DataType.of(Kind.ANY);
        }
        List<Field> fields = new ArrayList<>();
        for (Schema.Field field : schema.getFields()) {
            DataType type = type(field.schema(), depth);
            fields.add(new Field(field.name(), type.with(type.notes().withDefault(defaultOf(field, type))), false));
        }
        enclosing.remove(schema.getFullName());
        return DataType.struct(fields);
    }

    /** Only of a scalar. */
    private static @Nullable JsonNode defaultOf(Schema.Field field, DataType type) {
        if (!field.hasDefaultValue()
                || !type.fields().isEmpty()
                || type.kind() == Kind.ANY
                || type.kind() == Kind.STRUCT) {
            return null;
        }
        try {
            Schema holder =
                    Schema.createRecord("Default", null, null, false, List.of(new Schema.Field(field, field.schema())));
            JsonNode value = JsonText.record(AvroSchema.toJson(
                            holder, ByteBuffer.wrap(AvroWriter.write(holder, JsonText.MAPPER.createObjectNode()))))
                    .path(field.name());
            return value.isNull() ? null : value;
        } catch (RecordMismatch | AvroRuntimeException invalid) {
            // Old schemas are accepted with invalid defaults.
            return null;
        }
    }

    private DataType union(Schema schema, int depth) {
        List<Schema> branches = schema.getTypes().stream()
                .filter(branch -> branch.getType() != Schema.Type.NULL)
                .toList();
        if (branches.size() <= 1) {
            return (branches.isEmpty() ? DataType.of(Kind.ANY) : type(branches.get(0), depth))
                    .orNull(schema.isNullable());
        }
        Map<String, Long> uses =
                branches.stream().collect(Collectors.groupingBy(Schema::getName, Collectors.counting()));
        Predicate<Schema> unique = branch -> uses.getOrDefault(branch.getName(), 0L) == 1;
        return DataType.struct(branches.stream()
                        .map(branch -> new Field(
                                unique.test(branch)
                                        ? branch.getName()
                                        : branch.getFullName().replace('.', '_'),
                                type(branch, depth).orNull(true),
                                true,
                                branch.getFullName()))
                        .toList())
                .with(Notes.NONE.withName("io.confluent.connect.avro.Union"))
                .orNull(schema.isNullable());
    }
}
