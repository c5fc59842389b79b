package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.format.TimeParser;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.antlr.v4.runtime.ParserRuleContext;
import org.apache.flink.table.types.logical.LogicalTypeFamily;

/** The functions of dates and times. */
final class TimeRules {
    private TimeRules() {}

    static void addTo(Map<String, Rule> rules) {
        rules.put("FROM_UNIXTIME", new Rule(1, 1, f -> timestamp(f.call, f.arg(0))));
        rules.put("UNIX_TIMESTAMP", new Rule(0, 1, f -> millis(f, f.argOr(0, "CURRENT_ROW_TIMESTAMP()"))));
        rules.put(
                "UNIX_DATE",
                new Rule(0, 1, f -> f.library(f.name, List.of(f.argOr(0, "CAST(CURRENT_ROW_TIMESTAMP() AS DATE)")))));
        rules.put("FROM_DAYS", Rule.LIBRARY);
        rules.put("TIMESTAMPTOSTRING", new Rule(2, 3, f -> text(f, "KSQL_FORMAT_TIME", f.arg(0))));
        rules.put("FORMAT_TIMESTAMP", new Rule(2, 3, f -> text(f, "KSQL_FORMAT_TIME", millis(f, f.arg(0)))));
        rules.put("FORMAT_DATE", new Rule(2, 2, f -> text(f, "KSQL_FORMAT_TIME", millis(f, f.arg(0)))));
        rules.put("STRINGTOTIMESTAMP", new Rule(2, 3, f -> text(f, "KSQL_PARSE_TIME", f.arg(0))));
        rules.put("PARSE_TIMESTAMP", new Rule(2, 3, f -> timestamp(f.call, text(f, "KSQL_PARSE_TIME", f.arg(0)))));
        Rule.put(rules, "PARSE_DATE PARSE_TIME FORMAT_TIME DATETOSTRING STRINGTODATE", new Rule(2, 2, f -> {
            f.checkLiteral(1, TimeParser::formatter);
            return f.library();
        }));
        rules.put("CONVERT_TZ", new Rule(3, 3, TimeRules::convertZone));
        Rule.put(rules, "TIMESTAMPADD TIMESTAMPSUB DATEADD DATESUB TIMEADD TIMESUB", new Rule(3, 3, TimeRules::add));
        rules.put("TIMESTAMPDIFF", new Rule(3, 3, f -> f.sql("TIMESTAMPDIFF(" + unit(f) + ",", f.args(1), ")")));
    }

    static Sql timestamp(ParserRuleContext node, Sql millis) {
        return Sql.of(node, "CAST(TO_TIMESTAMP_LTZ(", millis, ", 3) AS TIMESTAMP(3))");
    }

    private static Sql millis(Invocation f, Sql time) {
        return f.sql("KSQL_MILLIS(", time, ")");
    }

    private static Sql text(Invocation f, String function, Sql value) {
        f.checkLiteral(1, TimeParser::formatter);
        f.checkLiteral(2, ZoneId::of);
        return f.sql(function + "(", List.of(value, f.arg(1), f.argOr(2, "'UTC'")), ")");
    }

    /** Flink's converts text. */
    private static Sql convertZone(Invocation f) {
        if (!f.is(0, LogicalTypeFamily.TIMESTAMP)) {
            return f.unchanged();
        }
        f.checkLiteral(1, ZoneId::of);
        f.checkLiteral(2, ZoneId::of);
        return f.library();
    }

    private static Sql add(Invocation f) {
        Sql amount = f.sql((f.name.endsWith("SUB") ? "-" : "") + "(", f.arg(1), ")");
        String unit = unit(f);
        if (f.name.matches("TIME...")) {
            if (unit.matches("MONTH|QUARTER|YEAR")) {
                throw new SqlError(
                        f.call.argument(0), "a time of day has no " + unit + "; use HOURS or a smaller unit");
            }
            long unitMs = ChronoUnit.valueOf(unit.replace("MILLISECOND", "MILLI") + "S")
                    .getDuration()
                    .toMillis();
            return f.library("PLUS_MILLIS", List.of(f.arg(2), f.sql(amount, "* CAST(" + unitMs + " AS BIGINT)")));
        }
        Sql sum = unit.equals("MILLISECOND")
                ? timestamp(f.call, f.sql(millis(f, f.arg(2)), "+", amount))
                : f.sql("TIMESTAMPADD(" + unit + ",", amount, ",", f.arg(2), ")");
        return f.dialect.overridesFlinkFunctions() && f.name.startsWith("DATE") ? f.sql("CAST(", sum, "AS DATE)") : sum;
    }

    private static String unit(Invocation f) {
        String unit = Words.upper(f.call.argument(0)).replaceFirst("S$", "");
        if (!unit.matches("MILLISECOND|SECOND|MINUTE|HOUR|DAY|WEEK|MONTH|QUARTER|YEAR")) {
            throw new SqlError(f.call.argument(0), "expected a time unit such as HOURS, got " + Values.shown(unit));
        }
        return unit;
    }
}
