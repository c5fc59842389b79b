package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.function.library.Casts;
import io.lograft.sql.grammar.DialectParser.CastContext;
import io.lograft.sql.schema.NumberTypes;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.apache.flink.table.api.TableException;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.DateType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.TimestampType;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.apache.flink.table.types.logical.utils.LogicalTypeMerging;

/** Casts, and the common type of values that are compared or stand in one array. Flink does the rest, such as widening numbers. */
record Coercion(Context context) {
    /** One bad value must not stop a query permanently, so a failed cast gives NULL. See {@link Expressions#checked} about lambdas. */
    Sql cast(CastContext cast, Sql value, boolean inLambda) {
        Typing typing = context.typing;
        String target = Types.flink(cast.type());
        Sql type = Sql.of(cast.type(), target);
        Optional<LogicalType> to = parse(target);
        Sql result = Sql.of(cast, typing.isNull(value) ? "CAST(" : "TRY_CAST(", value, "AS", type, ")");
        if (typing.isNull(value) || to.isEmpty()) {
            return to.map(known -> typing.known(result, known)).orElse(result);
        }
        // Flink drops a time's milliseconds, and rounds a timestamp before 1970 up.
        boolean toTime = to.get().is(LogicalTypeRoot.TIME_WITHOUT_TIME_ZONE);
        if (!context.dialect.usesLibraryCasts() && (toTime || to.get().is(LogicalTypeRoot.DATE))) {
            Optional<LogicalType> known = typing.of(value);
            Sql exact = typing.typed(cast, "CAST", Types.loose(to.get()), List.of(value));
            if (known.filter(from -> from.is(LogicalTypeRoot.TIMESTAMP_WITHOUT_TIME_ZONE))
                    .isPresent()) {
                return exact;
            }
            if (known.isEmpty() ? context.exact : toTime && Types.isString(known.get())) {
                return typing.known(Sql.of(cast, "COALESCE(", exact, ",", result, ")"), to.get());
            }
        }
        Optional<LogicalType> from =
                context.dialect.usesLibraryCasts() || target.equals("STRING") || target.contains("ROW<")
                        ? typing.of(value)
                        : Optional.empty();
        if (from.isPresent() && (context.dialect.usesLibraryCasts() || differsInFlink(from.get(), to.get()))) {
            if (!isCastable(from.get(), to.get())) {
                throw new SqlError(
                        cast, "there is no cast from " + Types.shown(from.get()) + " to " + Types.shown(to.get()));
            }
            return typing.typed(cast, "CAST", Types.loose(to.get()), List.of(value));
        }
        if (inLambda && NumberTypes.narrows(typing.require(value, cast.expression()), to.get())) {
            Sql fitting = Sql.of(cast, KsqlModule.INTERNAL + "FITTING(" + Typing.literal(to.get()) + ",", value, ")");
            return typing.known(Sql.of(cast, "TRY_CAST(", fitting, "AS", type, ")"), to.get());
        }
        return typing.known(
                target.equals("TIMESTAMP(3)")
                        ? TimeRules.timestamp(cast, Sql.of(cast, "KSQL_MILLIS(", typing.narrow(cast, value), ")"))
                        : result,
                to.get());
    }

    private static Optional<LogicalType> parse(String type) {
        try {
            return Optional.of(Types.parse(type))
                    .filter(parsed ->
                            !LogicalTypeChecks.hasNested(parsed, part -> part.is(LogicalTypeRoot.UNRESOLVED)));
        } catch (ValidationException | TableException malformed) {
            return Optional.empty();
        }
    }

    /** Flink prints a struct without its names, and matches fields by position even if their names say otherwise. */
    private static boolean differsInFlink(LogicalType from, LogicalType to) {
        if (Types.isString(to)) {
            return hasNamedFields(from);
        }
        if (from instanceof RowType source && to instanceof RowType target && hasNamedFields(from)) {
            List<String> names = upperNames(source);
            List<String> wanted = upperNames(target);
            if (names.size() != wanted.size()
                    || IntStream.range(0, names.size())
                            .anyMatch(i -> wanted.contains(names.get(i))
                                    && !wanted.get(i).equals(names.get(i)))) {
                return true;
            }
        }
        return from.getTypeRoot() == to.getTypeRoot()
                && from.getChildren().size() == to.getChildren().size()
                && IntStream.range(0, from.getChildren().size())
                        .anyMatch(i -> differsInFlink(
                                from.getChildren().get(i), to.getChildren().get(i)));
    }

