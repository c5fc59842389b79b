package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;

/** The functions of arrays and maps. */
final class ContainerRules {
    private static final String EXPLODED = "LOGRAFT_EXPLODED";

    private ContainerRules() {}

    static void addTo(Map<String, Rule> rules) {
        Rule.put(rules, "SLICE AS_MAP", Rule.LIBRARY);
        Rule.put(
                rules,
                "ARRAY_CONCAT MAP_UNION",
                new Rule(
                        1,
                        Rule.MANY,
                        f -> f.commonArgs(false).stream()
                                .reduce((first, second) -> f.library(f.name, List.of(first, second)))
                                .orElseThrow()));
        Rule.put(
                rules,
                "ARRAY_CONTAINS ARRAY_EXCEPT ARRAY_INTERSECT",
                Rule.libraryIf(f -> f.dialect.overridesFlinkFunctions()));
        rules.put("ARRAY_LENGTH", new Rule(1, 1, f -> f.sql("CARDINALITY(", f.arg(0), ")")));
        rules.put(
                "ARRAY_JOIN",
                new Rule(1, 3, f -> f.library(f.name, List.of(f.arg(0), f.argOr(1, "','"), f.argOr(2, "'null'")))));
        rules.put("ARRAY_SORT", new Rule(1, 3, ContainerRules::sort));
        Rule.put(
                rules,
                "ARRAY_MIN ARRAY_MAX",
                new Rule(
                        1,
                        1,
                        f -> hasBooleans(f)
                                ? f.sql(
                                        f.library("ARRAY_SORT", List.of(f.arg(0), f.sql(f.name.endsWith("MIN")))),
                                        "[1]")
                                : f.unchanged()));
        rules.put("ENTRIES", new Rule(2, 2, ContainerRules::entries));
        rules.put("EXPLODE", new Rule(1, 1, f -> explode(f, f.arg(0))));
        rules.put("CUBE_EXPLODE", new Rule(1, 1, f -> explode(f, f.library("CUBE", f.args()))));
    }

    private static Sql sort(Invocation f) {
        if (f.count() > 1 && f.text(1).isEmpty()) {
            return f.unchanged();
        }
        String direction = f.text(1).orElse("ASC").toUpperCase(Locale.ROOT);
        if (!direction.matches("(ASC|DESC)(ENDING)?")) {
            throw new SqlError(
                    f.call.argument(1), "the direction must be 'ASC' or 'DESC', got " + Values.shown(direction));
        }
        Sql ascending = f.sql(direction.startsWith("ASC"));
        return hasBooleans(f)
                ? f.library(f.name, List.of(f.arg(0), ascending))
                : f.sql("ARRAY_SORT(", f.arg(0), ",", ascending, ", FALSE)");
    }

    /** Flink does not order them. */
    private static boolean hasBooleans(Invocation f) {
        return f.typing
                .of(f.arg(0))
                .flatMap(Expressions::elementType)
                .filter(BooleanType.class::isInstance)
                .isPresent();
    }

    private static Sql entries(Invocation f) {
        if (!(f.type(0) instanceof MapType map)) {
            throw new SqlError(f.call, "ENTRIES takes a MAP, got " + Types.shown(f.type(0)));
        }
        return f.typing.typed(
                f.call,
                f.name,
                new ArrayType(RowType.of(map.getChildren().toArray(LogicalType[]::new), new String[] {"K", "V"})),
                f.args());
    }

    private static Sql explode(Invocation f, Sql array) {
        if (array.toString().contains(EXPLODED + ".")) {
            throw new SqlError(
                    f.call, f.name + " cannot take the result of another; explode that in a query of its own");
        }
        Optional<LogicalType> type = f.typing.of(array);
        if (type.filter(known -> !known.is(LogicalTypeRoot.ARRAY)).isPresent()) {
            throw new SqlError(f.call, f.name + " takes an ARRAY, got " + Types.shown(type.get()));
        }
        List<Sql> arrays = f.expressions.scope.exploded;
        int index = arrays.stream().map(Sql::toString).toList().indexOf(array.toString());
        if (index < 0) {
            index = arrays.size();
            arrays.add(array);
        }
        String column = EXPLODED + ".ELEMENT_" + index;
        return type.flatMap(Expressions::elementType)
                .map(element -> f.typing.known(
                        f.sql(new Sql.Operand(column, element.asSerializableString())),
                        element,
                        f.typing.usual(array).flatMap(Expressions::elementType).orElse(null)))
                .orElseGet(() -> f.sql(column));
    }

    /** What follows the FROM clause for the query's EXPLODEs. */
    static Sql exploded(SelectContext select, List<Sql> arrays) {
        return arrays.isEmpty()
                ? Sql.EMPTY
                : Sql.of(
                        select,
                        select.source() == null ? "FROM" : "CROSS JOIN",
                        "LATERAL TABLE(" + (arrays.size() == 1 ? "KSQL_EXPLODE(" : KsqlModule.INTERNAL + "ZIP("),
                        arrays,
                        ")) AS " + EXPLODED + "(",
                        IntStream.range(0, arrays.size())
                                .mapToObj(i -> "ELEMENT_" + i)
                                .toList(),
                        ")");
    }
}
