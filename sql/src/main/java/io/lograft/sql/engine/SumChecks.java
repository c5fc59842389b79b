package io.lograft.sql.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.type.SqlTypeUtil;

/**
 * Adds an estimate in a wider type to each SUM of integers or decimals, and compares the two. Flink's own sum stays in use, because it
 * aggregates much faster than a function of ours could.
 */
final class SumChecks {
    private SumChecks() {}

    static RelNode check(RelNode node) {
        List<RelNode> inputs = node.getInputs().stream().map(SumChecks::check).toList();
        RelNode copy = inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs);
        return copy instanceof Aggregate aggregate ? withEstimates(aggregate) : copy;
    }

    private static RelNode withEstimates(Aggregate aggregate) {
        List<AggregateCall> calls = aggregate.getAggCallList();
        List<Integer> sums = IntStream.range(0, calls.size())
                .filter(i -> OverflowChecks.isExactSum(
                        calls.get(i).getAggregation(), calls.get(i).getType()))
                .boxed()
                .toList();
        if (sums.isEmpty()) {
            return aggregate;
        }
        OverflowChecks checks = new OverflowChecks(aggregate.getCluster());
        List<RexNode> arguments = fields(aggregate.getInput());
        // A window finds its time field by name.
        List<String> names = new ArrayList<>(aggregate.getInput().getRowType().getFieldNames());
        List<AggregateCall> extended = new ArrayList<>(calls);
        for (int index : sums) {
            AggregateCall sum = calls.get(index);
            RexNode argument = checks.estimated(
                    sum.getAggregation(), arguments.get(sum.getArgList().get(0)), sum.isDistinct());
            extended.add(like(
                    sum,
                    OverflowChecks.estimator(sum.getAggregation()),
                    arguments.size(),
                    checks.withNullability(argument.getType(), sum.getType())));
            arguments.add(argument);
            names.add("LOGRAFT_ESTIMATE_" + index);
            if (!OverflowChecks.isPlainSum(sum.getAggregation()) && SqlTypeUtil.isIntType(sum.getType())) {
                RexNode wide = checks.asBigint(arguments.get(sum.getArgList().get(0)));
                extended.set(
                        index,
                        like(
                                sum,
                                sum.getAggregation(),
                                arguments.size(),
                                checks.withNullability(wide.getType(), sum.getType())));
                arguments.add(wide);
                names.add("LOGRAFT_WIDE_" + index);
            }
        }
        Aggregate both = aggregate.copy(
                aggregate.getTraitSet(),
                project(aggregate.getInput(), arguments, names),
                aggregate.getGroupSet(),
                aggregate.getGroupSets(),
                extended);

        // A window's properties follow the aggregates.
        List<RexNode> results = fields(both);
        for (int index : sums) {
            int field = aggregate.getGroupCount() + index;
            RexNode estimate = results.remove(aggregate.getGroupCount() + calls.size());
            AggregateCall sum = calls.get(index);
            RexNode checked = checks.checkedSum(sum.getAggregation(), results.get(field), estimate);
            results.set(
                    field,
                    aggregate
                            .getCluster()
                            .getRexBuilder()
                            .ensureType(sum.getType(), checked, false)
                            .accept(checks));
        }
        return project(both, results, aggregate.getRowType().getFieldNames());
    }

    private static AggregateCall like(AggregateCall model, SqlAggFunction function, int argument, RelDataType type) {
        return AggregateCall.create(
                function,
                model.isDistinct(),
                model.isApproximate(),
                model.ignoreNulls(),
                model.rexList,
                List.of(argument),
                model.filterArg,
                model.distinctKeys,
                model.collation,
                type,
                null);
    }

    private static List<RexNode> fields(RelNode node) {
        RexBuilder builder = node.getCluster().getRexBuilder();
        return new ArrayList<>(builder.identityProjects(node.getRowType()));
    }

    private static RelNode project(RelNode input, List<RexNode> fields, List<String> names) {
        return LogicalProject.create(input, List.of(), fields, names, Set.of());
    }
}
