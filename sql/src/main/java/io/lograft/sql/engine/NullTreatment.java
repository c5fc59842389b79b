package io.lograft.sql.engine;

import io.lograft.sql.syntax.SqlError;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNullTreatmentOperator;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.apache.flink.table.planner.functions.sql.FlinkSqlOperatorTable;
import org.jspecify.annotations.NullMarked;

/**
 * RESPECT NULLS, which is the default, and IGNORE NULLS before OVER. Flink's FIRST_VALUE and LAST_VALUE refuse both and always skip NULLs
 * (FLINK-26764). Its LAG and LEAD accept both and never skip them.
 */
@NullMarked
final class NullTreatment extends SqlNullTreatmentOperator {
    private NullTreatment(SqlKind kind) {
        super(kind);
    }

    /** Lets the clause of FIRST_VALUE or LAST_VALUE pass Flink's validation, if the parsed call is an OVER that has one. */
    static void permit(SqlCall over) {
        if (over.getKind() == SqlKind.OVER
                && over.operand(0) instanceof SqlBasicCall clause
                && clause.getOperator() instanceof SqlNullTreatmentOperator
                && clause.operand(0) instanceof SqlCall function
                && function.getOperator().getName().matches("(?i)(FIRST|LAST)_VALUE")) {
            clause.setOperator(new NullTreatment(clause.getKind()));
        }
    }

    @Override
    public void validateCall(
            SqlCall call, SqlValidator validator, SqlValidatorScope scope, SqlValidatorScope operandScope) {
        call.operand(0).validateExpr(validator, operandScope);
    }

    /** The inherited method would put Calcite's operator back. */
    @Override
    public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
        return validator.deriveType(scope, call.operand(0));
    }

    /** An expression for which Flink computes the standard's result. Throws {@code SqlError} if there is none. */
    static RexNode applied(RexBuilder builder, RexOver call) {
        SqlKind kind = call.getAggOperator().getKind();
        if (call.ignoreNulls() && (kind == SqlKind.LAG || kind == SqlKind.LEAD)) {
            throw new SqlError(kind + " does not support IGNORE NULLS; remove it, or use "
                    + (kind == SqlKind.LAG ? "LAST_VALUE" : "FIRST_VALUE") + " with IGNORE NULLS and a frame of ROWS");
        }
        if (kind != SqlKind.FIRST_VALUE && kind != SqlKind.LAST_VALUE) {
            return call;
        }
        RexNode value = call.getOperands().get(0);
        if (call.ignoreNulls() || !value.getType().isNullable()) {
            return call;
        }
        // The test is never NULL itself, so Flink skips no row for it.
        RexNode isNull = builder.makeCall(FlinkSqlOperatorTable.IS_NULL, value);
        RexWindow window = call.getWindow();
        RexNode endIsNull = builder.makeOver(
                builder.getTypeFactory().createTypeWithNullability(isNull.getType(), true),
                call.getAggOperator(),
                List.of(isNull),
                window.partitionKeys,
                window.orderKeys,
                window.getLowerBound(),
                window.getUpperBound(),
                window.isRows(),
                true,
                false,
                false,
                false);
        return builder.makeCall(
                call.getType(),
                FlinkSqlOperatorTable.CASE,
                List.of(endIsNull, builder.makeNullLiteral(call.getType()), call));
    }
}
