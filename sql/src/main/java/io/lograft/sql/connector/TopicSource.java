package io.lograft.sql.connector;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.source.reader.synchronization.FutureCompletingBlockingQueue;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.KafkaSourceEnumState;
import org.apache.flink.connector.kafka.source.metrics.KafkaSourceReaderMetrics;
import org.apache.flink.connector.kafka.source.reader.KafkaSourceReader;
import org.apache.flink.connector.kafka.source.reader.fetcher.KafkaSourceFetcherManager;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplitState;
import org.apache.flink.core.io.InputStatus;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.Either;
import org.jspecify.annotations.Nullable;

/**
 * Flink's Kafka source, with a reader that reports gaps and decides which records are late. Its partitions become idle only when they have
 * been read to their end. Flink's own idleness is a timeout: after a slow start or a broker failure it lets the watermark pass unread
 * records, which windows then drop.
 *
 * @param kafka discovers and assigns the partitions
 * @param properties of the reader and its consumer
 * @param positions the instance that the emitter updates; serialization keeps them identical
 * @param idleTimeout zero if no partition becomes idle
 */
record TopicSource(
        KafkaSource<Either<RowData, String>> kafka,
        Properties properties,
        RowEmitter emitter,
        ReadPositions positions,
        Clients clients,
        Duration idleTimeout)
        implements Source<Either<RowData, String>, KafkaPartitionSplit, KafkaSourceEnumState> {
    @Override
    public SourceReader<Either<RowData, String>, KafkaPartitionSplit> createReader(SourceReaderContext context) {
        return new Reader(this, context, new KafkaSourceReaderMetrics(context.metricGroup()));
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
        return new PartitionState.Serializer();
    }

    @Override
    public SimpleVersionedSerializer<KafkaSourceEnumState> getEnumeratorCheckpointSerializer() {
        return kafka.getEnumeratorCheckpointSerializer();
    }

    @SuppressWarnings("try") // The interface's close() may throw InterruptedException.
    private static final class Reader extends KafkaSourceReader<Either<RowData, String>> {
        private final RowEmitter emitter;
        private final @Nullable IdlePartitions idle;

        Reader(TopicSource source, SourceReaderContext context, KafkaSourceReaderMetrics metrics) {
            // Flink ignores both queues.
            super(
                    new FutureCompletingBlockingQueue<>(),
                    new KafkaSourceFetcherManager(
                            new FutureCompletingBlockingQueue<>(),
                            () -> new PartitionReader(source, context, metrics),
                            finished -> {}),
                    source.emitter,
                    Configuration.fromMap(
                            Map.of(TopicRead.COMMIT_OFFSETS, source.properties.getProperty(TopicRead.COMMIT_OFFSETS))),
                    context,
                    metrics);
            emitter = source.emitter;
            idle = source.idleTimeout.isZero()
                    ? null
                    : new IdlePartitions(
                            source.positions, source.clients, source.idleTimeout, context.currentParallelism());
        }

        @Override
        protected KafkaPartitionSplitState initializedState(KafkaPartitionSplit split) {
            return new PartitionState(split);
        }

        @Override
        public InputStatus pollNext(ReaderOutput<Either<RowData, String>> output) throws Exception {
            if (idle != null) {
                idle.mark(output);
            }
            return super.pollNext(output);
        }

        @Override
        public CompletableFuture<Void> isAvailable() {
            return idle == null
                    ? super.isAvailable()
                    : CompletableFuture.anyOf(super.isAvailable(), idle.due()).thenRun(() -> {});
        }

        @Override
        public void addSplits(List<KafkaPartitionSplit> splits) {
            if (idle != null) {
                splits.forEach(idle::add);
            }
            super.addSplits(splits);
            emitter.setOnlyPartition(context.currentParallelism() == 1 && getNumberOfCurrentlyAssignedSplits() == 1);
        }

        @Override
        public void close() throws Exception {
            try {
                if (idle != null) {
                    idle.close();
                }
            } finally {
                super.close();
            }
        }
    }
}
