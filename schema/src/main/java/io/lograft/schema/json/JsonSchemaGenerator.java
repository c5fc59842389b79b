package io.lograft.schema.json;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Field;
import io.lograft.schema.model.DataType.Form;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.JsonText;
import java.util.Locale;

/** Writes the JSON Schema of a {@link DataType}. Its objects are closed, because otherwise no field could be added later. */
public final class JsonSchemaGenerator {
    private JsonSchemaGenerator() {}

    public static String text(DataType type) {
        return schema(type).toString();
    }

    private static ObjectNode schema(DataType type) {
        ObjectNode schema = required(type);
        if (!type.optional()) {
            return schema;
        }
        ObjectNode nullable = JsonText.MAPPER.createObjectNode();
        ArrayNode branches = nullable.putArray("oneOf");
        branches.addObject().put("type", "null");
        branches.add(schema);
        return nullable;
    }

    private static ObjectNode required(DataType type) {
        ObjectNode schema = JsonText.MAPPER.createObjectNode();
        String kind = type.kind().name().toLowerCase(Locale.ROOT);
        if (type.notes().name() != null) {
            schema.put("title", type.notes().name());
        }
        if (type.notes().doc() != null) {
            schema.put("description", type.notes().doc());
        }
        type.notes().write(schema);
        switch (type.kind()) {
            case BOOLEAN -> schema.put("type", "boolean");
            case STRING, ANY -> schema.put("type", "string");
            case BYTES -> schema.put("type", "string").put("connect.type", kind);
            case INT8, INT16, INT32, INT64 -> schema.put("type", "integer").put("connect.type", kind);
            case FLOAT32, FLOAT64 -> schema.put("type", "number").put("connect.type", kind);
            case DECIMAL ->
                logical(schema, "Decimal", "number", "bytes")
                        .withObjectProperty("connect.parameters")
                        .put("scale", "" + type.scale())
                        .put("connect.decimal.precision", "" + type.precision());
            case DATE -> logical(schema, "Date", "integer", "int32");
            case TIME -> logical(schema, "Time", "integer", "int32");
            case TIMESTAMP -> logical(schema, "Timestamp", "integer", "int64");
            case ARRAY -> schema.put("type", "array").set("items", schema(type.element()));
            case MAP -> schema.put("type", "object").set("additionalProperties", schema(type.element()));
            case STRUCT -> struct(type, schema);
        }
        return type.kind() == Kind.MAP || type.form() == Form.ENTRIES ? schema.put("connect.type", "map") : schema;
    }

    private static ObjectNode logical(ObjectNode schema, String name, String type, String connectType) {
        return schema.put("type", type)
                .put("title", JsonTypes.LOGICAL + name)
                .put("connect.version", 1)
                .put("connect.type", connectType);
    }

    private static void struct(DataType type, ObjectNode schema) {
        ObjectNode properties =
                schema.put("type", "object").put("additionalProperties", false).putObject("properties");
        for (Field field : type.fields()) {
            properties.set(field.name(), schema(field.type()).put("connect.index", properties.size()));
            if (!field.type().optional() && field.type().notes().defaultValue() == null) {
                schema.withArrayProperty("required").add(field.name());
            }
        }
    }
}
