package io.lograft.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.text.Values;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.Steps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Conversions.DecimalConversion;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/** Encodes the JSON that {@link AvroReader} prints. A union's value may name its branch, and otherwise takes the first that fits. */
final class AvroWriter {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final BinaryEncoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
    private final Steps steps;

    /** Whether a number such as 1.0 counts as an integer. */
    private final boolean lenient;

    private AvroWriter(Steps steps, boolean lenient) {
        this.lenient = lenient;
        this.steps = steps;
    }

    static byte[] write(Schema schema, JsonNode value) {
        if (schema.getType() == Schema.Type.BYTES) {
            return binary(schema, value);
        }
        AvroWriter writer = new AvroWriter(Steps.forRecord(value.toString().length(), Steps.UNINTERRUPTED), true);
        try {
            writer.value(schema, value);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return writer.bytes.toByteArray();
    }

    private void value(Schema schema, JsonNode value) throws IOException {
        steps.take();
        switch (schema.getType()) {
            case RECORD -> record(schema, require(value.isObject(), schema, value));
            case ARRAY -> array(schema, require(value.isArray(), schema, value));
            case MAP -> map(schema, require(value.isObject(), schema, value));
            case UNION -> union(schema, value);
            case STRING ->
                out.writeString(require(value.isTextual(), schema, value).textValue());
            case BYTES -> out.writeBytes(binary(schema, value));
            case FIXED -> {
                byte[] fixed = binary(schema, value);
                require(fixed.length == schema.getFixedSize(), schema, value);
                out.writeFixed(fixed);
            }
            case ENUM -> {
                require(value.isTextual() && schema.hasEnumSymbol(value.textValue()), schema, value);
                out.writeEnum(schema.getEnumOrdinal(value.textValue()));
            }
            case INT, LONG -> out.writeLong(integer(schema, value));
            case FLOAT -> {
                double number = fraction(schema, value);
                require(Float.isFinite((float) number) == Double.isFinite(number), schema, value);
                out.writeFloat(value.isNumber() ? value.floatValue() : (float) number);
            }
            case DOUBLE -> out.writeDouble(fraction(schema, value));
            case BOOLEAN ->
                out.writeBoolean(require(value.isBoolean(), schema, value).booleanValue());
            case NULL -> require(value.isNull(), schema, value);
        }
    }

    private void record(Schema schema, JsonNode object) throws IOException {
        for (Map.Entry<String, JsonNode> given : object.properties()) {
            if (schema.getField(given.getKey()) == null) {
                throw new RecordMismatch(Values.shown(schema.getFullName()) + " has no such field").in(given.getKey());
            }
        }
        for (Schema.Field field : schema.getFields()) {
            try {
                if (object.has(field.name())) {
                    value(field.schema(), object.get(field.name()));
                } else {
                    defaultValue(field);
                }
            } catch (RecordMismatch mismatch) {
                throw mismatch.in(field.name());
            }
        }
    }

    private void defaultValue(Schema.Field field) throws IOException {
        if (!field.hasDefaultValue()) {
            throw new RecordMismatch("it is missing, and has no default");
        }
        try {
            new GenericDatumWriter<>(field.schema()).write(GenericData.get().getDefaultValue(field), out);
        } catch (AvroRuntimeException invalid) {
            throw new RecordMismatch(
                    "it is missing, and its default is invalid: " + Limits.detail(invalid.getMessage()));
        }
    }

    private void array(Schema schema, JsonNode array) throws IOException {
        out.setItemCount(array.size());
        for (int i = 0; i < array.size(); i++) {
            try {
                value(schema.getElementType(), array.get(i));
            } catch (RecordMismatch mismatch) {
                throw mismatch.in(i);
            }
        }
        out.writeArrayEnd();
    }

    private void map(Schema schema, JsonNode object) throws IOException {
        out.setItemCount(object.size());
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            out.writeString(entry.getKey());
            try {
                value(schema.getValueType(), entry.getValue());
            } catch (RecordMismatch mismatch) {
                throw mismatch.in(entry.getKey());
            }
        }
        out.writeMapEnd();
    }

