package io.lograft.sql.translate;

import io.lograft.sql.syntax.Sql;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;

/** The functions of numbers. */
final class NumberRules {
    private NumberRules() {}

    static void addTo(Map<String, Rule> rules) {
        Rule.put(rules, "CBRT GENERATE_SERIES", Rule.LIBRARY);
        rules.put(
                "GEO_DISTANCE",
                new Rule(
                        4,
                        5,
                        f -> f.dialect.overridesFlinkFunctions() && f.count() == 5
                                ? f.sql("GEO_DISTANCE(", f.args().subList(0, 4), ", COALESCE(", f.arg(4), ", 'KM'))")
                                : f.unchanged()));
        rules.put(
                "ABS", new Rule(1, 1, f -> f.expressions.checked(f.call, f.unchanged(), f.name, f.arg(0), f.sql("0"))));
        rules.put("RANDOM", new Rule(0, 0, f -> f.sql("RAND()")));
        rules.put("GREATEST", new Rule(1, Rule.MANY, f -> f.sql("ARRAY_MAX(ARRAY[", f.commonArgs(true), "])")));
        rules.put("LEAST", new Rule(1, Rule.MANY, f -> f.sql("ARRAY_MIN(ARRAY[", f.commonArgs(true), "])")));
        rules.put("LOG", Rule.libraryIf(f -> f.dialect.overridesFlinkFunctions() && f.count() == 2));
        rules.put(
                "SIGN",
                new Rule(
                        1,
                        1,
                        f -> f.dialect.overridesFlinkFunctions()
                                ? f.sql(f.expressions.context.lenientCast(), f.unchanged(), "AS INT)")
                                : f.unchanged()));
        rules.put("TRUNC", new Rule(1, 2, NumberRules::scaled));
        // Flink's throw on zero, NaN and infinity, and one such record would stop a query permanently.
        rules.put("MOD", new Rule(2, 2, f -> f.sql("MOD(", f.arg(0), ", NULLIF(", f.arg(1), ", 0))")));
        rules.put(
                "ROUND",
                new Rule(
                        1,
                        2,
                        f -> f.dialect.overridesFlinkFunctions()
                                ? scaled(f)
                                : f.sql(
                                        "ROUND(CASE WHEN ABS(",
                                        f.arg(0),
                                        ") < 1E308 THEN",
                                        f.arg(0),
                                        "END,",
                                        f.argOr(1, "0"),
                                        ")")));
    }

    /** Without a scale, the result is a whole number. */
    private static Sql scaled(Invocation f) {
        Sql scaled = f.library(f.name, List.of(f.arg(0), f.argOr(1, "0")));
        Optional<LogicalType> type = f.count() == 1 ? f.typing.of(f.arg(0)) : Optional.empty();
        if (type.orElse(null) instanceof DecimalType decimal) {
            return f.sql(
                    "CAST(",
                    scaled,
                    "AS DECIMAL(" + (decimal.getPrecision() - decimal.getScale() + Math.min(1, decimal.getScale()))
                            + ", 0))");
        }
        return type.filter(real -> real.is(LogicalTypeFamily.APPROXIMATE_NUMERIC))
                        .isPresent()
                ? f.sql(f.expressions.context.lenientCast(), scaled, "AS BIGINT)")
                : scaled;
    }
}
