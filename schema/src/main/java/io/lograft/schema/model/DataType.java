package io.lograft.schema.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The type of a record or field, the same for all schema languages. SQL's columns and Connect's schemas are made from it.
 *
 * @param fields of a struct; an array or a map has one, for its elements
 * @param precision the digits of a decimal, 0 if they and its scale are unknown; the fractional digits of a time
 */
public record DataType(
        Kind kind, boolean optional, List<Field> fields, int precision, int scale, Form form, Notes notes) {
    /** Named types can be used many times over, so a short schema can describe any number of fields. */
    private static final int PARTS_MAX = 20_000;

    public enum Kind {
        BOOLEAN,
        INT8,
        INT16,
        INT32,
        INT64,
        FLOAT32,
        FLOAT64,
        STRING,
        BYTES,
        DECIMAL,
        DATE,
        TIME,
        TIMESTAMP,
        ARRAY,
        /** With strings as keys. */
        MAP,
        STRUCT,
        /** Any JSON: a recursive type, or one without a fixed shape. */
        ANY
    }

    /** How the language's own JSON differs from the plain one. */
    public enum Form {
        PLAIN,
        /** A timestamp without a zone. */
        LOCAL,
        /** A number in a string. */
        QUOTED,
        /** Kafka Connect's: days or milliseconds for times, and for a decimal also its digits in base64. */
        CONNECT,
        /** A Protobuf message that holds a date, a time or a decimal. */
        MESSAGE,
        /** An array of structs with a key and a value, which stands for a map with other keys than strings. */
        ENTRIES
    }

    /**
     * A part of a struct.
     *
     * @param omitsNull whether null is written by leaving the field out
     * @param ownName in the language's own JSON
     */
    public record Field(String name, DataType type, boolean omitsNull, String ownName) {
        public Field(String name, DataType type, boolean omitsNull) {
            this(name, type, omitsNull, name);
        }
    }

    /** What Kafka Connect's schemas say beside the type. The default is plain JSON. */
    public record Notes(
            @Nullable String name,
            @Nullable Integer version,
            @Nullable String doc,
            Map<String, String> parameters,
            @Nullable JsonNode defaultValue) {
        public static final Notes NONE = new Notes(null, null, null, Map.of(), null);

        /** From the properties that Confluent's converters write. */
        public static Notes read(JsonNode properties, @Nullable String name, @Nullable String doc) {
            Map<String, String> parameters = new LinkedHashMap<>();
            properties.path("connect.parameters").forEachEntry((key, value) -> parameters.put(key, value.asText()));
            return new Notes(
                    name,
                    properties.path("connect.version").isInt()
                            ? properties.get("connect.version").intValue()
                            : null,
                    doc,
                    parameters,
                    null);
        }

        /** Adds the version and the parameters. */
        public void write(ObjectNode properties) {
            if (version != null) {
                properties.put("connect.version", version);
            }
            parameters.forEach((key, value) ->
                    properties.withObjectProperty("connect.parameters").put(key, value));
        }

        public Notes withName(@Nullable String other) {
            return new Notes(other, version, doc, parameters, defaultValue);
        }

        public Notes withDefault(@Nullable JsonNode value) {
            return new Notes(name, version, doc, parameters, value);
        }
    }

    /** Counts the parts of one type while it is built. */
    public static final class Budget {
        private int parts;

        public void take() {
            if (++parts > PARTS_MAX) {
                throw new RecordMismatch("its schema expands to more than " + PARTS_MAX + " fields; simplify it");
            }
        }
    }

    public static DataType of(Kind kind) {
        return new DataType(
                kind, false, List.of(), kind == Kind.TIME || kind == Kind.TIMESTAMP ? 3 : 0, 0, Form.PLAIN, Notes.NONE);
    }

    public static DataType decimal(int precision, int scale) {
        return of(Kind.DECIMAL).withDigits(precision, scale);
    }

    /** An array or a map. */
    public static DataType of(Kind kind, DataType element) {
        return new DataType(kind, false, List.of(new Field("", element, false)), 0, 0, Form.PLAIN, Notes.NONE);
    }

    public static DataType struct(List<Field> fields) {
        return new DataType(Kind.STRUCT, false, List.copyOf(fields), 0, 0, Form.PLAIN, Notes.NONE);
    }

    /** The kind that the property {@code connect.type} narrows a number to. */
    public static Kind narrowed(Kind kind, @Nullable String connectType) {
        return Stream.of(Kind.INT8, Kind.INT16, Kind.INT32, Kind.FLOAT32)
                .filter(narrow -> narrow.name().equalsIgnoreCase(connectType)
                        && (narrow == Kind.FLOAT32) == (kind == Kind.FLOAT64))
                .findFirst()
                .orElse(kind);
    }

    public DataType element() {
        return fields.get(0).type();
    }

    /** The field of this name, or of one that differs only in case. */
    public Optional<Field> field(String name) {
        for (Field field : fields) {
            if (field.name().equals(name)) {
                return Optional.of(field);
            }
        }
        return fields.stream()
                .filter(field -> field.name().equalsIgnoreCase(name))
                .findFirst();
    }

    public DataType orNull(boolean nullable) {
        return new DataType(kind, optional || nullable, fields, precision, scale, form, notes);
    }

    public DataType withDigits(int digits, int fraction) {
        return new DataType(kind, optional, fields, digits, fraction, form, notes);
    }

    public DataType in(Form other) {
        return new DataType(kind, optional, fields, precision, scale, other, notes);
    }

    public DataType with(Notes other) {
        return new DataType(kind, optional, fields, precision, scale, form, other);
    }
}