    private void union(Schema schema, JsonNode value) throws IOException {
        List<Schema> branches = schema.getTypes();
        List<Map.Entry<Integer, JsonNode>> attempts = new ArrayList<>();
        for (int i = 0; i < branches.size(); i++) {
            if ((branches.get(i).getType() == Schema.Type.NULL) == value.isNull()) {
                attempts.add(Map.entry(i, value));
            }
        }
        Integer named = value.isObject() && value.size() == 1
                ? schema.getIndexNamed(value.fieldNames().next())
                : null;
        if (named != null) {
            // The form in which the union is printed goes first.
            attempts.add(
                    AvroReader.isAmbiguous(schema) ? 0 : attempts.size(),
                    Map.entry(named, value.iterator().next()));
        }
        RecordMismatch first = null;
        // A branch that takes 1.0 as it is goes before one that takes it as an integer.
        int strict = lenient && attempts.size() > 1 ? attempts.size() : 0;
        for (int i = 0; i < strict + attempts.size(); i++) {
            Map.Entry<Integer, JsonNode> attempt = attempts.get(i % attempts.size());
            AvroWriter branch = new AvroWriter(steps, lenient && i >= strict);
            try {
                branch.value(branches.get(attempt.getKey()), attempt.getValue());
                out.writeIndex(attempt.getKey());
                branch.bytes.writeTo(bytes);
                return;
            } catch (RecordMismatch mismatch) {
                first = i == strict ? mismatch : first;
            }
        }
        throw first != null && (named != null || attempts.size() == 1) ? first : mismatch(schema, value);
    }

    private long integer(Schema schema, JsonNode value) {
        OptionalLong number = value.isTextual() ? AvroTimes.parse(schema, value.textValue()) : OptionalLong.empty();
        if (value.canConvertToLong() && (lenient ? value.canConvertToExactIntegral() : value.isIntegralNumber())) {
            number = OptionalLong.of(value.longValue());
        }
        require(
                number.isPresent()
                        && (schema.getType() == Schema.Type.LONG || number.getAsLong() == (int) number.getAsLong()),
                schema,
                value);
        return number.getAsLong();
    }

    private static double fraction(Schema schema, JsonNode value) {
        if (value.isTextual() && value.textValue().matches("NaN|-?Infinity")) {
            return Double.parseDouble(value.textValue());
        }
        return require(value.isNumber() && Double.isFinite(value.doubleValue()), schema, value)
                .doubleValue();
    }

    private static byte[] binary(Schema schema, JsonNode value) {
        try {
            if (schema.getLogicalType() instanceof LogicalTypes.Decimal type) {
                require(value.isNumber() || value.isTextual(), schema, value);
                BigDecimal number = new BigDecimal(value.asText());
                require(Math.abs((long) number.scale()) <= AvroReader.DECIMAL_DIGITS_MAX, schema, value);
                DecimalConversion conversion = new DecimalConversion();
                return schema.getType() == Schema.Type.FIXED
                        ? conversion.toFixed(number, schema, type).bytes()
                        : conversion.toBytes(number, schema, type).array();
            }
            return Base64.getDecoder()
                    .decode(require(value.isTextual(), schema, value).textValue());
        } catch (IllegalArgumentException | AvroRuntimeException unfit) {
            throw mismatch(schema, value);
        }
    }

    private static JsonNode require(boolean fits, Schema schema, JsonNode value) {
        if (!fits) {
            throw mismatch(schema, value);
        }
        return value;
    }

    private static RecordMismatch mismatch(Schema schema, JsonNode value) {
        return new RecordMismatch("expected " + Limits.detail(expected(schema)) + ", but got " + JsonText.shown(value));
    }

    private static String expected(Schema schema) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return "decimal(" + decimal.getPrecision() + "," + decimal.getScale() + ")";
        }
        return switch (schema.getType()) {
            case UNION -> schema.getTypes().stream().map(AvroWriter::expected).collect(Collectors.joining(" or "));
            case ENUM -> "one of " + schema.getEnumSymbols();
            case BYTES -> "bytes in base64";
            case FIXED -> schema.getFixedSize() + " bytes in base64";
            case INT, LONG ->
                schema.getLogicalType() == null
                        ? schema.getName()
                        : schema.getLogicalType().getName();
            default -> schema.getFullName();
        };
    }
}
