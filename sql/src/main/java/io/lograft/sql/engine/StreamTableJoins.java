package io.lograft.sql.engine;

import io.lograft.sql.connector.RelationFactory;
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
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Minus;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Snapshot;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.flink.table.planner.plan.nodes.calcite.WatermarkAssigner;
import org.apache.flink.table.planner.plan.schema.TableSourceTable;

/**
 * Keeps a stream's records from being matched with rows of a table that are later than they are. The only accepted way to combine the two
 * is a lookup as of each record's time. Any other operator with several inputs, except a union, would read the table's current rows, and
 * is refused whatever its condition is.
 *
 * @param currentRows whether the session asks for the current rows
 * @param asOf gets each table that is looked up as of a record's time
 */
record StreamTableJoins(boolean currentRows, Consumer<Relation> asOf) {
    RelNode check(RelNode node) {
        node.getInputs().forEach(this::check);
        Optional<Relation> lookedUp = lookedUpAsOf(node);
        lookedUp.ifPresent(asOf);
        if (lookedUp.isEmpty() && !currentRows && !(node instanceof Union)) {
            refuseLaterRows(node);
        }
        return node;
    }

    private static void refuseLaterRows(RelNode node) {
        List<RelNode> inputs = node.getInputs();
        for (int records = 0; records < kept(node).size(); records++) {
            for (int rows = 0; rows < inputs.size(); rows++) {
                if (rows != records && hasRecords(inputs.get(records))) {
                    currentTables(inputs.get(rows)).findFirst().ifPresent(table -> {
                        throw laterRows(table);
                    });
                }
            }
        }
    }

    private static SqlError laterRows(Relation table) {
        return new SqlError(
                "this query would match records with rows of " + table.name()
                        + " that are later than they are; for the row as of each record's time, write FROM stream [LEFT] JOIN "
                        + table.name() + " ON ..., with the stream first, = on each column of the table's primary key,"
                        + " and no view, subquery or FOR SYSTEM_TIME; or for the current rows, first SET 'sql.join.rows' = 'current'");
    }

    /** The table, if the node looks it up and its condition requires the row's time to be that of a stream's record. */
    private static Optional<Relation> lookedUpAsOf(RelNode node) {
        if (!(node instanceof Join join) || !isSnapshot(join.getRight())) {
            return Optional.empty();
        }
        int left = join.getLeft().getRowType().getFieldCount();
        for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
            if (conjunct instanceof RexCall call
                    && call.isA(SqlKind.EQUALS)
                    && call.getOperands().get(0) instanceof RexInputRef one
                    && call.getOperands().get(1) instanceof RexInputRef other) {
                int record = Math.min(one.getIndex(), other.getIndex());
                int row = Math.max(one.getIndex(), other.getIndex());
                Optional<Relation> table = timeOf(join, row).filter(Relation::table);
                boolean ofStream =
                        timeOf(join, record).filter(stream -> !stream.table()).isPresent();
                if (record < left && row >= left && ofStream && table.isPresent()) {
                    return table;
                }
            }
        }
        return Optional.empty();
    }

    /** A snapshot is the side of a join that Flink looks up. */
    private static boolean isSnapshot(RelNode node) {
        return node instanceof Snapshot
                || ((node instanceof Project || node instanceof Filter) && isSnapshot(node.getInput(0)));
    }

    /** The relation whose LOGRAFT_AS_OF this field is, unchanged. */
    private static Optional<Relation> timeOf(RelNode node, int field) {
        if (node instanceof Project project) {
            return project.getProjects().get(field) instanceof RexInputRef input
                    ? timeOf(project.getInput(), input.getIndex())
                    : Optional.empty();
        }
        if (node instanceof BiRel pair) {
            int left = pair.getLeft().getRowType().getFieldCount();
            return field < left ? timeOf(pair.getLeft(), field) : timeOf(pair.getRight(), field - left);
        }
        if (node instanceof Filter || node instanceof WatermarkAssigner || node instanceof Snapshot) {
            return timeOf(node.getInput(0), field);
        }
        return scanned(node)
                .filter(relation ->
                        node.getRowType().getFieldNames().get(field).equals(Pseudocolumn.LOGRAFT_AS_OF.name()));
    }

    /** The tables on whose current rows the node's result depends. */
    private static Stream<Relation> currentTables(RelNode node) {
        List<RelNode> inputs = lookedUpAsOf(node).isPresent() ? List.of(node.getInput(0)) : node.getInputs();
        return Stream.concat(
                scanned(node).filter(Relation::table).stream(),
                inputs.stream().flatMap(StreamTableJoins::currentTables));
    }

    /** Whether the node's rows are a stream's records. Those of an aggregation are a table's. */
    private static boolean hasRecords(RelNode node) {
        return !(node instanceof Aggregate || node instanceof Snapshot)
                && (scanned(node).filter(relation -> !relation.table()).isPresent()
                        || kept(node).stream().anyMatch(StreamTableJoins::hasRecords));
    }

    /** The first inputs, whose rows can be in the result, without those that only filter them. */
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
