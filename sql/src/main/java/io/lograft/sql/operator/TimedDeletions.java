package io.lograft.sql.operator;

import io.lograft.sql.schema.Pseudocolumn;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.UpdatableRowData;
import org.apache.flink.table.data.util.RowDataUtil;
import org.apache.flink.table.runtime.operators.deduplicate.ProcTimeDeduplicateKeepLastRowFunction;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.util.Collector;
import org.jspecify.annotations.NullMarked;

/**
 * Flink's function that finds the old row for each record of a table, but the old row gets that record's time as its LOGRAFT_AS_OF. It
 * keeps its ROWTIME, so that a filter treats it as it did when it was new. The state is Flink's own. Used by the task's thread.
 */
@NullMarked
final class TimedDeletions extends KeyedProcessFunction<RowData, RowData, RowData> {
    private static final long serialVersionUID = 1L;

    private final ProcTimeDeduplicateKeepLastRowFunction flinks;
    private final int timeField;

    TimedDeletions(ProcTimeDeduplicateKeepLastRowFunction flinks, RowType rows) {
        this.flinks = flinks;
        timeField = rows.getFieldIndex(Pseudocolumn.LOGRAFT_AS_OF.name());
        if (timeField < 0) {
            throw new IllegalStateException("the rows of a copied table lack their time: " + rows);
        }
    }

    @Override
    public void open(OpenContext context) throws Exception {
        flinks.setRuntimeContext(getRuntimeContext());
        flinks.open(context);
    }

    @Override
    public void processElement(RowData cause, Context context, Collector<RowData> out) throws Exception {
        long timeMs = cause.getLong(timeField);
        flinks.processElement(cause, context, new Collector<>() {
            @Override
            public void collect(RowData row) {
                out.collect(RowDataUtil.isRetractMsg(row) ? withTime(row, timeMs) : row);
            }

            @Override
            public void close() {
                out.close();
            }
        });
    }

    private RowData withTime(RowData old, long timeMs) {
        UpdatableRowData timed = new UpdatableRowData(old, old.getArity());
        timed.setLong(timeField, timeMs);
        return timed;
    }

    @Override
    public void close() throws Exception {
        flinks.close();
    }
}