    private static List<String> upperNames(RowType row) {
        return row.getFieldNames().stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
    }

    /** Those of Flink's ROW(...) have generated names. */
    private static boolean hasNamedFields(LogicalType type) {
        return LogicalTypeChecks.hasNested(
                type,
                part -> part instanceof RowType row && !row.getFieldNames().contains("EXPR$0"));
    }

    private static boolean isCastable(LogicalType from, LogicalType to) {
        if (from instanceof RowType source && to instanceof RowType target) {
            return target.getFields().stream()
                    .allMatch(field -> field(source, field.getName())
                            .map(type -> isCastable(type, field.getType()))
                            .orElse(true));
        }
        if (from.getTypeRoot() == to.getTypeRoot()) {
            return IntStream.range(0, from.getChildren().size())
                    .allMatch(i -> isCastable(
                            from.getChildren().get(i), to.getChildren().get(i)));
        }
        if (from.is(LogicalTypeFamily.BINARY_STRING)
                || to.isAnyOf(LogicalTypeFamily.BINARY_STRING, LogicalTypeFamily.CONSTRUCTED)) {
            return false;
        }
        return Types.isString(to)
                || Types.isString(from)
                || (from.is(LogicalTypeFamily.NUMERIC) && to.is(LogicalTypeFamily.NUMERIC))
                || (from.is(LogicalTypeFamily.TIMESTAMP) && to.is(LogicalTypeFamily.DATETIME))
                || (from.is(LogicalTypeRoot.DATE) && to.is(LogicalTypeFamily.TIMESTAMP));
    }

    static Optional<LogicalType> field(LogicalType struct, String name) {
        return struct instanceof RowType row
                ? row.getFields().stream()
                        .filter(field -> field.getName().equalsIgnoreCase(name))
                        .map(RowType.RowField::getType)
                        .findFirst()
                : Optional.empty();
    }

    /**
     * The values, converted where Flink would not find their common type, or would match structs by position. With ksqlDB's semantics,
     * throws {@code SqlError} if they have none.
     *
     * @param parsesLiterals whether a string literal beside another type is a value of that type
     */
    List<Sql> common(ParserRuleContext node, List<Sql> given, boolean parsesLiterals) {
        Typing typing = context.typing;
        List<Sql> values = given;
        if (given.stream().anyMatch(value -> typing.usual(value).isPresent())
                && given.stream()
                        .anyMatch(value ->
                                !typing.isNull(value) && !typing.is(value, LogicalTypeFamily.CHARACTER_STRING))) {
            values = given.stream().map(value -> typing.narrow(node, value)).toList();
        }
        List<Sql> deciding = values.stream()
                .filter(value -> !typing.isNull(value)
                        && !(parsesLiterals && typing.text(value).isPresent()))
                .toList();
        if (context.dialect.checksOperandTypes()
                && values.size() > 1
                && values.stream().allMatch(typing::isNull)) {
            throw new SqlError(node, "values that are all NULL have no type; use CAST(NULL AS ...)");
        }
        boolean plain = !context.dialect.checksOperandTypes()
                && deciding.size() == values.size()
                && values.stream()
                        .anyMatch(value -> typing.evident(value)
                                .filter(type ->
                                        !type.isAnyOf(LogicalTypeFamily.CONSTRUCTED, LogicalTypeFamily.DATETIME))
                                .isPresent());
        if (plain
                || values.size() < 2
                || deciding.stream().anyMatch(value -> typing.of(value).isEmpty())) {
            return values;
        }
        LogicalType common = deciding.isEmpty()
                ? VarCharType.STRING_TYPE
                : typing.of(deciding.get(0)).orElseThrow();
        for (Sql value : deciding) {
            LogicalType type = typing.of(value).orElseThrow();
            Optional<LogicalType> merged = merge(common, type);
            if (merged.isEmpty() && context.dialect.checksOperandTypes()) {
                throw new SqlError(
                        node, Types.shown(common) + " and " + Types.shown(type) + " have no common type; use CAST");
            }
            if (merged.isEmpty()) {
                return values;
            }
            common = merged.get();
        }
        LogicalType target = common;
        return values.stream().map(value -> convert(node, value, target)).toList();
    }

