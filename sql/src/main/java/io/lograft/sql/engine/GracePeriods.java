package io.lograft.sql.engine;

import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.Translation;
import java.time.Duration;
import java.util.Optional;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.table.api.TableConfig;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalGroupWindowAggregateBase;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalIntervalJoin;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalMatch;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalOverAggregateBase;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalRank;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalRel;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalTemporalJoin;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalTemporalSort;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalWindowAggregateBase;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalWindowDeduplicate;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalWindowJoin;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalWindowRank;
import org.apache.flink.table.planner.plan.schema.TableSourceTable;
import org.apache.flink.table.planner.plan.utils.RankUtil;
import org.apache.flink.table.planner.utils.ShortcutUtils;

/**
 * Gives the session's grace period to a query whose operators drop late records and have no GRACE PERIOD clause, or refuses it. Only the
 * physical plan shows those operators, also within views and Flink's own SQL.
 */
final class GracePeriods {
    static final ConfigOption<Duration> OF_SESSION =
            ConfigOptions.key(Session.GRACE_PERIOD).durationType().noDefaultValue();

    private GracePeriods() {}

    static RelNode require(RelNode node) {
        node.getInputs().forEach(GracePeriods::require);
        TableConfig job = ShortcutUtils.unwrapTableConfig(node);
        Optional<String> ordering = ordering(node, job);
        Optional<String> dropping = ordering.or(() -> window(node));
        if (dropping.isEmpty() || !usesEventTime(node) || !followsStream(node)) {
            return node;
        }
        String why = dropping.get()
                + " waits for records that are out of order, and ignores later ones, so it needs a grace period; ";
        if (ordering.isPresent() && job.get(Translation.DEFAULT_GRACE)) {
            throw new SqlError(why + "add one such as GRACE PERIOD 1 MINUTE to the query's WINDOW or WITHIN");
        }
        if (job.getOptional(RelationFactory.GRACE).isEmpty()) {
            job.set(
                    RelationFactory.GRACE,
                    job.getOptional(OF_SESSION)
                            .orElseThrow(() -> new SqlError(
                                    why + "first give one, such as SET '" + OF_SESSION.key() + "' = '1 min'")));
        }
        return node;
    }

    /** Other ranks correct their result when an earlier record arrives, and so drop none. */
    private static Optional<String> ordering(RelNode node, TableConfig job) {
        if (node instanceof StreamPhysicalOverAggregateBase) {
            return Optional.of("OVER in the order of time");
        } else if (node instanceof StreamPhysicalMatch) {
            return Optional.of("MATCH_RECOGNIZE");
        } else if (node instanceof StreamPhysicalTemporalSort) {
            return Optional.of("ORDER BY a time");
        } else if (node instanceof StreamPhysicalTemporalJoin) {
            return Optional.of("FOR SYSTEM_TIME AS OF");
        } else if (node instanceof StreamPhysicalRank rank
                && RankUtil.isDeduplication(rank)
                && RankUtil.outputInsertOnlyInDeduplicate(job, RankUtil.keepLastDeduplicateRow(rank.orderKey()))) {
            return Optional.of("keeping the first row by time");
        }
        return Optional.empty();
    }

    private static Optional<String> window(RelNode node) {
        if (node instanceof StreamPhysicalIntervalJoin) {
            return Optional.of("a join on a range of times");
        }
        return node instanceof StreamPhysicalGroupWindowAggregateBase
                        || node instanceof StreamPhysicalWindowAggregateBase
                        || node instanceof StreamPhysicalWindowDeduplicate
                        || node instanceof StreamPhysicalWindowRank
                        || node instanceof StreamPhysicalWindowJoin
                ? Optional.of("this window")
                : Optional.empty();
    }

    /** A sort does not say that it needs watermarks. */
    private static boolean usesEventTime(RelNode node) {
        return node instanceof StreamPhysicalTemporalSort sort
                ? RankUtil.sortOnRowTime(
                        RelCollations.of(
                                sort.getCollation().getFieldCollations().get(0)),
                        sort.getRowType())
                : ((StreamPhysicalRel) node).requireWatermark();
    }

    /** Flink's own tables declare their watermarks, and no record of a bounded read is late. */
    private static boolean followsStream(RelNode node) {
        if (node instanceof TableScan scan && scan.getTable() instanceof TableSourceTable source) {
            return RelationFactory.followsStream(source.tableSource());
        }
        return node.getInputs().stream().anyMatch(GracePeriods::followsStream);
    }
}
