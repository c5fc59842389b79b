package io.lograft.sql.connector;

import java.io.Serializable;
import java.util.Objects;
import org.apache.flink.api.common.eventtime.Watermark;
import org.apache.flink.api.connector.source.SourceOutput;
import org.apache.flink.connector.base.source.reader.RecordEmitter;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplitState;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.Either;
import org.apache.flink.util.Collector;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Emits each record's row unless it is late, and keeps its {@link PartitionState}. Used by the task's thread. */
final class RowEmitter
        implements RecordEmitter<ConsumerRecord<byte[], byte[]>, Either<RowData, String>, KafkaPartitionSplitState>,
                Collector<Either<RowData, String>>,
                Serializable {
    /** Starts the text that describes a gap in the input. */
    static final String GAP = "gap: ";
    /** The text that takes the place of a late row. */
    static final String LATE = "late";

    private static final long serialVersionUID = 1L;

    private final Decoding decoding;
    private final ReadPositions positions;
    private final int timeField;
    private final Lateness lateness;
    private boolean onlyPartition;

    // Of the current record.
    private transient @Nullable SourceOutput<Either<RowData, String>> output;
    private transient @Nullable PartitionState partition;
    private long timestamp;

    /** @param timeField negative if the query has no watermarks */
    RowEmitter(Decoding decoding, ReadPositions positions, int timeField, Lateness lateness) {
        this.decoding = decoding;
        this.positions = positions;
        this.timeField = timeField;
        this.lateness = lateness;
    }

    /** Whether no other partition, of any subtask, contributes to the source's watermark. */
    void setOnlyPartition(boolean only) {
        onlyPartition = only;
    }

    @Override
    public void emitRecord(
            ConsumerRecord<byte[], byte[]> record,
            SourceOutput<Either<RowData, String>> out,
            KafkaPartitionSplitState split) {
        PartitionState state = (PartitionState) split;
        if (record instanceof PartitionReader.Jump jump) {
            state.topicId = jump.topicId;
            state.leaderEpoch = jump.lastEpoch;
            state.clusterHash = jump.clusterHash;
            state.setCurrentOffset(jump.offset());
            if (jump.gap != null) {
                positions.set(jump.partition(), jump.offset());
                state.newestMs = jump.offset() == 0 ? Long.MIN_VALUE : state.newestMs;
                out.collect(Either.Right(GAP + jump.gap));
            }
            return;
        }
        output = out;
        partition = state;
        timestamp = record.timestamp();
        decoding.deserialize(record, this);
        state.setCurrentOffset(record.offset() + 1);
        state.leaderEpoch = record.leaderEpoch().orElse(-1);
    }

    @Override
    public void collect(Either<RowData, String> decoded) {
        boolean late = timeField >= 0 && decoded.isLeft() && isLate(decoded.left());
        Objects.requireNonNull(output).collect(late ? Either.Right(LATE) : decoded, timestamp);
    }

    private boolean isLate(RowData row) {
        PartitionState state = Objects.requireNonNull(partition);
        long timeMs = row.getTimestamp(timeField, 3).getMillisecond();
        state.newestMs = Math.max(state.newestMs, Lateness.progressOf(timeMs, System.currentTimeMillis()));
        long watermark = lateness.watermark(state.newestMs);
        lateness.setWatermark((GenericRowData) row, watermark);
        if (timeMs > watermark || !lateness.hasWindows()) {
            return false;
        }
        if (onlyPartition) {
            // For stored plans without LOGRAFT_WATERMARK: the periodic watermark lags, and with this one their
            // windows can also ignore the row in part, or as a session.
            Objects.requireNonNull(output).emitWatermark(new Watermark(watermark));
        }
        return lateness.missesAll(row, timeMs, watermark);
    }

    @Override
    public void close() {}
}
