package io.lograft.sql.engine;

import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.function.library.Exact;
import io.lograft.sql.schema.NumberTypes;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.flink.table.catalog.UnresolvedIdentifier;
import org.apache.flink.table.planner.calcite.FlinkTypeFactory;
import org.apache.flink.table.planner.functions.bridging.BridgingSqlFunction;
import org.apache.flink.table.planner.utils.ShortcutUtils;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;

/**
 * Replaces the expressions whose integers Flink would wrap around by checked ones of the same type. It works on Flink's own tree, so it also
 * reaches views and Flink SQL.
 */
final class OverflowChecks extends RexShuttle {
    private static final Set<String> OPERATORS = Set.of("+", "-", "*", "/", "ABS", "ROUND");

    private final RelOptCluster cluster;
    private final RexBuilder builder;

    OverflowChecks(RelOptCluster cluster) {
        this.cluster = cluster;
        builder = cluster.getRexBuilder();
    }

    RelNode check(RelNode node) {
        List<RelNode> inputs = node.getInputs().stream().map(this::check).toList();
        return (inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs)).accept(this);
    }

    /** Calcite folds the cast of a literal while it builds the tree, before any check could be added. */
    static void requireFittingLiteral(RexNode constant) {
        if (constant instanceof RexCall cast
                && cast.isA(SqlKind.CAST)
                && SqlTypeUtil.isIntType(cast.getType())
                && cast.getOperands().get(0) instanceof RexLiteral literal
                && SqlTypeUtil.isNumeric(literal.getType())
                && literal.getValue() instanceof Number value) {
            var unused = Exact.requireFitting(type(cast).asSerializableString(), value);
            // Flink's IN casts its list to the type of the first value, and would find 5 in (5.1).
            if (value.doubleValue() % 1 != 0) {
                throw new SqlError(
                        "Flink would cut " + value
                                + " to a whole number; write that number, or if it is in a list of IN, CAST the value before IN to DECIMAL or DOUBLE");
            }
        }
    }

    @Override
    public RexNode visitCall(RexCall original) {
        RexCall call = (RexCall) super.visitCall(original);
        String name = call.getOperator().getName();
        if (name.equals("CAST") || name.equals("TRY_CAST")) {
            RexNode value = call.getOperands().get(0);
            return SqlTypeUtil.isNull(value.getType()) || !NumberTypes.narrows(type(value), type(call))
                    ? call
                    : call.clone(
                            call.getType(),
                            List.of(library(name.equals("CAST") ? "REQUIRE_FITTING" : "FITTING", call, value)));
        }
        if (!OPERATORS.contains(name) || !mayOverflow(call)) {
            return call;
        }
        List<RexNode> operands = new ArrayList<>(call.getOperands());
        if (operands.size() == 1) {
            operands.add(name.equals("-") ? 0 : 1, builder.makeExactLiteral(BigDecimal.ZERO));
        }
        return builder.makeCast(
                call.getType(), library("EXACTLY", call, builder.makeLiteral(name), operands.get(0), operands.get(1)));
    }

    private static boolean mayOverflow(RexCall call) {
        boolean shrinks = call.isA(SqlKind.DIVIDE)
                && call.getOperands().get(1) instanceof RexLiteral divisor
                && divisor.getValue() instanceof BigDecimal value
                && value.compareTo(BigDecimal.ONE) >= 0;
        return !shrinks
                && SqlTypeUtil.isExactNumeric(call.getType())
                && call.getOperands().stream().allMatch(operand -> SqlTypeUtil.isExactNumeric(operand.getType()))
                && NumberTypes.mayOverflow(type(call));
    }

    @Override
    public RexNode visitOver(RexOver original) {
        RexOver sum = (RexOver) super.visitOver(original);
        if (!isExactSum(sum.getAggOperator(), sum.getType())) {
            return sum;
        }
        RexNode argument = wider(sum.getOperands().get(0), sum.isDistinct());
        RexWindow window = sum.getWindow();
        RexNode estimate = builder.makeOver(
                withNullability(argument.getType(), sum.getType()),
                sum.getAggOperator(),
                List.of(argument),
                window.partitionKeys,
                window.orderKeys,
                window.getLowerBound(),
                window.getUpperBound(),
                window.isRows(),
                true,
                false,
                sum.isDistinct(),
                sum.ignoreNulls());
        return checkedSum(sum, estimate);
    }

    static boolean isExactSum(SqlAggFunction function, RelDataType result) {
        return (function.getKind() == SqlKind.SUM || function.getKind() == SqlKind.SUM0)
                && SqlTypeUtil.isExactNumeric(result);
    }

    /** The argument of a second sum, which cannot overflow. Doubles would not keep large integers distinct. */
    RexNode wider(RexNode value, boolean distinct) {
        RelDataType wide = distinct && SqlTypeUtil.isIntType(value.getType())
                ? builder.getTypeFactory().createSqlType(SqlTypeName.DECIMAL, DecimalType.MAX_PRECISION, 0)
                : builder.getTypeFactory().createSqlType(SqlTypeName.DOUBLE);
        return builder.makeCast(withNullability(wide, value.getType()), value);
    }

    RelDataType withNullability(RelDataType type, RelDataType model) {
        return builder.getTypeFactory().createTypeWithNullability(type, model.isNullable());
    }

    RexNode checkedSum(RexNode sum, RexNode estimate) {
        return builder.makeCast(sum.getType(), library("CHECKED_SUM", sum, sum, estimate));
    }

    /** A call of a function of {@code Exact}, whose first argument names the type of the result. */
    private RexNode library(String name, RexNode result, RexNode... arguments) {
        List<RexNode> operands = new ArrayList<>(List.of(arguments));
        operands.add(0, builder.makeLiteral(type(result).asSerializableString()));
        return builder.makeCall(
                BridgingSqlFunction.of(
                        cluster,
                        ShortcutUtils.unwrapContext(cluster)
                                .getFunctionCatalog()
                                .lookupFunction(UnresolvedIdentifier.of(KsqlModule.INTERNAL + name))
                                .orElseThrow()),
                operands);
    }

    private static LogicalType type(RexNode value) {
        return Types.loose(FlinkTypeFactory.toLogicalType(value.getType()));
    }
}
