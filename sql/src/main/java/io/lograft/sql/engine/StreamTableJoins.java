package io.lograft.sql.engine;

import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.util.ArrayList;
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
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.core.Window;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlRankFunction;
import org.apache.flink.table.planner.plan.nodes.calcite.WatermarkAssigner;
import org.apache.flink.table.planner.plan.schema.TableSourceTable;

/**
 * Keeps a stream's records from being matched with rows of a table that are later than they are. The only accepted way to combine the two
 * is a lookup as of each record's time. Any other operator with several inputs, except a union, would read the table's current rows, and
 * is refused whatever its condition is. An aggregation of a stream is a table too, but one that only removes duplicates is still a stream.
 *
 * @param currentRows whether the session asks for the current rows
 * @param appendsOnly whether the result cannot be updated, as a change of the current rows would require
 * @param ownAggregates see {@link #combinesAggregate}
 * @param asOf gets each table that is looked up as of a record's time
 */
record StreamTableJoins(boolean currentRows, boolean appendsOnly, boolean ownAggregates, Consumer<Relation> asOf) {
    /**
     * Whether the query, as it was written, combines an aggregation or DISTINCT with other rows. If not, those that it has after the
     * rewriting of subqueries only evaluate IN or EXISTS.
     */
    static boolean combinesAggregate(RelNode node, boolean combined) {
        List<RelNode> inputs = new ArrayList<>(node.getInputs());
        node.accept(new RexShuttle() {
            @Override
            public RexNode visitSubQuery(RexSubQuery subquery) {
                inputs.add(subquery.rel);
                return super.visitSubQuery(subquery);
            }
        });
        return (combined && node instanceof Aggregate)
                || inputs.stream().anyMatch(input -> combinesAggregate(input, combined || inputs.size() > 1));
    }

    RelNode check(RelNode node) {
        node.getInputs().forEach(this::check);
        Optional<Relation> lookedUp = lookedUpAsOf(node);
        lookedUp.ifPresent(asOf);
        if (lookedUp.isEmpty() && !currentRows && !(node instanceof Union)) {
            refuseLaterRows(node);
        }
        return node;
    }

    private void refuseLaterRows(RelNode node) {
        List<RelNode> inputs = node.getInputs();
        for (int records = 0; records < kept(node).size(); records++) {
            for (int rows = 0; rows < inputs.size(); rows++) {
                if (rows != records && countStreams(inputs.get(records)) > 0) {
                    currentTables(inputs.get(rows)).findFirst().ifPresent(table -> {
                        throw laterRows(table);
                    });
                    summarizedStreams(inputs.get(rows), false).findFirst().ifPresent(stream -> {
                        throw laterRecords(stream);
                    });
                }
            }
        }
    }

    private SqlError laterRows(Relation table) {
        return refusal("rows of " + table.name()
                + " that are later than they are; for the row as of each record's time, write FROM stream [LEFT] JOIN "
                + table.name() + " ON ..., with the stream first, = on each column of the table's primary key,"
                + " and no view, subquery or FOR SYSTEM_TIME. That JOIN also replaces IN and EXISTS,"
                + " and a LEFT JOIN with WHERE key IS NULL replaces NOT EXISTS");
    }

    private SqlError laterRecords(Relation stream) {
        return refusal("an aggregation or a ranking of " + stream.name()
                + ", which is a table and includes records that are later than they are; for a key's row as of each record's time,"
                + " declare a table over the topic " + stream.topic()
                + " and write FROM stream [LEFT] JOIN table ON its primary key; for a running total, use OVER");
    }

    private SqlError refusal(String reason) {
        return new SqlError("this query would match records with " + reason
                + (appendsOnly ? "" : "; or for the current rows, first SET 'sql.join.rows' = 'current'"));
    }

