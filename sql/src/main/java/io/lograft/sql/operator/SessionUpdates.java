package io.lograft.sql.operator;

import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.JoinedRowData;
import org.apache.flink.table.runtime.generated.NamespaceAggsHandleFunction;
import org.apache.flink.table.runtime.operators.window.TimeWindow;
import org.apache.flink.table.runtime.operators.window.groupwindow.internal.InternalWindowProcessFunction;
import org.apache.flink.table.runtime.operators.window.groupwindow.operator.WindowOperator;
import org.apache.flink.types.RowKind;
import org.apache.flink.util.Collector;

/**
 * Makes Flink's session operator emit a row for each record, and delete the row of a session that has grown or merged. The planner
 * refuses that, so its plan has only inserts. It must therefore have nothing but projections and filters between the operator and the sink.
 */
public enum SessionUpdates {
    /** One row when the session closes. */
    NONE,
    /** A session's old row is deleted if its bounds change. */
    BOUNDS,
    /** Also if they stay, because HAVING may leave the new row out. */
    ALL;

    /** Emits the session's current row as a deletion. On the operator's thread, with the session's key. */
    @SuppressWarnings("unchecked") // The types of Flink's fields.
    static void delete(WindowOperator<?, ?> operator, TimeWindow session) throws Exception {
        ((InternalWindowProcessFunction<?, TimeWindow>) Internals.get(operator, "windowFunction"))
                .prepareAggregateAccumulatorForEmit(session);
        RowData values = ((NamespaceAggsHandleFunction<TimeWindow>) Internals.get(operator, "windowAggregator"))
                .getValue(session);
        ((Collector<RowData>) Internals.get(operator, "collector"))
                .collect(new JoinedRowData(RowKind.DELETE, (RowData) operator.getCurrentKey(), values));
    }
}
