package io.lograft.sql.schema;

import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DateType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.TimeType;
import org.apache.flink.table.types.logical.TimestampType;
import org.apache.flink.table.types.logical.VarBinaryType;
import org.apache.flink.table.types.logical.VarCharType;

/** Converts between the types of registered schemas and Flink's. */
public final class SchemaTypes {
    private SchemaTypes() {}

    /** The fields of a struct, or else one column of this name. */
    public static List<Column> columns(DataType type, String name, Column.Role role) {
        return logical(type) instanceof RowType row
                ? row.getFields().stream()
                        .map(field -> Column.of(field.getName(), field.getType(), role))
                        .toList()
                : List.of(Column.of(name, logical(type), role));
    }

    public static LogicalType logical(DataType type) {
        return switch (type.kind()) {
            case BOOLEAN -> new BooleanType();
            case INT8, INT16, INT32 -> new IntType();
            case INT64 -> new BigIntType();
            case FLOAT32, FLOAT64 -> new DoubleType();
            case STRING, ANY -> VarCharType.STRING_TYPE;
            case BYTES -> new VarBinaryType(VarBinaryType.MAX_LENGTH);
            case DECIMAL ->
                !fitsDecimal(type)
                        ? VarCharType.STRING_TYPE
                        : new DecimalType(Math.min(type.precision(), DecimalType.MAX_PRECISION), type.scale());
            case DATE -> new DateType();
            case TIME -> new TimeType(3);
            case TIMESTAMP -> new TimestampType(3);
            case ARRAY -> new ArrayType(logical(type.element()));
            case MAP -> new MapType(VarCharType.STRING_TYPE, logical(type.element()));
            case STRUCT -> type.fields().isEmpty() ? VarCharType.STRING_TYPE : row(type);
        };
    }

    /** Connect's converters claim 64 digits for a decimal whose precision they do not know. */
    private static boolean fitsDecimal(DataType type) {
        boolean unknown = type.precision() == 64 && type.scale() <= DecimalType.MAX_PRECISION / 2;
        return type.scale() >= 0
                && type.precision() >= Math.max(1, type.scale())
                && (type.precision() <= DecimalType.MAX_PRECISION || unknown);
    }

    private static RowType row(DataType struct) {
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<RowType.RowField> fields = new ArrayList<>();
        for (DataType.Field field : struct.fields()) {
            String name = taken.contains(field.name()) ? field.name() + SampledType.CASE_SUFFIX : field.name();
            if (!name.isBlank() && taken.add(name)) {
                fields.add(new RowType.RowField(name, logical(field.type())));
            }
        }
        return new RowType(fields);
    }

    /** Every part of it may be null. */
    public static DataType registered(LogicalType type) {
        return registered(type, true);
    }

    private static DataType registered(LogicalType type, boolean optional) {
        DataType required = switch (type.getTypeRoot()) {
            case BOOLEAN -> DataType.of(Kind.BOOLEAN);
            case TINYINT, SMALLINT, INTEGER -> DataType.of(Kind.INT32);
            case BIGINT -> DataType.of(Kind.INT64);
            case FLOAT -> DataType.of(Kind.FLOAT32);
            case DOUBLE -> DataType.of(Kind.FLOAT64);
            case DECIMAL -> DataType.decimal(((DecimalType) type).getPrecision(), ((DecimalType) type).getScale());
            case VARBINARY -> DataType.of(Kind.BYTES);
            case DATE -> DataType.of(Kind.DATE);
            case TIME_WITHOUT_TIME_ZONE -> DataType.of(Kind.TIME);
            case TIMESTAMP_WITHOUT_TIME_ZONE -> DataType.of(Kind.TIMESTAMP);
            case ARRAY -> DataType.of(Kind.ARRAY, registered(((ArrayType) type).getElementType(), optional));
            case MAP -> DataType.of(Kind.MAP, registered(((MapType) type).getValueType(), optional));
            case ROW -> struct((RowType) type, optional);
            default -> DataType.of(Kind.STRING);
        };
        return required.orNull(optional);
    }

    /** Fields that are not optional are for Protobuf, which then reads NULL as zero. */
    public static DataType struct(RowType row, boolean optional) {
        return DataType.struct(row.getFields().stream()
                .map(field -> new DataType.Field(field.getName(), registered(field.getType(), optional), false))
                .toList());
    }

    /** Whether a key or value of this type is a single column as a whole, instead of having the columns as its fields. */
    public static boolean isBare(DataType type, RowType columns, boolean key) {
        if (columns.getFieldCount() != 1) {
            return false;
        }
        String name = columns.getFieldNames().get(0);
        return switch (type.kind()) {
            case STRUCT ->
                type.fields().isEmpty()
                        || (key
                                && columns.getTypeAt(0) instanceof RowType
                                && type.field(name).isEmpty());
            case MAP, ANY -> columns.getTypeAt(0) instanceof MapType || name.equalsIgnoreCase(key ? "ROWKEY" : "value");
            default -> true;
        };
    }
}
