package io.lograft.sql.connector;

import io.lograft.sql.operator.Internals;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.api.connector.sink2.CommitterInitContext;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.StatefulSinkWriter;
import org.apache.flink.api.connector.sink2.SupportsCommitter;
import org.apache.flink.api.connector.sink2.SupportsWriterState;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.KafkaWriterState;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.streaming.api.connector.sink2.CommittableMessage;
import org.apache.flink.streaming.api.connector.sink2.SupportsPostCommitTopology;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.table.data.RowData;
import org.apache.kafka.clients.admin.Admin;

/**
 * Flink's Kafka sink, with the same state. Its transactional writer opens an admin client to abort old transactions, and never closes it,
 * so each start of a query would leave a thread and its connections behind.
 */
final class LeaklessSink
        implements Sink<RowData>,
                SupportsWriterState<RowData, KafkaWriterState>,
                SupportsCommitter<KafkaCommittable>,
                SupportsPostCommitTopology<KafkaCommittable> {
    private static final long serialVersionUID = 1L;

    private final KafkaSink<RowData> kafka;
    private final String checkpoints;

    /** The sink must be exactly-once. */
    LeaklessSink(KafkaSink<RowData> kafka, String checkpoints) {
        this.checkpoints = checkpoints;
        this.kafka = kafka;
    }

    @Override
    public SinkWriter<RowData> createWriter(WriterInitContext context) throws IOException {
        return restoreWriter(context, List.of());
    }

    @Override
    public StatefulSinkWriter<RowData, KafkaWriterState> restoreWriter(
            WriterInitContext context, Collection<KafkaWriterState> state) throws IOException {
        StatefulSinkWriter<RowData, KafkaWriterState> writer = uninitializedWriter(context, state);
        try {
            Method initialize = writer.getClass().getDeclaredMethod("initialize");
            initialize.setAccessible(true);
            initialize.invoke(writer);
            return new PreparingWriter(writer, new CheckpointDirectory(checkpoints));
        } catch (ReflectiveOperationException failure) {
            throw unwrap(failure);
        } finally {
            if (Internals.find(writer, "adminClient") instanceof Admin admin) {
                admin.close(Duration.ZERO);
            }
        }
    }

    /** The sink's own method initializes the writer too, and does not hand it out if that fails or the job is cancelled. */
    @SuppressWarnings("unchecked")
    private StatefulSinkWriter<RowData, KafkaWriterState> uninitializedWriter(
            WriterInitContext context, Collection<KafkaWriterState> state) throws IOException {
        try {
            Constructor<?> constructor = Class.forName(KafkaSink.class.getPackageName() + ".ExactlyOnceKafkaWriter")
                    .getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            var naming = (TransactionNamingStrategy) Internals.get(kafka, "transactionNamingStrategy");
            return (StatefulSinkWriter<RowData, KafkaWriterState>) constructor.newInstance(
                    DeliveryGuarantee.EXACTLY_ONCE,
                    Internals.get(kafka, "kafkaProducerConfig"),
                    Internals.get(kafka, "transactionalIdPrefix"),
                    context,
                    Internals.get(kafka, "recordSerializer"),
                    context.asSerializationSchemaInitializationContext(),
                    Internals.get(naming, "abortImpl"),
                    Internals.get(naming, "impl"),
                    state);
        } catch (ReflectiveOperationException failure) {
            throw unwrap(failure);
        }
    }

    private static IOException unwrap(ReflectiveOperationException failure) {
        return failure instanceof InvocationTargetException thrown
                ? new IOException(thrown.getCause())
                : new IOException(
                        "Flink's Kafka writer has changed; check whether it closes its admin client now", failure);
    }

    @Override
    public SimpleVersionedSerializer<KafkaWriterState> getWriterStateSerializer() {
        return kafka.getWriterStateSerializer();
    }

    @Override
    public Committer<KafkaCommittable> createCommitter(CommitterInitContext context) {
        return new ResumingCommitter(kafka.createCommitter(context), new CheckpointDirectory(checkpoints));
    }

    @Override
    public SimpleVersionedSerializer<KafkaCommittable> getCommittableSerializer() {
        return kafka.getCommittableSerializer();
    }

    @Override
    public void addPostCommitTopology(DataStream<CommittableMessage<KafkaCommittable>> committables) {
        kafka.addPostCommitTopology(committables);
    }
}
