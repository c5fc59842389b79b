package io.lograft.sql.engine;

import io.lograft.sql.schema.Relation;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexExecutor;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.sql.parser.impl.FlinkSqlParserImpl;
import org.apache.flink.table.api.TableConfig;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.internal.TableEnvironmentImpl;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.planner.calcite.CalciteConfigBuilder;
import org.apache.flink.table.planner.delegation.PlannerBase;
import org.apache.flink.table.planner.plan.nodes.calcite.Sink;
import org.apache.flink.table.planner.plan.optimize.program.FlinkBatchProgram;
import org.apache.flink.table.planner.plan.optimize.program.FlinkChainedProgram;
import org.apache.flink.table.planner.plan.optimize.program.FlinkOptimizeContext;
import org.apache.flink.table.planner.plan.optimize.program.FlinkStreamProgram;
import org.apache.flink.table.planner.utils.ShortcutUtils;
import org.apache.flink.types.RowKind;

/** What Lograft changes in Flink's parser and optimizer. */
public final class PlannerRules {
    /** Whether a stream may be joined with a table's current rows. */
    public static final ConfigOption<Boolean> JOINS_CURRENT_ROWS = ConfigOptions.key(
                    "table.optimizer.joins-current-rows")
            .booleanType()
            .defaultValue(false);

    private PlannerRules() {}

    /**
     * Overflows go unchecked only in the replacement of a query whose state has no room for the checks.
     *
     * @param asOf gets each table that is joined as of a record's time, and may refuse it
     */
    public static void install(TableEnvironment environment, boolean checksOverflows, Consumer<Relation> asOf) {
        TableConfig flink = environment.getConfig();
        CalciteConfigBuilder calcite = new CalciteConfigBuilder()
                .replaceSqlParserConfig(
                        checksOverflows
                                ? Planner.PARSER
                                : Planner.PARSER.withParserFactory(FlinkSqlParserImpl.FACTORY));
        if (checksOverflows) {
            var streaming = FlinkStreamProgram.buildProgram(flink);
            streaming.addBefore(
                    FlinkStreamProgram.PHYSICAL_REWRITE(),
                    "old rows",
                    (root, context) -> StreamPhysicalRetractingJoin.whereNeeded(root));
            streaming.addLast("grace periods", (root, context) -> GracePeriods.require(root));
            calcite.replaceStreamProgram(checked(
                            streaming, FlinkStreamProgram.DEFAULT_REWRITE(), FlinkStreamProgram.LOGICAL(), asOf))
                    .replaceBatchProgram(checked(
                            FlinkBatchProgram.buildProgram(flink),
                            FlinkBatchProgram.DEFAULT_REWRITE(),
                            FlinkBatchProgram.LOGICAL(),
                            asOf));
            checkConstants(((PlannerBase) ((TableEnvironmentImpl) environment).getPlanner())
                    .plannerContext()
                    .getCluster()
                    .getPlanner());
        }
        flink.setPlannerConfig(calcite.build());
    }

    private static void checkConstants(RelOptPlanner planner) {
        RexExecutor folding = Objects.requireNonNull(planner.getExecutor());
        planner.setExecutor((builder, constants, values) -> {
            constants.forEach(OverflowChecks::requireFittingLiteral);
            folding.reduce(
                    builder,
                    constants.stream()
                            .map(constant -> TimestampCasts.corrected(builder, constant))
                            .toList(),
                    values);
        });
    }

    /**
     * Expressions are checked once subqueries have become joins, and before constants are folded. Sums are checked later, when Flink has
     * recognized the windows around them.
     */
    private static <C extends FlinkOptimizeContext> FlinkChainedProgram<C> checked(
            FlinkChainedProgram<C> program, String foldingPhase, String logicalPhase, Consumer<Relation> asOf) {
        program.addBefore(
                foldingPhase, "overflows", (root, context) -> new OverflowChecks(root.getCluster()).check(root));
        AtomicBoolean ownAggregates = new AtomicBoolean();
        program.addFirst("aggregates", (root, context) -> {
            ownAggregates.set(StreamTableJoins.combinesAggregate(root, false));
            return root;
        });
        program.addBefore(
                logicalPhase,
                "joins",
                (root, context) -> new StreamTableJoins(
                                ShortcutUtils.unwrapTableConfig(root).get(JOINS_CURRENT_ROWS),
                                appendsOnly(root),
                                ownAggregates.get(),
                                asOf)
                        .check(root));
        program.addBefore(logicalPhase, "sums", (root, context) -> SumChecks.check(root));
        return program;
    }

    /** Whether the query keeps running, and writes to a sink that takes no updates. */
    private static boolean appendsOnly(RelNode root) {
        return !ShortcutUtils.unwrapContext(root).isBatchMode()
                && root instanceof Sink sink
                && sink.tableSink().getChangelogMode(ChangelogMode.all()).containsOnly(RowKind.INSERT);
    }
}
