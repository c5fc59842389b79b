package io.lograft.sql.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.text.Values;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.SampledNumbers;
import io.lograft.sql.schema.SampledType;
import io.lograft.sql.schema.Types;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON as a value of one type, in Flink's internal form. Flink's own format is not used because it matches names by case and
 * silently turns 1.5 into 1 and "x" into false. Thread-safe.
 */
public final class JsonReader {
    private static final int DECIMAL_EXPONENT_MAX = 400;
    private static final int DOUBLE_LENGTH_SAFE = 15;

    /** A shorter one could be a year, or a date without hyphens. */
    private static final Pattern EPOCH_TEXT = Pattern.compile("[0-9]{12,15}");

    private final String name;
    private final LogicalType type;
    private final JsonReader[] children;
    private final boolean[] skipped;
    private final @Nullable Consumer<String> unknownFields;
    private final Map<String, Integer> exactFields = new HashMap<>();
    private final Map<String, Integer> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** @param name for errors */
    public JsonReader(String name, LogicalType type) {
        this(name, type, null);
    }

    /** With a consumer of unknown fields' names, the type is an inferred one: it converts no value, because nobody has asked for that. */
    private JsonReader(String name, LogicalType type, @Nullable Consumer<String> unknownFields) {
        this.unknownFields = unknownFields;
        skipped = new boolean[type.getChildren().size()];
        this.name = name;
        this.type = type;
        children = new JsonReader[type.getChildren().size()];
        for (int i = 0; i < children.length; i++) {
            String child = type instanceof RowType row ? row.getFieldNames().get(i) : name;
            children[i] = new JsonReader(child, type.getChildren().get(i), unknownFields);
            exactFields.put(child, i);
            fields.put(child, i);
        }
    }

    /** For columns that were inferred from a sample. Those that are not used stay NULL, and cannot make a record bad. */
    static JsonReader inferred(RowType type, IntPredicate used, Consumer<String> unknownFields) {
        JsonReader reader = new JsonReader("it", type, unknownFields);
        IntStream.range(0, type.getFieldCount()).forEach(i -> reader.skipped[i] = !used.test(i));
        return reader;
    }

    /** Throws {@code BadRecord} if the JSON does not fit the type. */
    public @Nullable Object read(byte[] json) throws IOException {
        try (JsonParser parser = Json.MAPPER.createParser(json)) {
            if (parser.nextToken() == null) {
                throw new BadRecord("it is empty, which is not JSON");
            }
            Object value = read(parser);
            if (parser.nextToken() != null) {
                throw new BadRecord("text follows the JSON value");
            }
            return value;
        }
    }

