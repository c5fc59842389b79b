package io.lograft.sql.engine;

import java.util.Arrays;
import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexNode;
import org.apache.flink.table.api.config.ExecutionConfigOptions;
import org.apache.flink.table.planner.plan.nodes.exec.spec.JoinSpec;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalJoin;
import org.apache.flink.table.planner.utils.ShortcutUtils;

/**
 * A join that gets the old row of each update. Without it, Flink keeps a pair that no longer meets the condition (FLINK-38579), and
 * miscounts a row's partners (FLINK-40681). The common outer join on a key needs none, because {@code OuterJoin} corrects its count.
 * Flink describes a plan only if the names of its classes have this prefix.
 */
final class StreamPhysicalRetractingJoin extends StreamPhysicalJoin {
    private StreamPhysicalRetractingJoin(
            Join model, RelTraitSet traits, RexNode condition, RelNode left, RelNode right, JoinRelType type) {
        super(model.getCluster(), traits, left, right, condition, type, model.getHints());
    }

    static RelNode whereNeeded(RelNode node) {
        List<RelNode> inputs = node.getInputs().stream()
                .map(StreamPhysicalRetractingJoin::whereNeeded)
                .toList();
        RelNode copy = inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs);
        return copy instanceof StreamPhysicalJoin join && needsOldRows(join)
                ? new StreamPhysicalRetractingJoin(
                        join,
                        join.getTraitSet(),
                        join.getCondition(),
                        join.getLeft(),
                        join.getRight(),
                        join.getJoinType())
                : copy;
    }

    private static boolean needsOldRows(StreamPhysicalJoin join) {
        JoinSpec spec = join.joinSpec();
        JoinRelType type = join.getJoinType();
        return spec.getNonEquiCondition().isPresent()
                || !type.projectsRight()
                || (type.generatesNullsOnRight() && !isCorrected(join, join.getRight(), spec.getRightKeys()))
                || (type.generatesNullsOnLeft() && !isCorrected(join, join.getLeft(), spec.getLeftKeys()));
    }

    /** The two options choose other operators. */
    private static boolean isCorrected(StreamPhysicalJoin join, RelNode partners, int[] joinKey) {
        var config = ShortcutUtils.unwrapTableConfig(join);
        List<Integer> compared = Arrays.stream(joinKey).boxed().toList();
        return !config.get(ExecutionConfigOptions.TABLE_EXEC_MINIBATCH_ENABLED)
                && !config.get(ExecutionConfigOptions.TABLE_EXEC_ASYNC_STATE_ENABLED)
                && join.getUpsertKeys(partners, joinKey)
                        .exists(key -> Arrays.stream(key).allMatch(compared::contains));
    }

    @Override
    public boolean inputUniqueKeyContainsJoinKey(int input) {
        return false;
    }

    @Override
    public Join copy(
            RelTraitSet traits,
            RexNode condition,
            RelNode left,
            RelNode right,
            JoinRelType type,
            boolean semiJoinDone) {
        return new StreamPhysicalRetractingJoin(this, traits, condition, left, right, type);
    }
}
