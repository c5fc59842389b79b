package io.lograft.sql.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarCharType;
import org.jspecify.annotations.Nullable;

/** Infers a type from JSON values. The most frequent kind wins, so that a few bad records do not turn a number into a string. */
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
    private final SampledType root;
    private final int depth;
    private @Nullable SampledType element;
    private boolean fractional;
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
        fractional |= kind == Kind.NUMBER && !(value.isIntegralNumber() && value.canConvertToLong());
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

    public LogicalType type() {
        Kind kind = counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(Kind.STRING);
        return switch (kind) {
            case OBJECT ->
                fields.isEmpty() || (depth > 0 && fields.size() == FIELDS_MAX)
                        ? new MapType(VarCharType.STRING_TYPE, VarCharType.STRING_TYPE)
                        : struct();
            case ARRAY -> new ArrayType(element == null ? VarCharType.STRING_TYPE : element.type());
            case NUMBER -> fractional ? new DoubleType() : new BigIntType();
            case BOOLEAN -> new BooleanType();
            case STRING -> VarCharType.STRING_TYPE;
        };
    }

    private RowType struct() {
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<RowType.RowField> row = new ArrayList<>();
        fields.forEach((field, type) -> {
            String name = taken.contains(field) ? field + CASE_SUFFIX : field;
            if (taken.add(name)) {
                row.add(new RowType.RowField(name, type.type()));
            }
        });
        return new RowType(row);
    }
}