    /** Throws {@code BadRecord} if the JSON does not fit the type, or has a field that the type lacks. */
    public @Nullable Object read(JsonNode json) {
        requireKnownFields(json);
        try (JsonParser parser = json.traverse()) {
            parser.nextToken();
            return read(parser);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private void requireKnownFields(JsonNode json) {
        if (type instanceof RowType) {
            json.properties().forEach(field -> {
                Integer index = index(field.getKey());
                if (index == null) {
                    throw new BadRecord(
                            name + " has no field " + Values.shown(field.getKey()) + "; it is " + Types.shown(type));
                }
                children[index].requireKnownFields(field.getValue());
            });
        } else if (children.length > 0) {
            json.forEach(children[children.length - 1]::requireKnownFields);
        }
    }

    /** Starts at the value's first token and ends at its last. */
    private @Nullable Object read(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        LogicalTypeRoot root = type.getTypeRoot();
        if (root == LogicalTypeRoot.VARCHAR) {
            return StringData.fromString(token.isScalarValue() ? parser.getText() : copy(parser));
        }
        if (token == JsonToken.START_OBJECT && (root == LogicalTypeRoot.ROW || root == LogicalTypeRoot.MAP)) {
            return root == LogicalTypeRoot.ROW ? row(parser) : map(parser);
        }
        if (token == JsonToken.START_ARRAY && root == LogicalTypeRoot.ARRAY) {
            return array(parser);
        }
        try {
            if (unknownFields != null && wouldChange(parser)) {
                throw new IllegalArgumentException();
            }
            return scalar(parser);
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException mismatch) {
            String problem = name + " is " + Values.shown(token.isScalarValue() ? parser.getText() : copy(parser))
                    + ", which is not " + (root == LogicalTypeRoot.ROW ? "a JSON object" : Types.shown(type));
            throw unknownFields != null && !parser.getParsingContext().inRoot()
                    ? new BadRecord.Unsampled(problem
                            + "; the type was inferred from a sample, so declare the columns with CREATE STREAM")
                    : new BadRecord(problem + advice());
        }
    }

    private boolean wouldChange(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (!token.isNumeric()) {
            return !token.isBoolean();
        }
        return type instanceof DecimalType decimal
                ? decimal(parser).stripTrailingZeros().scale() > decimal.getScale()
                : type.is(LogicalTypeRoot.DOUBLE)
                        && parser.getTextLength() > DOUBLE_LENGTH_SAFE
                        && !SampledNumbers.fitsDouble(decimal(parser), token == JsonToken.VALUE_NUMBER_INT);
    }

    private String advice() {
        return switch (type.getTypeRoot()) {
            case BOOLEAN -> "; use true or false";
            case VARBINARY -> "; use Base64";
            case DATE -> "; use ISO 8601, or days";
            case TIME_WITHOUT_TIME_ZONE, TIMESTAMP_WITHOUT_TIME_ZONE -> "; use ISO 8601, or milliseconds";
            default -> "";
        };
    }

    private Object scalar(JsonParser parser) throws IOException {
        boolean number = parser.currentToken().isNumeric();
        return switch (type.getTypeRoot()) {
            case BOOLEAN -> bool(parser.getText());
            case TINYINT -> BigDecimal.valueOf(whole(parser)).byteValueExact();
            case SMALLINT -> BigDecimal.valueOf(whole(parser)).shortValueExact();
            case INTEGER -> Math.toIntExact(whole(parser));
            case BIGINT -> whole(parser);
            case FLOAT -> Float.parseFloat(parser.getText());
            case DOUBLE -> number ? parser.getDoubleValue() : Double.parseDouble(parser.getText());
            case DECIMAL -> decimal(decimal(parser), (DecimalType) type);
            case VARBINARY -> Base64.getDecoder().decode(parser.getText());
            case DATE ->
                Math.toIntExact(
                        number
                                ? whole(parser)
                                : LocalDate.parse(parser.getText()).toEpochDay());
            case TIME_WITHOUT_TIME_ZONE ->
                number
                        ? ChronoField.MILLI_OF_DAY.checkValidIntValue(whole(parser))
                        : LocalTime.parse(parser.getText()).get(ChronoField.MILLI_OF_DAY);
            case TIMESTAMP_WITHOUT_TIME_ZONE ->
                timestamp(
                        number || EPOCH_TEXT.matcher(parser.getText()).matches()
                                ? whole(parser)
                                : TimeParser.iso(parser.getText().strip()));
            default -> throw new IllegalArgumentException();
        };
    }

    private TimestampData timestamp(long millis) {
        if (millis > TimeParser.MILLIS_MAX) {
            throw new BadRecord(name + " is " + millis + ", which is too large for milliseconds; declare it as BIGINT");
        }
        return TimestampData.fromEpochMillis(millis);
    }

    private static boolean bool(String text) {
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException();
        }
        return Boolean.parseBoolean(text);
    }

    private static long whole(JsonParser parser) throws IOException {
        return parser.currentToken() == JsonToken.VALUE_NUMBER_INT
                        && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER
                ? parser.getLongValue()
                : decimal(parser).longValueExact();
    }

    private static BigDecimal decimal(JsonParser parser) throws IOException {
        // Long digit strings and large exponents take minutes to scale.
        if (parser.getTextLength() > DECIMAL_EXPONENT_MAX) {
            throw new ArithmeticException();
        }
        BigDecimal value = new BigDecimal(parser.getText());
        if (value.scale() > DECIMAL_EXPONENT_MAX || value.scale() < -DECIMAL_EXPONENT_MAX) {
            throw new ArithmeticException();
        }
        return value;
    }

    private static DecimalData decimal(BigDecimal value, DecimalType type) {
        DecimalData decimal = DecimalData.fromBigDecimal(value, type.getPrecision(), type.getScale());
        if (decimal == null) {
            throw new ArithmeticException();
        }
        return decimal;
    }

    private GenericRowData row(JsonParser parser) throws IOException {
        GenericRowData row = new GenericRowData(children.length);
        for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
            parser.nextToken();
            Integer index = index(field);
            if (index == null && unknownFields != null) {
                unknownFields.accept(field);
            }
            if (index != null && !skipped[index] && (row.isNullAt(index) || exactFields.containsKey(field))) {
                row.setField(index, children[index].read(parser));
            } else {
                parser.skipChildren();
            }
        }
        return row;
    }

    private @Nullable Integer index(String field) {
        Integer exact = exactFields.get(field);
        Integer similar = exact == null ? fields.get(field) : null;
        return similar == null ? exact : exactFields.getOrDefault(field + SampledType.CASE_SUFFIX, similar);
    }

    private GenericMapData map(JsonParser parser) throws IOException {
        Map<StringData, @Nullable Object> map = new LinkedHashMap<>();
        for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
            parser.nextToken();
            map.put(StringData.fromString(field), children[1].read(parser));
        }
        return new GenericMapData(map);
    }

    private GenericArrayData array(JsonParser parser) throws IOException {
        List<@Nullable Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(children[0].read(parser));
        }
        // Flink casts it to an array of the element's class.
        Class<?> element = LogicalTypeUtils.toInternalConversionClass(children[0].type);
        return new GenericArrayData(elements.toArray((Object[]) Array.newInstance(element, elements.size())));
    }

    private String copy(JsonParser parser) throws IOException {
        StringWriter text = new StringWriter();
        try (var generator = Json.MAPPER.createGenerator(text)) {
            if (unknownFields == null) {
                generator.copyCurrentStructure(parser);
                generator.flush();
                return text.toString();
            }
            int depth = 0;
            do {
                // Unlike copyCurrentStructure, this keeps every digit of a number.
                generator.copyCurrentEventExact(parser);
                depth += parser.currentToken().isStructStart()
                        ? 1
                        : parser.currentToken().isStructEnd() ? -1 : 0;
            } while (depth > 0 && parser.nextToken() != null);
        }
        return text.toString();
    }
}
