package io.lograft.sql.engine;

import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Minus;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Snapshot;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.flink.table.planner.plan.nodes.calcite.WatermarkAssigner;
import org.apache.flink.table.planner.plan.schema.TableSourceTable;

/**
 * Refuses a join of a stream's records with a table's key that has not become a lookup as of their time, as through a view, IN, INTERSECT
 * or USING. It would match the table's current rows, and so give another result than the usual spelling.
 *
 * @param currentRows whether the session asks for the current rows
 * @param asOf gets each table that is looked up as of a record's time
 */
record StreamTableJoins(boolean currentRows, Consumer<Relation> asOf) {
    /** A table, and those of its columns that are compared. */
    private record Compared(Relation table, List<String> columns) {}

    RelNode check(RelNode node) {
        node.getInputs().forEach(this::check);
        if (node instanceof Join join) {
            ImmutableBitSet compared =
                    RelOptUtil.InputFinder.bits(equalities(join.getCondition()).toList(), null);
            int left = join.getLeft().getRowType().getFieldCount();
            ImmutableBitSet right = compared.except(ImmutableBitSet.range(left)).shift(-left);
            lookedUp(join.getRight(), right).forEach(lookup -> checkLookup(join.getLeft(), lookup));
            check(join.getLeft(), join.getRight(), right);
            if (join.getJoinType().projectsRight()) {
                check(join.getRight(), join.getLeft(), compared.intersect(ImmutableBitSet.range(left)));
            }
        } else if (node instanceof Intersect || node instanceof Minus) {
            ImmutableBitSet all = ImmutableBitSet.range(node.getRowType().getFieldCount());
            for (RelNode records : kept(node)) {
                node.getInputs().stream()
                        .filter(rows -> !rows.equals(records))
                        .forEach(rows -> check(records, rows, all));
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

    private void checkLookup(RelNode records, Compared lookup) {
        if (lookup.columns.contains(Pseudocolumn.LOGRAFT_AS_OF.name())) {
            asOf.accept(lookup.table);
        } else {
            refuseLaterRows(records, lookup.table);
        }
    }

    private void check(RelNode records, RelNode rows, ImmutableBitSet compared) {
        origins(rows, compared, false)
                .filter(origin -> origin.columns.contains(Pseudocolumn.ROWKEY.name())
                        || origin.table.keys().stream().map(Column::name).allMatch(origin.columns::contains))
                .forEach(origin -> refuseLaterRows(records, origin.table));
    }

    private void refuseLaterRows(RelNode records, Relation table) {
        if (!currentRows && hasRecords(records)) {
            throw new SqlError(
                    "this query would match records with rows of " + table.name()
                            + " that are later than they are; for the row as of each record's time, write FROM stream JOIN "
                            + table.name()
                            + " ON ..., with the stream first, = on the table's plain key column, and no view, subquery or FOR SYSTEM_TIME; or for the current rows, first SET 'sql.join.rows' = 'current'");
        }
    }

    /** The table below a snapshot, which is what a lookup joins. */
    private static Stream<Compared> lookedUp(RelNode node, ImmutableBitSet fields) {
        return isSnapshot(node) ? origins(node, fields, true) : Stream.empty();
    }

    private static boolean isSnapshot(RelNode node) {
        return node instanceof Snapshot || (node instanceof SingleRel single && isSnapshot(single.getInput()));
    }

    /** The tables that these fields are made from. */
    private static Stream<Compared> origins(RelNode node, ImmutableBitSet fields, boolean snapshots) {
        if (node instanceof Project project) {
            List<RexNode> expressions =
                    fields.asList().stream().map(project.getProjects()::get).toList();
            return origins(project.getInput(), RelOptUtil.InputFinder.bits(expressions, null), snapshots);
        }
        if (node instanceof Aggregate aggregate) {
            List<Integer> groups = aggregate.getGroupSet().asList();
            return origins(
                    aggregate.getInput(),
                    ImmutableBitSet.of(fields.asList().stream()
                            .filter(field -> field < groups.size())
                            .map(groups::get)
                            .toList()),
                    snapshots);
        }
        if (node instanceof BiRel pair) {
            int left = pair.getLeft().getRowType().getFieldCount();
            return Stream.concat(
                    origins(pair.getLeft(), fields.intersect(ImmutableBitSet.range(left)), snapshots),
                    origins(
                            pair.getRight(),
                            fields.except(ImmutableBitSet.range(left)).shift(-left),
                            snapshots));
        }
        if (node instanceof Filter
                || node instanceof WatermarkAssigner
                || node instanceof Sort
                || node instanceof SetOp
                || (snapshots && node instanceof Snapshot)) {
            return node.getInputs().stream().flatMap(input -> origins(input, fields, snapshots));
        }
        List<String> names = fields.asList().stream()
                .map(node.getRowType().getFieldNames()::get)
                .toList();
        return scanned(node).filter(Relation::table).map(table -> new Compared(table, names)).stream();
    }

    private static boolean hasRecords(RelNode node) {
        return !(node instanceof Aggregate || node instanceof Snapshot)
                && (scanned(node).filter(relation -> !relation.table()).isPresent()
                        || kept(node).stream().anyMatch(StreamTableJoins::hasRecords));
    }

    /** The inputs whose rows can be in the result, without those that only filter them. */
    private static List<RelNode> kept(RelNode node) {
        return node instanceof Minus
                        || (node instanceof Join join && !join.getJoinType().projectsRight())
                ? List.of(node.getInput(0))
                : node.getInputs();
    }

    private static Optional<Relation> scanned(RelNode node) {
        return node instanceof TableScan scan && scan.getTable() instanceof TableSourceTable source
                ? RelationFactory.relationOf(source.tableSource())
                : Optional.empty();
    }
}
