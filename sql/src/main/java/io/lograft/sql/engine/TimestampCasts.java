package io.lograft.sql.engine;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.avatica.util.TimeUnitRange;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.flink.table.planner.functions.sql.FlinkSqlOperatorTable;

/** Flink divides a timestamp by the length of a day towards zero, which gives the wrong date and time before 1970. */
final class TimestampCasts {
    private static final Duration SINCE_YEAR_ZERO =
            Duration.ofDays(-LocalDate.of(0, 1, 1).toEpochDay());

    private TimestampCasts() {}

    /** Any other expression is returned as it is. */
    static RexNode corrected(RexBuilder builder, RexNode expression) {
        if (!(expression instanceof RexCall cast)
                || !cast.getOperator().getName().matches("(TRY_)?CAST")
                || cast.getOperands().get(0).getType().getSqlTypeName() != SqlTypeName.TIMESTAMP) {
            return expression;
        }
        RexNode timestamp = cast.getOperands().get(0);
        RexNode castable = switch (cast.getType().getSqlTypeName()) {
            case DATE -> builder.makeCall(FlinkSqlOperatorTable.FLOOR, timestamp, builder.makeFlag(TimeUnitRange.DAY));
            case TIME ->
                builder.makeCall(
                        FlinkSqlOperatorTable.DATETIME_PLUS,
                        timestamp,
                        builder.makeIntervalLiteral(
                                BigDecimal.valueOf(SINCE_YEAR_ZERO.toMillis()),
                                new SqlIntervalQualifier(TimeUnit.DAY, null, SqlParserPos.ZERO)));
            default -> timestamp;
        };
        return cast.clone(cast.getType(), List.of(castable));
    }
}
