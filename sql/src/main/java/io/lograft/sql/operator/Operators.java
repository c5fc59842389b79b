package io.lograft.sql.operator;

import io.lograft.sql.schema.Pseudocolumn;
import java.util.List;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.dag.Transformation;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.streaming.api.operators.KeyedProcessOperator;
import org.apache.flink.streaming.api.operators.SimpleOperatorFactory;
import org.apache.flink.streaming.api.transformations.OneInputTransformation;
import org.apache.flink.streaming.api.transformations.TwoInputTransformation;
import org.apache.flink.table.runtime.operators.aggregate.GroupAggFunction;
import org.apache.flink.table.runtime.operators.aggregate.MiniBatchGlobalGroupAggFunction;
import org.apache.flink.table.runtime.operators.aggregate.MiniBatchGroupAggFunction;
import org.apache.flink.table.runtime.operators.aggregate.RecordCounter;
import org.apache.flink.table.runtime.operators.bundle.KeyedMapBundleOperator;
import org.apache.flink.table.runtime.operators.deduplicate.ProcTimeDeduplicateKeepLastRowFunction;
import org.apache.flink.table.runtime.operators.join.stream.StreamingJoinOperator;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.GroupWindowAssigner;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.SessionWindowAssigner;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.SlidingWindowAssigner;
import org.apache.flink.table.runtime.operators.window.groupwindow.operator.WindowOperator;
import org.apache.flink.table.runtime.operators.window.groupwindow.triggers.ElementTriggers;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;

/**
 * Changes a job's operators before it is submitted. Whether one is changed follows from the query's stored plan and options, so that it
 * finds the same state whenever the query starts.
 */
public final class Operators {
    /** Job configuration: whether an aggregation keeps a group that has lost its last row, with the aggregates of no rows. */
    public static final ConfigOption<Boolean> KEEPS_EMPTY_GROUPS =
            ConfigOptions.key("lograft.groups.keep-empty").booleanType().defaultValue(false);

    /** Job configuration: whether rows never leave the result, so that the sink omits the deletions that Flink makes of updates. */
    public static final ConfigOption<Boolean> ROWS_STAY =
            ConfigOptions.key("lograft.rows.stay").booleanType().defaultValue(false);

    /**
     * Job configuration: whether a deleted row has the time of the record that deletes it. Only for a query that selects from one table,
     * because a join or an aggregation would not recognize the old row.
     */
    public static final ConfigOption<Boolean> TIMES_DELETIONS =
            ConfigOptions.key("lograft.deletions.timed").booleanType().defaultValue(false);

    /** Job configuration: the earliest start of a hopping window, in epoch milliseconds. */
    public static final ConfigOption<Long> HOP_START_MIN =
            ConfigOptions.key("lograft.hop.start-min").longType().defaultValue(Long.MIN_VALUE);

    /** Job configuration of a query with one session window. */
    public static final ConfigOption<SessionUpdates> SESSION_UPDATES = ConfigOptions.key("lograft.session.updates")
            .enumType(SessionUpdates.class)
            .defaultValue(SessionUpdates.NONE);

    /** An assigner that needs a field of its operator's input. */
    interface Restricted {
        GroupWindowAssigner<?> unrestricted();
    }

    private Operators() {}

    public static void adapt(List<Transformation<?>> sinks, ReadableConfig job) {
        for (Transformation<?> sink : sinks) {
            for (Transformation<?> step : sink.getTransitivePredecessors()) {
                if (step instanceof OneInputTransformation<?, ?> single
                        && single.getOperatorFactory() instanceof SimpleOperatorFactory<?> factory) {
                    adapt(factory.getOperator(), single.getInputType(), job);
                } else if (step instanceof TwoInputTransformation<?, ?, ?> join
                        && join.getOperatorFactory() instanceof SimpleOperatorFactory<?> factory
                        && factory.getOperator().getClass() == StreamingJoinOperator.class) {
                    Internals.set(factory, "operator", new OuterJoin((StreamingJoinOperator) factory.getOperator()));
                }
            }
        }
    }

    private static void adapt(Object operator, TypeInformation<?> input, ReadableConfig job) {
        if (operator instanceof WindowOperator<?, ?> window && input instanceof InternalTypeInfo<?> rows) {
            int field = rows.toRowType().getFieldIndex(Pseudocolumn.LOGRAFT_WATERMARK.name());
            Object assigner = Internals.get(window, "windowAssigner");
            if (field >= 0 && assigner instanceof SlidingWindowAssigner hops && hops.isEventTime()) {
                Internals.set(window, "windowAssigner", new OpenHops(hops, field, job.get(HOP_START_MIN)));
            } else if (field >= 0 && assigner instanceof SessionWindowAssigner sessions && sessions.isEventTime()) {
                Internals.set(
                        window, "windowAssigner", new OpenSessions(sessions, field, job.get(SESSION_UPDATES), window));
                if (job.get(SESSION_UPDATES) != SessionUpdates.NONE) {
                    Internals.set(window, "trigger", ElementTriggers.every());
                }
            }
        } else if (job.get(TIMES_DELETIONS)
                && operator instanceof KeyedProcessOperator<?, ?, ?> keyed
                && keyed.getUserFunction() instanceof ProcTimeDeduplicateKeepLastRowFunction oldRows) {
            Internals.set(
                    keyed, "userFunction", new TimedDeletions(oldRows, ((InternalTypeInfo<?>) input).toRowType()));
        } else if (job.get(KEEPS_EMPTY_GROUPS) && operator instanceof KeyedProcessOperator<?, ?, ?> keyed) {
            keepEmptyGroups(keyed.getUserFunction());
        } else if (job.get(KEEPS_EMPTY_GROUPS) && operator instanceof KeyedMapBundleOperator<?, ?, ?, ?> bundles) {
            keepEmptyGroups(Internals.get(bundles, "function"));
        }
    }

    private static void keepEmptyGroups(Object function) {
        if (function instanceof GroupAggFunction
                || function instanceof MiniBatchGroupAggFunction
                || function instanceof MiniBatchGlobalGroupAggFunction) {
            Internals.set(function, "recordCounter", RecordCounter.of(-1));
        }
    }

    /** All windows of the operator, whatever a row's partition has closed. */
    public static GroupWindowAssigner<?> windows(WindowOperator<?, ?> operator) {
        Object assigner = Internals.get(operator, "windowAssigner");
        return assigner instanceof Restricted restricted
                ? restricted.unrestricted()
                : (GroupWindowAssigner<?>) assigner;
    }
}
