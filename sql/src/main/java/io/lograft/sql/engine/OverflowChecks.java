package io.lograft.sql.engine;

import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.function.library.Exact;
import io.lograft.sql.schema.NumberTypes;
import io.lograft.sql.schema.Types;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Match;
import org.apache.calcite.rel.logical.LogicalMatch;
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
import org.apache.flink.table.planner.functions.sql.FlinkSqlOperatorTable;
import org.apache.flink.table.planner.utils.ShortcutUtils;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;

/**
 * Replaces the expressions whose integers Flink would wrap around by checked ones of the same type. It works on Flink's own tree, so it also
 * reaches views and Flink SQL. The same pass applies {@link TimestampCasts}, {@link MissingElements} and {@link NullTreatment}.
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
        RelNode copy = inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs);
        return copy instanceof Match match ? check(match) : copy.accept(this);
    }

    /** Calcite does not show a pattern's expressions to a shuttle. */
    private RelNode check(Match match) {
        return LogicalMatch.create(
                cluster,
                match.getTraitSet(),
                match.getInput(),
                match.getRowType(),
                match.getPattern(),
                match.isStrictStart(),
                match.isStrictEnd(),
                check(match.getPatternDefinitions()),
                check(match.getMeasures()),
                match.getAfter(),
                match.getSubsets(),
                match.isAllRows(),
                match.getPartitionKeys(),
                match.getOrderKeys(),
                match.getInterval());
    }

    private Map<String, RexNode> check(Map<String, RexNode> expressions) {
        Map<String, RexNode> checked = new LinkedHashMap<>();
        expressions.forEach((name, expression) -> checked.put(name, expression.accept(this)));
        return checked;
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
        }
    }

    @Override
    public RexNode visitCall(RexCall original) {
        RexCall call = (RexCall) super.visitCall(original);
        String name = call.getOperator().getName();
        if (name.equals("CAST") || name.equals("TRY_CAST")) {
            RexNode value = call.getOperands().get(0);
            if (SqlTypeUtil.isDatetime(call.getType())) {
                return withFraction(call, TimestampCasts.corrected(builder, call));
            }
            return SqlTypeUtil.isNull(value.getType()) || !NumberTypes.narrows(type(value), type(call))
                    ? call
                    : call.clone(
                            call.getType(),
                            List.of(library(name.equals("CAST") ? "REQUIRE_FITTING" : "FITTING", call, value)));
        }
        if (name.equals("ITEM") || name.equals("ELEMENT")) {
            return MissingElements.asNull(builder, call);
        }
        if (call.getOperator() instanceof SqlAggFunction function && isExactSum(function, call.getType())) {
            RexNode argument = estimated(function, call.getOperands().get(0), false);
            return checkedSum(function, call, builder.makeCall(estimator(function), argument));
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

    /** Flink's cast to a time of day drops the fraction, whatever the precision. It still decides on what ours cannot convert. */
    private RexNode withFraction(RexCall cast, RexNode flinks) {
        RexNode value = cast.getOperands().get(0);
        if (cast.getType().getSqlTypeName() != SqlTypeName.TIME
                || cast.getType().getPrecision() == 0
                || !(SqlTypeUtil.isCharacter(value.getType())
                        || value.getType().getSqlTypeName() == SqlTypeName.TIMESTAMP)) {
            return flinks;
        }
        RexNode ours = library("CAST", cast, value);
        return builder.makeCall(
                cast.getType(),
                FlinkSqlOperatorTable.CASE,
                List.of(builder.makeCall(FlinkSqlOperatorTable.IS_NULL, ours), flinks, ours));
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
            return NullTreatment.applied(builder, sum);
        }
        RexNode argument = estimated(sum.getAggOperator(), sum.getOperands().get(0), sum.isDistinct());
        RexWindow window = sum.getWindow();
        RexNode estimate = builder.makeOver(
                withNullability(argument.getType(), sum.getType()),
                estimator(sum.getAggOperator()),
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
        return checkedSum(sum.getAggOperator(), sum, estimate);
    }

    /** Averages and variances are sums too. */
    static boolean isExactSum(SqlAggFunction function, RelDataType result) {
        return (isPlainSum(function) || function.getKind().belongsTo(SqlKind.AVG_AGG_FUNCTIONS))
                && SqlTypeUtil.isExactNumeric(result);
    }

    static boolean isPlainSum(SqlAggFunction function) {
        return function.getKind() == SqlKind.SUM || function.getKind() == SqlKind.SUM0;
    }

    static SqlAggFunction estimator(SqlAggFunction function) {
        return isPlainSum(function) ? function : FlinkSqlOperatorTable.SUM;
    }

    /** Flink may turn an average into a sum in its argument's type. */
    RexNode asBigint(RexNode value) {
        return builder.makeCast(
                withNullability(builder.getTypeFactory().createSqlType(SqlTypeName.BIGINT), value.getType()), value);
    }

    /** The argument of the estimator. The square of the sum of magnitudes bounds every sum within a variance. */
    RexNode estimated(SqlAggFunction function, RexNode value, boolean distinct) {
        RexNode wide = wider(value, distinct);
        return isPlainSum(function) || function.getKind() == SqlKind.AVG
                ? wide
                : builder.makeCall(FlinkSqlOperatorTable.ABS, wide);
    }

    /** The argument of a second sum, which cannot overflow. Doubles would not keep large integers distinct. */
    private RexNode wider(RexNode value, boolean distinct) {
        RelDataType wide = distinct && SqlTypeUtil.isIntType(value.getType())
                ? builder.getTypeFactory().createSqlType(SqlTypeName.DECIMAL, DecimalType.MAX_PRECISION, 0)
                : builder.getTypeFactory().createSqlType(SqlTypeName.DOUBLE);
        return builder.makeCast(withNullability(wide, value.getType()), value);
    }

    RelDataType withNullability(RelDataType type, RelDataType model) {
        return builder.getTypeFactory().createTypeWithNullability(type, model.isNullable());
    }

    RexNode checkedSum(SqlAggFunction function, RexNode sum, RexNode estimate) {
        String check = isPlainSum(function)
                ? "CHECKED_SUM"
                : function.getKind() == SqlKind.AVG ? "CHECKED_AVERAGE" : "CHECKED_VARIANCE";
        return builder.makeCast(sum.getType(), library(check, sum, sum, estimate));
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