    private Sql convert(ParserRuleContext node, Sql value, LogicalType type) {
        Typing typing = context.typing;
        if (typing.isNull(value)) {
            return typing.known(Sql.of(node, "CAST(NULL AS " + type.asSerializableString() + ")"), type);
        }
        Optional<String> text = typing.text(value).filter(literal -> !Types.isString(type));
        if (text.isPresent()) {
            return parsed(node, value, text.get().strip(), type);
        }
        if (type.is(LogicalTypeFamily.TIMESTAMP)
                && typing.of(value).filter(DateType.class::isInstance).isPresent()) {
            return typing.known(Sql.of(node, "CAST(", value, "AS TIMESTAMP(3))"), type);
        }
        boolean converts = type.is(LogicalTypeFamily.CONSTRUCTED)
                && typing.of(value).filter(type::equals).isEmpty();
        return converts ? typing.typed(node, "CAST", type, List.of(value)) : value;
    }

    private Sql parsed(ParserRuleContext node, Sql literal, String text, LogicalType type) {
        try {
            if (type.is(LogicalTypeFamily.NUMERIC)) {
                BigDecimal number = new BigDecimal(text);
                return context.typing.known(Sql.of(node, number), Literals.type(number));
            }
            var unused = Casts.cast(type, text);
            return context.typing.typed(node, "CAST", type, List.of(literal));
        } catch (IllegalArgumentException | DateTimeException malformed) {
            if (!context.dialect.checksOperandTypes()) {
                return literal;
            }
            throw new SqlError(node, Values.shown(text) + " is not " + Types.shown(type));
        }
    }

    /** A struct gets the fields of both. */
    private static Optional<LogicalType> merge(LogicalType one, LogicalType other) {
        if (one instanceof RowType first && other instanceof RowType second) {
            if (!hasNamedFields(first) || !hasNamedFields(second)) {
                return Optional.empty();
            }
            List<RowType.RowField> fields = new ArrayList<>();
            for (RowType.RowField field : first.getFields()) {
                Optional<LogicalType> merged =
                        merge(field.getType(), field(second, field.getName()).orElse(field.getType()));
                if (merged.isEmpty()) {
                    return merged;
                }
                fields.add(new RowType.RowField(field.getName(), merged.get()));
            }
            second.getFields().stream()
                    .filter(field -> field(first, field.getName()).isEmpty())
                    .forEach(fields::add);
            return Optional.of(new RowType(fields));
        }
        if (one instanceof ArrayType first && other instanceof ArrayType second) {
            return merge(first.getElementType(), second.getElementType()).map(ArrayType::new);
        }
        if (one instanceof MapType first && other instanceof MapType second) {
            return merge(first.getKeyType(), second.getKeyType())
                    .flatMap(key ->
                            merge(first.getValueType(), second.getValueType()).map(value -> new MapType(key, value)));
        }
        boolean related = one.getTypeRoot() == other.getTypeRoot()
                || Stream.of(LogicalTypeFamily.NUMERIC, LogicalTypeFamily.CHARACTER_STRING)
                        .anyMatch(family -> one.is(family) && other.is(family));
        if (Stream.of(one, other)
                        .allMatch(
                                type -> type.isAnyOf(LogicalTypeRoot.DATE, LogicalTypeRoot.TIMESTAMP_WITHOUT_TIME_ZONE))
                && !related) {
            return Optional.of(new TimestampType(3));
        }
        return related ? LogicalTypeMerging.findCommonType(List.of(one, other)).map(Types::loose) : Optional.empty();
    }
}
