package io.lograft.connect.converter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Form;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.PlainTimes;
import io.lograft.schema.model.RecordMismatch;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/** Converts between Connect's values and plain JSON. */
final class ConnectValues {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final long MILLIS_PER_DAY = TimeUnit.DAYS.toMillis(1);

    private static final int SCALE_MAX = 1_000;

    private ConnectValues() {}

    /** The type is that of the value's own schema. A null stays null, also if its optional field has a default. */
    static JsonNode json(DataType type, @Nullable Object value) {
        if (value == null) {
            return type.optional()
                    ? NODES.nullNode()
                    : Objects.requireNonNullElse(type.notes().defaultValue(), NODES.nullNode());
        }
        return switch (type.kind()) {
            case BOOLEAN -> NODES.booleanNode((Boolean) value);
            case INT8, INT16, INT32, INT64 -> NODES.numberNode(((Number) value).longValue());
            case FLOAT32 -> NODES.numberNode(((Number) value).floatValue());
            case FLOAT64 -> NODES.numberNode(((Number) value).doubleValue());
            case STRING, ANY -> NODES.textNode(value.toString());
            case BYTES ->
                NODES.textNode(Base64.getEncoder()
                        .encodeToString(value instanceof ByteBuffer buffer ? Utils.toArray(buffer) : (byte[]) value));
            case DECIMAL -> DecimalNode.valueOf((BigDecimal) value);
            case DATE, TIME, TIMESTAMP -> {
                long millis = Timestamp.fromLogical(Timestamp.SCHEMA, (Date) value);
                yield NODES.textNode(PlainTimes.text(
                        type.kind(), type.kind() == Kind.DATE ? Math.floorDiv(millis, MILLIS_PER_DAY) : millis));
            }
            case ARRAY -> array(type.element(), value);
            case MAP -> {
                ObjectNode map = NODES.objectNode();
                ((Map<?, ?>) value).forEach((key, element) -> map.set((String) key, json(type.element(), element)));
                yield map;
            }
            case STRUCT -> {
                ObjectNode struct = NODES.objectNode();
                type.fields()
                        .forEach(field -> struct.set(
                                field.name(), json(field.type(), ((Struct) value).getWithoutDefault(field.name()))));
                yield struct;
            }
        };
    }

    private static JsonNode array(DataType element, Object value) {
        ArrayNode array = NODES.arrayNode();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, mapped) -> array.addObject()
                    .<ObjectNode>set("key", json(element.fields().get(0).type(), key))
                    .set("value", json(element.fields().get(1).type(), mapped)));
        } else {
            ((Collection<?>) value).forEach(each -> array.add(json(element, each)));
        }
        return array;
    }

    /** The schema is that of the type. */
    static @Nullable Object value(DataType type, Schema schema, JsonNode json) {
        if (json.isNull() || json.isMissingNode()) {
            return null;
        }
        return switch (type.kind()) {
            case BOOLEAN -> require(json.isBoolean(), type, json).booleanValue();
            case INT8 -> (Object) number(type, json).byteValueExact();
            case INT16 -> (Object) number(type, json).shortValueExact();
            case INT32 -> (Object) number(type, json).intValueExact();
            case INT64 -> (Object) number(type, json).longValueExact();
            case FLOAT32 -> (Object) Float.parseFloat(json.asText());
            case FLOAT64 -> (Object) Double.parseDouble(json.asText());
            case STRING, ANY -> json.isTextual() ? json.textValue() : json.toString();
            case BYTES -> Base64.getDecoder().decode(json.asText());
            case DECIMAL ->
                type.precision() == 0
                        ? json.asText()
                        : number(type, json).setScale(type.scale(), RoundingMode.UNNECESSARY);
            case DATE, TIME, TIMESTAMP -> time(type, PlainTimes.number(type, json));
            case ARRAY ->
                type.form() == Form.ENTRIES ? entries(type.element(), schema, json) : list(type, schema, json);
            case MAP -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                require(json.isObject(), type, json)
                        .forEachEntry(
                                (key, element) -> map.put(key, value(type.element(), schema.valueSchema(), element)));
                yield map;
            }
            case STRUCT -> struct(type, schema, require(json.isObject(), type, json));
        };
    }

    private static Object time(DataType type, long number) {
        return type.precision() > 3
                ? number
                : Date.from(Instant.ofEpochMilli(
                        type.kind() == Kind.DATE ? Math.multiplyExact(number, MILLIS_PER_DAY) : number));
    }

    private static List<@Nullable Object> list(DataType type, Schema schema, JsonNode json) {
        List<@Nullable Object> list = new ArrayList<>();
        require(json.isArray(), type, json)
                .forEach(element -> list.add(value(type.element(), schema.valueSchema(), element)));
        return list;
    }

    private static Map<@Nullable Object, @Nullable Object> entries(DataType entry, Schema schema, JsonNode json) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        json.forEach(pair -> map.put(
                value(entry.field("key").orElseThrow().type(), schema.keySchema(), pair.path("key")),
                value(entry.field("value").orElseThrow().type(), schema.valueSchema(), pair.path("value"))));
        return map;
    }

    private static Struct struct(DataType type, Schema schema, JsonNode json) {
        Struct struct = new Struct(schema);
        for (DataType.Field field : type.fields()) {
            try {
                struct.put(
                        field.name(),
                        value(field.type(), schema.field(field.name()).schema(), json.path(field.name())));
            } catch (RecordMismatch mismatch) {
                throw mismatch.in(field.name());
            } catch (ArithmeticException | IllegalArgumentException | DateTimeException unfit) {
                throw mismatch(field.type(), json.path(field.name())).in(field.name());
            }
        }
        return struct;
    }

    private static BigDecimal number(DataType type, JsonNode json) {
        // A large exponent would take minutes to expand.
        return require(json.isNumber() && Math.abs((long) json.decimalValue().scale()) <= SCALE_MAX, type, json)
                .decimalValue();
    }

    private static JsonNode require(boolean fits, DataType type, JsonNode json) {
        if (!fits) {
            throw mismatch(type, json);
        }
        return json;
    }

    private static RecordMismatch mismatch(DataType type, JsonNode json) {
        return new RecordMismatch("expected " + type.kind() + ", but got " + JsonText.shown(json));
    }
}
