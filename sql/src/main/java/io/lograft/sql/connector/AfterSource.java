package io.lograft.sql.connector;

import java.util.List;
import java.util.Objects;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.typeutils.base.LongSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.api.common.typeutils.base.array.LongPrimitiveArraySerializer;
import org.apache.flink.runtime.state.StateInitializationContext;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.runtime.watermarkstatus.WatermarkStatus;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.Either;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Counts what a source emits, and keeps event time across restarts. Flink does not checkpoint a source's watermark, so a late record could
 * reopen a closed window and overwrite its result, and a window that was due could stay open. It also keeps the gaps in the input,
 * because the result lacks those records permanently.
 */
final class AfterSource extends AbstractStreamOperator<RowData>
        implements OneInputStreamOperator<Either<RowData, String>, RowData> {
    private static final long serialVersionUID = 1L;
    private static final Logger GAPS = LogManager.getLogger(AfterSource.class);
    // A subtask's checkpointed values.
    private static final int WATERMARK = 0;
    private static final int DUE = 1;
    private static final int IDLE = 2;

    private final Lateness lateness;
    private Progress progress = new Progress();
    private transient @Nullable ListState<long[]> state;
    private long watermark = Long.MIN_VALUE;
    /** The watermark once all partitions are idle. */
    private long due = Long.MIN_VALUE;

    private boolean idle;

    private transient @Nullable ListState<Long> gapCounts;
    private transient @Nullable ListState<String> lastGaps;
    private long gaps;
    private String lastGap = "";

    AfterSource(Lateness lateness) {
        this.lateness = lateness;
    }

    Lateness lateness() {
        return lateness;
    }

    @Override
    public void initializeState(StateInitializationContext context) throws Exception {
        state = context.getOperatorStateStore()
                .getUnionListState(new ListStateDescriptor<>("time", LongPrimitiveArraySerializer.INSTANCE));
        long slowestActive = Long.MAX_VALUE;
        for (long[] subtask : state.get()) {
            watermark = Math.max(watermark, subtask[WATERMARK]);
            due = Math.max(due, subtask[DUE]);
            slowestActive = subtask[IDLE] == 0 ? Math.min(slowestActive, subtask[WATERMARK]) : slowestActive;
        }
        // A stored time may be far in the future.
        long latest = lateness.watermark(System.currentTimeMillis());
        watermark = Math.min(Math.min(watermark, slowestActive), latest);
        due = Math.min(due, latest);
        gapCounts = context.getOperatorStateStore()
                .getListState(new ListStateDescriptor<>("gaps", LongSerializer.INSTANCE));
        lastGaps = context.getOperatorStateStore()
                .getListState(new ListStateDescriptor<>("last-gap", StringSerializer.INSTANCE));
        gapCounts.get().forEach(count -> gaps += count);
        lastGaps.get().forEach(gap -> lastGap = gap);
    }

    @Override
    public void snapshotState(StateSnapshotContext context) throws Exception {
        Objects.requireNonNull(state).update(List.of(new long[] {watermark, due, idle ? 1 : 0}));
        Objects.requireNonNull(gapCounts).update(gaps == 0 ? List.of() : List.of(gaps));
        Objects.requireNonNull(lastGaps).update(gaps == 0 ? List.of() : List.of(lastGap));
    }

    @Override
    public void open() {
        progress = Progress.of(getRuntimeContext());
        progress.countGaps(gaps, lastGap);
        if (watermark > Long.MIN_VALUE) {
            output.emitWatermark(new Watermark(watermark));
        }
    }

    @Override
    public void processElement(StreamRecord<Either<RowData, String>> record) {
        if (record.getValue().isRight()) {
            report(record.getValue().right());
            return;
        }
        progress.countRead();
        if (record.hasTimestamp()) {
            due = Math.max(
                    due, lateness.watermark(Lateness.progressOf(record.getTimestamp(), System.currentTimeMillis())));
            if (lateness.missesAny(record.getValue().left(), record.getTimestamp(), watermark)) {
                progress.countLate();
            }
        }
        output.collect(record.replace(record.getValue().left()));
    }

    private void report(String text) {
        if (text.equals(RowEmitter.LATE)) {
            progress.countRead();
            progress.countLate();
        } else if (text.startsWith(RowEmitter.GAP)) {
            gaps++;
            lastGap = text.substring(RowEmitter.GAP.length());
            progress.countGaps(1, lastGap);
            GAPS.warn(
                    "{} has a gap in its input: {}",
                    getRuntimeContext().getJobInfo().getJobName(),
                    lastGap);
        } else {
            progress.report(text);
        }
    }

    @Override
    public void processWatermark(Watermark mark) throws Exception {
        if (mark.getTimestamp() > watermark) {
            watermark = mark.getTimestamp();
            super.processWatermark(mark);
        }
    }

    @Override
    public void processWatermarkStatus(WatermarkStatus status) throws Exception {
        idle = status.isIdle();
        if (idle) {
            processWatermark(new Watermark(due));
        }
        super.processWatermarkStatus(status);
    }
}
