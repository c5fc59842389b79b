package io.lograft.sql.format;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Period;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.MultisetType;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** Writes a value of one type as JSON, for results, keys and values. Flink's own format writes only rows. Thread-safe. */
public final class JsonWriter {
    private final LogicalType type;
    private final List<JsonWriter> children;
    private final List<String> names;
    private final boolean epoch;
    private final RowData.FieldGetter[] fields;
    private final ArrayData.ElementGetter asElement;

    public JsonWriter(LogicalType type) {
        this(type, false);
    }

    /** @param epochTimes whether times are numbers of milliseconds or days, instead of ISO 8601 */
    public JsonWriter(LogicalType type, boolean epochTimes) {
        this.type = type;
        epoch = epochTimes && type.is(LogicalTypeFamily.DATETIME);
        List<LogicalType> parts = type instanceof MultisetType multiset
                ? List.of(multiset.getElementType(), new IntType())
                : type.getChildren();
        children = parts.stream().map(part -> new JsonWriter(part, epochTimes)).toList();
        names = type instanceof RowType row ? row.getFieldNames() : List.of();
        fields = new RowData.FieldGetter[names.size()];
        for (int i = 0; i < fields.length; i++) {
            fields[i] = RowData.createFieldGetter(parts.get(i).copy(true), i);
        }
        asElement = ArrayData.createElementGetter(type.copy(true));
    }

    public byte[] write(@Nullable Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = Json.MAPPER.createGenerator(bytes)) {
            write(json, value);
        } catch (IOException nestedTooDeeply) {
            throw new UncheckedIOException(nestedTooDeeply);
        }
        return bytes.toByteArray();
    }

    private void write(JsonGenerator json, @Nullable Object value) throws IOException {
        if (value == null) {
            json.writeNull();
            return;
        }
        if (epoch) {
            json.writeNumber(epoch(value));
            return;
        }
        switch (type.getTypeRoot()) {
            case BOOLEAN -> json.writeBoolean((Boolean) value);
            case TINYINT, SMALLINT, INTEGER, BIGINT -> json.writeNumber(((Number) value).longValue());
            case FLOAT -> json.writeNumber((Float) value);
            case DOUBLE -> json.writeNumber((Double) value);
            case DECIMAL ->
                json.writeNumber(((DecimalData) value).toBigDecimal().toPlainString());
            case BINARY, VARBINARY -> json.writeBinary((byte[]) value);
            case ARRAY -> writeArray(json, (ArrayData) value);
            case MAP, MULTISET -> writeMap(json, (MapData) value);
            case ROW -> writeRow(json, (RowData) value);
            default -> json.writeString(text(value));
        }
    }

    static long epoch(Object time) {
        return time instanceof TimestampData timestamp ? timestamp.getMillisecond() : (Integer) time;
    }

    private String text(Object value) {
        return switch (type.getTypeRoot()) {
            case DATE -> LocalDate.ofEpochDay((Integer) value).toString();
            case TIME_WITHOUT_TIME_ZONE ->
                DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.MIDNIGHT.plus(Duration.ofMillis((Integer) value)));
            case TIMESTAMP_WITHOUT_TIME_ZONE ->
                DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(((TimestampData) value).toLocalDateTime());
            case TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
                ((TimestampData) value).toInstant().toString();
            case INTERVAL_DAY_TIME -> Duration.ofMillis((Long) value).toString();
            case INTERVAL_YEAR_MONTH -> Period.ofMonths((Integer) value).toString();
            case RAW, STRUCTURED_TYPE, ROW, ARRAY, MAP, MULTISET, BINARY, VARBINARY ->
                throw new SqlError("a " + Types.shown(type) + " cannot be shown as text; cast it to STRING");
            default -> value.toString();
        };
    }

    private void writeArray(JsonGenerator json, ArrayData array) throws IOException {
        json.writeStartArray();
        for (int i = 0; i < array.size(); i++) {
            children.get(0).write(json, children.get(0).asElement.getElementOrNull(array, i));
        }
        json.writeEndArray();
    }

    private void writeMap(JsonGenerator json, MapData map) throws IOException {
        ArrayData keys = map.keyArray();
        ArrayData values = map.valueArray();
        json.writeStartObject();
        for (int i = 0; i < map.size(); i++) {
            Object key = children.get(0).asElement.getElementOrNull(keys, i);
            json.writeFieldName(key == null ? "null" : children.get(0).text(key));
            children.get(1).write(json, children.get(1).asElement.getElementOrNull(values, i));
        }
        json.writeEndObject();
    }

    private void writeRow(JsonGenerator json, RowData row) throws IOException {
        json.writeStartObject();
        for (int i = 0; i < fields.length; i++) {
            json.writeFieldName(names.get(i));
            children.get(i).write(json, fields[i].getFieldOrNull(row));
        }
        json.writeEndObject();
    }
}
