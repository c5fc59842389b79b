package io.lograft.sql.engine;

import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Snapshot;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.flink.table.planner.plan.nodes.calcite.WatermarkAssigner;
import org.apache.flink.table.planner.plan.schema.TableSourceTable;

/**
 * Refuses a join of a stream's records with a table's key that has not become a lookup, as through a view, IN or USING. It would match
 * the table's current rows, and so give another result than the usual spelling.
 */
final class StreamTableJoins {
    private StreamTableJoins() {}

    static RelNode check(RelNode node) {
        node.getInputs().forEach(StreamTableJoins::check);
        if (node instanceof Join join) {
            ImmutableBitSet compared =
                    RelOptUtil.InputFinder.bits(equalities(join.getCondition()).toList(), null);
            int left = join.getLeft().getRowType().getFieldCount();
            check(
                    join.getLeft(),
                    join.getRight(),
                    compared.except(ImmutableBitSet.range(left)).shift(-left));
            if (join.getJoinType().projectsRight()) {
                check(join.getRight(), join.getLeft(), compared.intersect(ImmutableBitSet.range(left)));
            }
        }
        return node;
    }

    /** At any depth, because NOT IN and IS NOT DISTINCT FROM become an equality or a test for NULL. */
    private static Stream<RexNode> equalities(RexNode condition) {
        if (condition.isA(SqlKind.EQUALS) || condition.isA(SqlKind.IS_NOT_DISTINCT_FROM)) {
            return Stream.of(condition);
        }
        return condition instanceof RexCall call
                ? call.getOperands().stream().flatMap(StreamTableJoins::equalities)
                : Stream.empty();
    }

    private static void check(RelNode records, RelNode rows, ImmutableBitSet compared) {
        Optional<Relation> table = keyedBy(rows, compared);
        if (table.isPresent() && hasRecords(records)) {
            String name = table.get().name();
            throw new SqlError(
                    "this join would match records with rows of " + name
                            + " that are later than they are; for the row as of each record's time, write FROM stream JOIN "
                            + name
                            + " ON ... without a view or subquery on either side, or for the current rows, first SET 'sql.join.rows' = 'current'");
        }
    }

    /** The table, if these fields are made from its whole key. Empty for a lookup, whose table is below a snapshot. */
    private static Optional<Relation> keyedBy(RelNode node, ImmutableBitSet fields) {
        if (node instanceof Project project) {
            List<RexNode> expressions =
                    fields.asList().stream().map(project.getProjects()::get).toList();
            return keyedBy(project.getInput(), RelOptUtil.InputFinder.bits(expressions, null));
        }
        if (node instanceof Aggregate aggregate) {
            List<Integer> groups = aggregate.getGroupSet().asList();
            return keyedBy(
                    aggregate.getInput(),
                    ImmutableBitSet.of(fields.asList().stream()
                            .filter(field -> field < groups.size())
                            .map(groups::get)
                            .toList()));
        }
        if (node instanceof Filter || node instanceof WatermarkAssigner) {
            return keyedBy(node.getInput(0), fields);
        }
        List<String> names = fields.asList().stream()
                .map(node.getRowType().getFieldNames()::get)
                .toList();
        return scanned(node)
                .filter(relation -> relation.table()
                        && relation.keys().stream().map(Column::name).allMatch(names::contains));
    }

    private static boolean hasRecords(RelNode node) {
        if (node instanceof Join filter && !filter.getJoinType().projectsRight()) {
            return hasRecords(filter.getLeft());
        }
        return !(node instanceof Aggregate || node instanceof Snapshot)
                && (scanned(node).filter(relation -> !relation.table()).isPresent()
                        || node.getInputs().stream().anyMatch(StreamTableJoins::hasRecords));
    }

    private static Optional<Relation> scanned(RelNode node) {
        return node instanceof TableScan scan && scan.getTable() instanceof TableSourceTable source
                ? RelationFactory.relationOf(source.tableSource())
                : Optional.empty();
    }
}