    /** The table, if the node looks it up and its condition requires the row's time to be that of the record on its left. */
    private Optional<Relation> lookedUpAsOf(RelNode node) {
        if (!(node instanceof Join join) || !isSnapshot(join.getRight())) {
            return Optional.empty();
        }
        int left = join.getLeft().getRowType().getFieldCount();
        for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
            for (int side = 0; side < 2; side++) {
                if (conjunct instanceof RexCall call
                        && call.isA(SqlKind.EQUALS)
                        && call.getOperands().get(side) instanceof RexInputRef row
                        && row.getIndex() >= left
                        && isRecordTime(join, call.getOperands().get(1 - side))) {
                    List<Relation> times = timesOf(join, row.getIndex());
                    if (times.size() == 1 && times.get(0).table()) {
                        return Optional.of(times.get(0));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** A record that is joined from several streams has the latest of their times. */
    private boolean isRecordTime(Join join, RexNode value) {
        List<Relation> times = timesOf(join, value);
        return !times.isEmpty()
                && times.stream().noneMatch(Relation::table)
                && times.size() >= countStreams(join.getLeft());
    }

    /** A snapshot is the side of a join that Flink looks up. */
    private static boolean isSnapshot(RelNode node) {
        return node instanceof Snapshot
                || ((node instanceof Project || node instanceof Filter) && isSnapshot(node.getInput(0)));
    }

    /** The relations whose latest LOGRAFT_AS_OF this expression over the node's fields is. Empty if it is anything else. */
    private static List<Relation> timesOf(RelNode node, RexNode value) {
        if (value instanceof RexCall call
                && call.getOperator().getName().equals("ARRAY_MAX")
                && call.getOperands().get(0) instanceof RexCall array
                && array.isA(SqlKind.ARRAY_VALUE_CONSTRUCTOR)) {
            List<List<Relation>> times = array.getOperands().stream()
                    .map(element -> timesOf(node, element))
                    .toList();
            return times.stream().anyMatch(List::isEmpty)
                    ? List.of()
                    : times.stream().flatMap(List::stream).toList();
        }
        return value instanceof RexInputRef field ? timesOf(node, field.getIndex()) : List.of();
    }

    private static List<Relation> timesOf(RelNode node, int field) {
        if (node instanceof Project project) {
            return timesOf(project.getInput(), project.getProjects().get(field));
        }
        if (node instanceof BiRel pair) {
            int left = pair.getLeft().getRowType().getFieldCount();
            return field < left ? timesOf(pair.getLeft(), field) : timesOf(pair.getRight(), field - left);
        }
        if (node instanceof Filter || node instanceof WatermarkAssigner || node instanceof Snapshot) {
            return timesOf(node.getInput(0), field);
        }
        return scanned(node).stream()
                .filter(relation ->
                        node.getRowType().getFieldNames().get(field).equals(Pseudocolumn.LOGRAFT_AS_OF.name()))
                .toList();
    }

    /** The tables on whose current rows the node's result depends. */
    private Stream<Relation> currentTables(RelNode node) {
        List<RelNode> inputs = lookedUpAsOf(node).isPresent() ? List.of(node.getInput(0)) : node.getInputs();
        return Stream.concat(
                scanned(node).filter(Relation::table).stream(), inputs.stream().flatMap(this::currentTables));
    }

    /** The streams that the node aggregates or ranks. A snapshot of those is as of a record's time, or Flink refuses it. */
    private Stream<Relation> summarizedStreams(RelNode node, boolean belowSummary) {
        if (node instanceof Snapshot) {
            return Stream.empty();
        }
        boolean summarized = belowSummary || (ownAggregates && aggregates(node)) || ranks(node);
        return Stream.concat(
                scanned(node).filter(relation -> summarized && !relation.table()).stream(),
                node.getInputs().stream().flatMap(input -> summarizedStreams(input, summarized)));
    }

    /** DISTINCT, and GROUP BY without an aggregate function, only remove duplicates. */
    private static boolean aggregates(RelNode node) {
        return node instanceof Aggregate aggregate
                && !aggregate.getAggCallList().isEmpty();
    }

    /** Only the batch optimizer has turned OVER into a window by now. */
    private static boolean ranks(RelNode node) {
        if (node instanceof Window window) {
            return window.groups.stream()
                    .flatMap(group -> group.aggCalls.stream())
                    .anyMatch(call -> call.getOperator() instanceof SqlRankFunction);
        }
        if (node instanceof Project project) {
            return project.getProjects().stream()
                    .anyMatch(value -> value instanceof RexOver over && over.getOperator() instanceof SqlRankFunction);
        }
        return node instanceof Sort sort && sort.fetch != null;
    }

    /** The number of streams' records that make up a row of the node. It is 0 if the rows are a table's. */
    private int countStreams(RelNode node) {
        if (aggregates(node) || (node instanceof Aggregate && !ownAggregates) || node instanceof Snapshot) {
            return 0;
        }
        return scanned(node).filter(relation -> !relation.table()).isPresent()
                ? 1
                : kept(node).stream().mapToInt(this::countStreams).sum();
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
