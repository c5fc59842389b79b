package io.lograft.sql.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarCharType;
import org.jspecify.annotations.Nullable;

/** Infers a type that holds each of some JSON values unchanged. Values of different kinds widen it to STRING. */
public final class SampledType {
    /** Appended to a field's name if another differs from it only in case. */
    public static final String CASE_SUFFIX = "_2";

    private static final int FIELDS_MAX = 500;
    private static final int DEPTH_MAX = 16;
    private static final int NODES_MAX = 20_000;
    private static final int NAME_LENGTH_MAX = 200;

    private enum Kind {
        OBJECT,
        ARRAY,
        NUMBER,
        BOOLEAN,
        STRING
    }

    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
    private final Map<String, SampledType> fields = new LinkedHashMap<>();
    private final SampledNumbers numbers = new SampledNumbers();
    private final SampledType root;
    private final int depth;
    private @Nullable SampledType element;
    private int nodes;

    public SampledType() {
        root = this;
        depth = 0;
    }

    private SampledType(SampledType parent) {
        root = parent.root;
        depth = parent.depth + 1;
        root.nodes++;
    }

    public void add(JsonNode value) {
        if (value.isNull()) {
            return;
        }
        Kind kind = kind(value);
        counts.merge(kind, 1, Integer::sum);
        if (kind == Kind.NUMBER) {
            numbers.add(value);
        }
        if (kind == Kind.ARRAY) {
            element = element == null ? new SampledType(this) : element;
            value.forEach(element::add);
        }
        if (kind == Kind.OBJECT) {
            value.properties().forEach(field -> addField(field.getKey(), field.getValue()));
        }
    }

    private void addField(String name, JsonNode value) {
        boolean fits = fields.size() < FIELDS_MAX && root.nodes < NODES_MAX;
        if (fields.containsKey(name) || (fits && !name.isBlank() && name.length() <= NAME_LENGTH_MAX)) {
            fields.computeIfAbsent(name, unused -> new SampledType(this)).add(value);
        }
    }

    private Kind kind(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> depth < DEPTH_MAX ? Kind.OBJECT : Kind.STRING;
            case ARRAY -> depth < DEPTH_MAX ? Kind.ARRAY : Kind.STRING;
            case NUMBER -> Kind.NUMBER;
            case BOOLEAN -> Kind.BOOLEAN;
            default -> Kind.STRING;
        };
    }

    /** The fields, if most of the values were objects. */
    public List<Column> columns() {
        if (!(type(false) instanceof RowType wide) || !(type(true) instanceof RowType usual)) {
            return List.of();
        }
        return IntStream.range(0, wide.getFieldCount())
                .mapToObj(i -> new Column(
                        wide.getFieldNames().get(i),
                        wide.getTypeAt(i).asSerializableString(),
                        Column.Role.VALUE,
                        null,
                        wide.getTypeAt(i).equals(usual.getTypeAt(i))
                                ? null
                                : usual.getTypeAt(i).asSerializableString()))
                .toList();
    }

    /** @param usual whether the most frequent kind wins, as it always does for whole records */
    private LogicalType type(boolean usual) {
        Kind kind = counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .filter(frequent -> usual || depth == 0 || counts.size() == 1)
                .orElse(Kind.STRING);
        return switch (kind) {
            case OBJECT ->
                fields.isEmpty() || (depth > 0 && fields.size() == FIELDS_MAX)
                        ? new MapType(VarCharType.STRING_TYPE, VarCharType.STRING_TYPE)
                        : struct(usual);
            case ARRAY -> new ArrayType(element == null ? VarCharType.STRING_TYPE : element.type(usual));
            case NUMBER -> numbers.type().orElse(usual ? new DoubleType() : VarCharType.STRING_TYPE);
            case BOOLEAN -> new BooleanType();
            case STRING -> VarCharType.STRING_TYPE;
        };
    }

    private RowType struct(boolean usual) {
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<RowType.RowField> row = new ArrayList<>();
        fields.forEach((field, type) -> {
            String name = taken.contains(field) ? field + CASE_SUFFIX : field;
            if (taken.add(name)) {
                row.add(new RowType.RowField(name, type.type(usual)));
            }
        });
        return new RowType(row);
    }
}
