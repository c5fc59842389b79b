package io.lograft.sql.operator;

import java.util.Collection;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.operators.window.TimeWindow;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.GroupWindowAssigner;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.SlidingWindowAssigner;

/**
 * The hopping windows that a row's own partition has not closed. Flink's assigner keeps one accumulator for all windows that overlap at
 * a time, so it cannot leave a row out of some of them. This one keeps an accumulator for each window.
 */
final class OpenHops extends GroupWindowAssigner<TimeWindow> implements Operators.Restricted {
    private static final long serialVersionUID = 1L;

    private final SlidingWindowAssigner all;
    private final int watermarkField;
    private final long startMinMs;

    OpenHops(SlidingWindowAssigner all, int watermarkField, long startMinMs) {
        this.all = all;
        this.watermarkField = watermarkField;
        this.startMinMs = startMinMs;
    }

    @Override
    public Collection<TimeWindow> assignWindows(RowData row, long timeMs) {
        long watermark = row.getLong(watermarkField);
        return all.assignWindows(row, timeMs).stream()
                .filter(window -> window.maxTimestamp() > watermark && window.getStart() >= startMinMs)
                .toList();
    }

    @Override
    public GroupWindowAssigner<?> unrestricted() {
        return all;
    }

    @Override
    public TypeSerializer<TimeWindow> getWindowSerializer(ExecutionConfig config) {
        return all.getWindowSerializer(config);
    }

    @Override
    public boolean isEventTime() {
        return true;
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
