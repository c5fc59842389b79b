package io.lograft.sql.connector;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.KafkaSourceEnumState;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.core.io.InputStatus;
import org.apache.flink.core.io.SimpleVersionedSerializer;

/**
 * Flink's Kafka source, whose partitions become idle only when they have been read to their end. Flink's own idleness is a timeout: after
 * a slow start or a broker failure it lets the watermark pass unread records, which windows then drop.
 *
 * @param positions the instance that the source's deserializer updates; serialization keeps them identical
 */
record IdleAwareSource<T>(KafkaSource<T> kafka, ReadPositions positions, Clients clients, Duration timeout)
        implements Source<T, KafkaPartitionSplit, KafkaSourceEnumState> {
    @Override
    public SourceReader<T, KafkaPartitionSplit> createReader(SourceReaderContext context) throws Exception {
        return new Reader<>(
                kafka.createReader(context),
                new IdlePartitions(positions, clients, timeout, context.currentParallelism()));
    }

    @Override
    public Boundedness getBoundedness() {
        return kafka.getBoundedness();
    }

    @Override
    public SplitEnumerator<KafkaPartitionSplit, KafkaSourceEnumState> createEnumerator(
            SplitEnumeratorContext<KafkaPartitionSplit> context) {
        return kafka.createEnumerator(context);
    }

    @Override
    public SplitEnumerator<KafkaPartitionSplit, KafkaSourceEnumState> restoreEnumerator(
            SplitEnumeratorContext<KafkaPartitionSplit> context, KafkaSourceEnumState checkpoint) throws Exception {
        return kafka.restoreEnumerator(context, checkpoint);
    }

    @Override
    public SimpleVersionedSerializer<KafkaPartitionSplit> getSplitSerializer() {
        return kafka.getSplitSerializer();
    }

    @Override
    public SimpleVersionedSerializer<KafkaSourceEnumState> getEnumeratorCheckpointSerializer() {
        return kafka.getEnumeratorCheckpointSerializer();
    }

    @SuppressWarnings("try") // The interface's close() may throw InterruptedException.
    private record Reader<T>(SourceReader<T, KafkaPartitionSplit> kafka, IdlePartitions idle)
            implements SourceReader<T, KafkaPartitionSplit> {
        @Override
        public InputStatus pollNext(ReaderOutput<T> output) throws Exception {
            idle.mark(output);
            return kafka.pollNext(output);
        }

        @Override
        public CompletableFuture<Void> isAvailable() {
            return CompletableFuture.anyOf(kafka.isAvailable(), idle.due()).thenRun(() -> {});
        }

        @Override
        public void addSplits(List<KafkaPartitionSplit> splits) {
            splits.forEach(idle::add);
            kafka.addSplits(splits);
        }

        @Override
        public void start() {
            kafka.start();
        }

        @Override
        public List<KafkaPartitionSplit> snapshotState(long checkpoint) {
            return kafka.snapshotState(checkpoint);
        }

        @Override
        public void notifyCheckpointComplete(long checkpoint) throws Exception {
            kafka.notifyCheckpointComplete(checkpoint);
        }

        @Override
        public void notifyNoMoreSplits() {
            kafka.notifyNoMoreSplits();
        }

        @Override
        public void close() throws Exception {
            idle.close();
            kafka.close();
        }
    }
}
