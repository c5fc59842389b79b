package io.lograft.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.lograft.base.text.Values;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Field;
import io.lograft.schema.model.DataType.Form;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.PlainTimes;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the Avro schema of a {@link DataType} as Confluent's converter does, so that a subject of that converter can be continued. */
public final class AvroGenerator {
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{Nd}_]*");

    /** The types of the records that have a name so far. */
    private final Map<String, DataType> defined = new HashMap<>();

    private AvroGenerator() {}

    public static String text(DataType type) {
        return new AvroGenerator().schema(type).toString();
    }

    private JsonNode schema(DataType type) {
        JsonNode required = required(type);
        // A default belongs to the first branch.
        return type.optional()
                ? JsonText.MAPPER.createArrayNode().add("null").insert(defaultOf(type) == null ? 1 : 0, required)
                : required;
    }

    private JsonNode required(DataType type) {
        ObjectNode schema = JsonText.MAPPER.createObjectNode();
        switch (type.kind()) {
            case STRUCT -> {
                return record(type, Objects.requireNonNullElse(type.notes().name(), AvroTypes.UNNAMED));
            }
            case BOOLEAN, STRING, BYTES -> schema.put("type", type.kind().name().toLowerCase(Locale.ROOT));
            case ANY -> schema.put("type", "string");
            case INT8, INT16 ->
                schema.put("type", "int").put("connect.type", type.kind().name().toLowerCase(Locale.ROOT));
            case INT32 -> schema.put("type", "int");
            case INT64 -> schema.put("type", "long");
            case FLOAT32 -> schema.put("type", "float");
            case FLOAT64 -> schema.put("type", "double");
            case DECIMAL ->
                schema.put("type", "bytes")
                        .put("logicalType", "decimal")
                        .put("precision", type.precision())
                        .put("scale", type.scale());
            case DATE -> schema.put("type", "int").put("logicalType", "date");
            case TIME -> schema.put("type", "int").put("logicalType", "time-millis");
            case TIMESTAMP -> schema.put("type", "long").put("logicalType", "timestamp-millis");
            case ARRAY ->
                schema.put("type", "array")
                        .set("items", type.form() == Form.ENTRIES ? entry(type) : schema(type.element()));
            case MAP -> schema.put("type", "map").set("values", schema(type.element()));
        }
        annotate(type, schema);
        return schema.size() == 1 ? schema.get("type") : schema;
    }

    private JsonNode entry(DataType entries) {
        JsonNode entry = record(entries.element(), AvroTypes.MAP_ENTRY);
        return entry instanceof ObjectNode definition ? definition.put("connect.internal.type", "MapEntry") : entry;
    }

    private static void annotate(DataType type, ObjectNode schema) {
        type.notes().write(schema);
        if (type.notes().doc() != null) {
            schema.put("connect.doc", type.notes().doc());
        }
        if (defaultOf(type) != null) {
            schema.set("connect.default", defaultOf(type));
        }
        if (type.notes().name() != null) {
            schema.put("connect.name", type.notes().name());
        }
    }

    private JsonNode record(DataType type, String wanted) {
        String base = Stream.of(wanted.split("\\.", -1))
                .map(part -> part.replaceAll("[^A-Za-z0-9_]", "_").replaceFirst("^(?=[0-9]|$)", "_"))
                .collect(Collectors.joining("."));
        DataType definition = DataType.struct(type.fields());
        String name = base;
        for (int number = 2; defined.containsKey(name); number++) {
            if (definition.equals(defined.get(name)) && !base.equals(AvroTypes.UNNAMED)) {
                return TextNode.valueOf(name);
            }
            name = base + number;
        }
        defined.put(name, definition);
        int dot = name.lastIndexOf('.');
        ObjectNode record =
                JsonText.MAPPER.createObjectNode().put("type", "record").put("name", name.substring(dot + 1));
        // Without a namespace of its own, it would be in that of the enclosing record.
        record.put("namespace", name.substring(0, Math.max(dot, 0)));
        ArrayNode fields = record.putArray("fields");
        type.fields().forEach(field -> field(field, fields.addObject()));
        annotate(type, record);
        return record;
    }

    private void field(Field field, ObjectNode into) {
        if (!NAME.matcher(field.name()).matches()) {
            throw Limits.invalid("Avro cannot name a field " + Values.shown(field.name())
                    + "; rename it to letters, digits and underscores");
        }
        into.put("name", field.name()).set("type", schema(field.type()));
        if (field.type().optional() || defaultOf(field.type()) != null) {
            into.set("default", defaultOf(field.type()));
        }
    }

    /** In the encoding of Avro's defaults. */
    private static @Nullable JsonNode defaultOf(DataType type) {
        JsonNode plain = type.notes().defaultValue();
        if (plain == null) {
            return null;
        }
        return switch (type.kind()) {
            case BYTES -> bytes(Base64.getDecoder().decode(plain.asText()));
            case DECIMAL ->
                bytes(plain.decimalValue()
                        .setScale(type.scale(), RoundingMode.HALF_UP)
                        .unscaledValue()
                        .toByteArray());
            case DATE, TIME, TIMESTAMP -> LongNode.valueOf(PlainTimes.number(type, plain));
            case FLOAT32, FLOAT64 -> plain.isNumber() ? plain : null;
            case ARRAY, MAP -> plain.isEmpty() ? plain : null;
            case STRUCT -> null;
            default -> plain;
        };
    }

    private static JsonNode bytes(byte[] bytes) {
        return TextNode.valueOf(new String(bytes, StandardCharsets.ISO_8859_1));
    }
}
