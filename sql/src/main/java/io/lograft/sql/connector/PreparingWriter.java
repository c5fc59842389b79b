package io.lograft.sql.connector;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.connector.sink2.CommittingSinkWriter;
import org.apache.flink.api.connector.sink2.StatefulSinkWriter;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.flink.connector.kafka.sink.KafkaWriterState;
import org.apache.flink.table.data.RowData;

/** Flink's transactional Kafka writer, which also notes each transaction that it hands to a checkpoint. */
@SuppressWarnings("try") // The interface's close() may throw InterruptedException.
record PreparingWriter(StatefulSinkWriter<RowData, KafkaWriterState> kafka, CheckpointDirectory checkpoints)
        implements StatefulSinkWriter<RowData, KafkaWriterState>, CommittingSinkWriter<RowData, KafkaCommittable> {
    @Override
    public Collection<KafkaCommittable> prepareCommit() throws IOException, InterruptedException {
        List<KafkaCommittable> prepared = ((CommittingSinkWriter<?, ?>) kafka)
                .prepareCommit().stream().map(KafkaCommittable.class::cast).toList();
        for (KafkaCommittable transaction : prepared) {
            checkpoints.notePrepared(transaction);
        }
        return prepared;
    }

    @Override
    public void write(RowData row, Context context) throws IOException, InterruptedException {
        kafka.write(row, context);
    }

    @Override
    public void flush(boolean endOfInput) throws IOException, InterruptedException {
        kafka.flush(endOfInput);
    }

    @Override
    public List<KafkaWriterState> snapshotState(long checkpointId) throws IOException {
        return kafka.snapshotState(checkpointId);
    }

    @Override
    public void close() throws Exception {
        kafka.close();
    }
}
