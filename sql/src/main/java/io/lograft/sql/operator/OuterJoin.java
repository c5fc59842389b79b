package io.lograft.sql.operator;

import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.util.RowDataUtil;
import org.apache.flink.table.runtime.generated.GeneratedJoinCondition;
import org.apache.flink.table.runtime.operators.join.stream.StreamingJoinOperator;
import org.apache.flink.table.runtime.operators.join.stream.state.JoinRecordStateView;
import org.apache.flink.table.runtime.operators.join.stream.state.OuterJoinRecordStateView;
import org.apache.flink.table.runtime.operators.join.stream.utils.JoinInputSideSpec;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;

/**
 * Flink counts each update of a row's partner as one more partner, and so loses the row when that partner is deleted (FLINK-40681). On a
 * side that is joined by its key there is at most one. The state is Flink's own, so stored queries are corrected too.
 */
final class OuterJoin extends StreamingJoinOperator {
    private static final long serialVersionUID = 1L;

    OuterJoin(StreamingJoinOperator flinks) {
        super(
                InternalTypeInfo.of(((InternalTypeInfo<?>) Internals.get(flinks, "leftType")).toRowType()),
                InternalTypeInfo.of(((InternalTypeInfo<?>) Internals.get(flinks, "rightType")).toRowType()),
                (GeneratedJoinCondition) Internals.get(flinks, "generatedJoinCondition"),
                (JoinInputSideSpec) Internals.get(flinks, "leftInputSideSpec"),
                (JoinInputSideSpec) Internals.get(flinks, "rightInputSideSpec"),
                (Boolean) Internals.get(flinks, "leftIsOuter"),
                (Boolean) Internals.get(flinks, "rightIsOuter"),
                (boolean[]) Internals.get(flinks, "filterNullKeys"),
                (Long) Internals.get(flinks, "leftStateRetentionTime"),
                (Long) Internals.get(flinks, "rightStateRetentionTime"));
    }

    @Override
    protected void processElement(
            RowData input, JoinRecordStateView own, JoinRecordStateView other, boolean inputIsLeft, boolean suppress)
            throws Exception {
        if (RowDataUtil.isRetractMsg(input)
                && (inputIsLeft ? leftInputSideSpec : rightInputSideSpec).joinKeyContainsUniqueKey()
                && other instanceof OuterJoinRecordStateView outer) {
            // A tombstone can be repeated, or name a key that never existed. With a TTL, the row may have expired
            // instead.
            if ((inputIsLeft ? leftStateRetentionTime : rightStateRetentionTime) <= 0
                    && !own.getRecords().iterator().hasNext()) {
                return;
            }
            List<RowData> overcounted = new ArrayList<>();
            for (Tuple2<RowData, Integer> row : outer.getRecordsAndNumOfAssociations()) {
                if (row.f1 > 1) {
                    overcounted.add(row.f0);
                }
            }
            for (RowData row : overcounted) {
                outer.updateNumOfAssociations(row, 1);
            }
        }
        super.processElement(input, own, other, inputIsLeft, suppress);
    }
}
