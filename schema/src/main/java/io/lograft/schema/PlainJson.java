package io.lograft.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.avro.AvroGenerator;
import io.lograft.schema.json.JsonSchemaGenerator;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Field;
import io.lograft.schema.model.DataType.Form;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.PlainTimes;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import io.lograft.schema.protobuf.ProtoGenerator;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records as JSON that depends only on their {@link DataType}: numbers and decimals are numbers, bytes are base64, and dates and
 * times are ISO 8601. Methods throw {@link RecordMismatch}.
 */
public final class PlainJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Longer decimals take quadratic time to convert. */
    private static final int DECIMAL_DIGITS_MAX = 1_000;

    private PlainJson() {}

    /** A schema for records of this type. Throws {@code LograftException} if the language cannot express it. */
    public static Schema schema(SchemaType language, DataType type) {
        String text = switch (language) {
            case SCHEMA_TYPE_PROTOBUF -> ProtoGenerator.text(type, List.of());
            case SCHEMA_TYPE_JSON -> JsonSchemaGenerator.text(type);
            default -> AvroGenerator.text(type);
        };
        return Schema.newBuilder().setType(language).setText(text).build();
    }

    public static JsonNode read(Frame.Body body) {
        return convert(body.type().dataType(), JsonText.record(body.type().toJson(body.payload())), false);
    }

    /** With the prefix of the schema's ID. Names of fields may differ in case. */
    public static byte[] write(int id, RecordType type, JsonNode plain) {
        return Frame.write(
                id,
                type.indexes(),
                type.fromJson(convert(type.dataType(), plain, true).toString()));
    }

    private static JsonNode convert(DataType type, JsonNode value, boolean writing) {
        if (value.isNull()) {
            return value;
        }
        if (type.kind() == Kind.STRUCT && value.isObject()) {
            return struct(type, value, writing);
        }
        if (type.kind() == Kind.MAP && value.isObject()) {
            ObjectNode map = NODES.objectNode();
            value.forEachEntry((key, element) -> map.set(key, convert(type.element(), element, writing)));
            return map;
        }
        if (type.kind() == Kind.ARRAY && value.isArray()) {
            ArrayNode array = NODES.arrayNode(value.size());
            value.forEach(element -> array.add(convert(type.element(), element, writing)));
            return array;
        }
        try {
            return writing ? fromPlain(type, value) : toPlain(type, value);
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException unfit) {
            if (!writing) {
                // Such as a date without a day. It fails only readers of this field.
                return value;
            }
            throw new RecordMismatch("expected " + type.kind() + ", but got " + JsonText.shown(value));
        }
    }

    private static JsonNode struct(DataType type, JsonNode value, boolean writing) {
        ObjectNode struct = NODES.objectNode();
        value.forEachEntry((name, member) -> {
            Field field = writing ? type.field(name).orElse(null) : fieldAsWritten(type, name, struct.size());
            try {
                if (field == null) {
                    struct.set(name, member);
                } else if (!writing || !member.isNull() || !field.omitsNull()) {
                    struct.set(writing ? field.ownName() : field.name(), convert(field.type(), member, writing));
                }
            } catch (RecordMismatch mismatch) {
                throw mismatch.in(name);
            }
        });
        if (writing) {
            type.fields().stream()
                    .filter(field -> field.type().optional()
                            && !field.omitsNull()
                            && field.type().notes().defaultValue() == null)
                    .forEach(field -> struct.putIfAbsent(field.name(), NODES.nullNode()));
        }
        return struct;
    }

    /** Fields mostly come in their declared order. */
    private static @Nullable Field fieldAsWritten(DataType type, String name, int position) {
        List<Field> fields = type.fields();
        return position < fields.size() && fields.get(position).ownName().equals(name)
                ? fields.get(position)
                : fields.stream()
                        .filter(field -> field.ownName().equals(name))
                        .findFirst()
                        .orElse(null);
    }

    private static JsonNode toPlain(DataType type, JsonNode value) {
        return switch (type.form()) {
            case PLAIN, ENTRIES -> value;
            case LOCAL -> value.isTextual() ? NODES.textNode(value.textValue() + "Z") : value;
            case QUOTED -> NODES.numberNode(new BigInteger(value.asText()));
            case CONNECT -> {
                if (type.kind() == Kind.DECIMAL) {
                    yield value.isTextual() ? decimal(value.textValue(), type.scale()) : value;
                }
                yield value.isIntegralNumber() && value.canConvertToLong()
                        ? NODES.textNode(PlainTimes.text(type.kind(), value.longValue()))
                        : value;
            }
            case MESSAGE -> fromMessage(type.kind(), value);
        };
    }

    private static JsonNode fromMessage(Kind kind, JsonNode message) {
        if (kind == Kind.DECIMAL) {
            return decimal(message.path("value").asText(), message.path("scale").asInt());
        }
        return NODES.textNode(
                kind == Kind.DATE
                        ? LocalDate.of(
                                        message.path("year").asInt(),
                                        message.path("month").asInt(),
                                        message.path("day").asInt())
                                .toString()
                        : LocalTime.of(
                                        message.path("hours").asInt(),
                                        message.path("minutes").asInt(),
                                        message.path("seconds").asInt(),
                                        message.path("nanos").asInt())
                                .format(DateTimeFormatter.ISO_LOCAL_TIME));
    }

    private static JsonNode decimal(String base64, int scale) {
        if (base64.length() > DECIMAL_DIGITS_MAX || Math.abs((long) scale) > DECIMAL_DIGITS_MAX) {
            throw new ArithmeticException();
        }
        return DecimalNode.valueOf(new BigDecimal(
                base64.isEmpty()
                        ? BigInteger.ZERO
                        : new BigInteger(Base64.getDecoder().decode(base64)),
                scale));
    }

    private static JsonNode fromPlain(DataType type, JsonNode value) {
        if (type.kind() == Kind.ANY && value.isTextual() && value.textValue().matches("(?s)[{\\[].*")) {
            return JsonText.record(value.textValue());
        }
        if (type.form() == Form.MESSAGE) {
            return toMessage(type, value);
        }
        if (type.form() == Form.CONNECT && type.kind() != Kind.DECIMAL) {
            return NODES.numberNode(PlainTimes.number(type, value));
        }
        if (type.kind() == Kind.TIMESTAMP && value.isTextual()) {
            String utc = PlainTimes.instant(value.textValue()).toString();
            return NODES.textNode(type.form() == Form.LOCAL ? utc.replace("Z", "") : utc);
        }
        return value;
    }

    private static JsonNode toMessage(DataType type, JsonNode value) {
        ObjectNode message = NODES.objectNode();
        if (type.kind() == Kind.DATE) {
            LocalDate date = LocalDate.parse(value.asText());
            return message.put("year", date.getYear())
                    .put("month", date.getMonthValue())
                    .put("day", date.getDayOfMonth());
        }
        if (type.kind() == Kind.TIME) {
            LocalTime time = LocalTime.parse(value.asText());
            return message.put("hours", time.getHour())
                    .put("minutes", time.getMinute())
                    .put("seconds", time.getSecond())
                    .put("nanos", time.getNano());
        }
        BigDecimal number = new BigDecimal(value.asText());
        if (Math.max(Math.abs((long) number.scale()), Math.abs((long) type.scale())) > DECIMAL_DIGITS_MAX) {
            throw new ArithmeticException();
        }
        BigDecimal scaled = type.precision() == 0 ? number : number.setScale(type.scale(), RoundingMode.UNNECESSARY);
        return message.put(
                        "value",
                        Base64.getEncoder()
                                .encodeToString(scaled.unscaledValue().toByteArray()))
                .put("precision", scaled.precision())
                .put("scale", scaled.scale());
    }
}
