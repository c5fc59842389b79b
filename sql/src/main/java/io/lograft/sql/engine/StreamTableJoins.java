package io.lograft.sql.engine;

import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.util.Optional;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinInfo;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Snapshot;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.flink.table.planner.plan.nodes.calcite.WatermarkAssigner;
import org.apache.flink.table.planner.plan.schema.TableSourceTable;

/**
 * Refuses a join of a stream's records with a table's key that has not become a lookup, as through a view or with USING. It would match
 * the table's current rows, and so give another result than the usual spelling.
 */
final class StreamTableJoins {
    private StreamTableJoins() {}

    static RelNode check(RelNode node) {
        node.getInputs().forEach(StreamTableJoins::check);
        if (node instanceof Join join && join.getJoinType().projectsRight()) {
            JoinInfo keys = join.analyzeCondition();
            check(join.getLeft(), join.getRight(), keys.rightSet());
            check(join.getRight(), join.getLeft(), keys.leftSet());
        }
        return node;
    }

    private static void check(RelNode records, RelNode rows, ImmutableBitSet keys) {
        Optional<Relation> table = table(rows);
        if (table.isPresent()
                && hasRecords(records)
                && Boolean.TRUE.equals(rows.getCluster().getMetadataQuery().areColumnsUnique(rows, keys))) {
            String name = table.get().name();
            throw new SqlError(
                    "this join would match records with rows of " + name
                            + " that are later than they are; for the row as of each record's time, write FROM stream JOIN "
                            + name
                            + " ON ... without a view or subquery on either side, or for the current rows, first SET 'sql.join.rows' = 'current'");
        }
    }

    /** Empty for a lookup, whose table is below a snapshot. */
    private static Optional<Relation> table(RelNode node) {
        return node instanceof Project || node instanceof Filter || node instanceof WatermarkAssigner
                ? table(node.getInput(0))
                : scanned(node).filter(Relation::table);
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
