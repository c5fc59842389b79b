package io.lograft.sql.schema;

import io.lograft.base.text.Values;
import io.lograft.sql.grammar.DialectParser.ArrayTypeContext;
import io.lograft.sql.grammar.DialectParser.MapTypeContext;
import io.lograft.sql.grammar.DialectParser.SimpleTypeContext;
import io.lograft.sql.grammar.DialectParser.StructTypeContext;
import io.lograft.sql.grammar.DialectParser.TypeContext;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.TimestampType;
import org.apache.flink.table.types.logical.VarBinaryType;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;

/** Converts between KSQL's and Flink's types. */
public final class Types {
    private Types() {}

    /** A parsed type in Flink's syntax. */
    public static String flink(TypeContext node) {
        if (node instanceof ArrayTypeContext array) {
            return "ARRAY<" + flink(array.type()) + ">";
        }
        if (node instanceof MapTypeContext map) {
            return "MAP<" + flink(map.type(0)) + ", " + flink(map.type(1)) + ">";
        }
        if (node instanceof StructTypeContext struct) {
            return IntStream.range(0, struct.type().size())
                    .mapToObj(i -> Sql.name(Words.text(struct.identifier(i))) + " " + flink(struct.type(i)))
                    .collect(Collectors.joining(", ", "ROW<", ">"));
        }
        if (!(node instanceof SimpleTypeContext simple)) {
            throw new SqlError(node, "unknown type " + Values.shown(Words.text(node)) + "; see SHOW TYPES");
        }
        return switch (Words.upper(simple)) {
            case "VARCHAR", "VARCHAR(STRING)", "VARCHAR(2147483647)" -> "STRING";
            case "TIMESTAMP" -> "TIMESTAMP(3)";
            case "TIME" -> "TIME(3)";
            default -> simple.PRECISION() == null ? Words.upper(simple) : Words.upper(simple.WORD(0));
        };
    }

    /** The type with which a relation stores values of this type: nullable, without a length, and no time attribute. */
    public static LogicalType stored(LogicalType type) {
        return switch (type.getTypeRoot()) {
            case BOOLEAN, TINYINT, SMALLINT, INTEGER, BIGINT, FLOAT, DOUBLE, DECIMAL, DATE, TIME_WITHOUT_TIME_ZONE ->
                type.copy(true);
            case CHAR, VARCHAR -> VarCharType.STRING_TYPE;
            case BINARY, VARBINARY -> new VarBinaryType(VarBinaryType.MAX_LENGTH);
            case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> new TimestampType(3);
            case ARRAY -> new ArrayType(stored(((ArrayType) type).getElementType()));
            case MAP -> {
                MapType map = (MapType) type;
                if (!isString(map.getKeyType())) {
                    throw new SqlError("a stored MAP needs STRING keys, got " + shown(type) + "; cast them");
                }
                yield new MapType(VarCharType.STRING_TYPE, stored(map.getValueType()));
            }
            case ROW ->
                new RowType(((RowType) type)
                        .getFields().stream()
                                .map(field -> new RowType.RowField(field.getName(), stored(field.getType())))
                                .toList());
            case UNRESOLVED ->
                throw new SqlError(
                        "unknown type " + type.asSummaryString().replace("`", "")
                                + "; use STRING, INT, BIGINT, DOUBLE, BOOLEAN, DECIMAL(p, s), DATE, TIME, TIMESTAMP, BYTES, ARRAY, MAP or STRUCT");
            default -> throw new SqlError("the type " + shown(type) + " cannot be stored in a topic; cast it");
        };
    }

    /** Nullable throughout, without lengths, and no time attribute. */
    public static LogicalType loose(LogicalType type) {
        if (type instanceof RowType row) {
            return new RowType(row.getFields().stream()
                    .map(field -> new RowType.RowField(field.getName(), loose(field.getType())))
                    .toList());
        }
        List<LogicalType> parts = type.getChildren();
        return switch (type.getTypeRoot()) {
            case ARRAY -> new ArrayType(loose(parts.get(0)));
            case MAP -> new MapType(loose(parts.get(0)), loose(parts.get(1)));
            case CHAR, VARCHAR, BINARY, VARBINARY, TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
                stored(type);
            default -> type.copy(true);
        };
    }

    /** Takes Flink's syntax. */
    public static LogicalType parse(String type) {
        return LogicalTypeParser.parse(type, Types.class.getClassLoader());
    }

    /** KSQL's name of a type. */
    public static String shown(LogicalType type) {
        return switch (type.getTypeRoot()) {
            case CHAR, VARCHAR -> "STRING";
            case BINARY, VARBINARY -> "BYTES";
            case TIMESTAMP_WITHOUT_TIME_ZONE -> "TIMESTAMP";
            case TIME_WITHOUT_TIME_ZONE -> "TIME";
            case ARRAY, MAP ->
                type.getChildren().stream()
                        .map(Types::shown)
                        .collect(Collectors.joining(", ", type.getTypeRoot() + "<", ">"));
            case ROW ->
                ((RowType) type)
                        .getFields().stream()
                                .map(field -> field.getName() + " " + shown(field.getType()))
                                .collect(Collectors.joining(", ", "STRUCT<", ">"));
            default -> type.copy(true).asSummaryString();
        };
    }

    public static boolean isString(LogicalType type) {
        return type.is(LogicalTypeFamily.CHARACTER_STRING);
    }
}
