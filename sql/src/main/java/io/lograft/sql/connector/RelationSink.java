package io.lograft.sql.connector;

import io.grpc.Context;
import io.lograft.sql.format.RecordEncoder;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import java.util.Optional;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFilterFunction;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.lineage.DefaultKafkaDatasetFacet;
import org.apache.flink.connector.kafka.lineage.DefaultKafkaDatasetIdentifier;
import org.apache.flink.connector.kafka.lineage.KafkaDatasetFacet;
import org.apache.flink.connector.kafka.lineage.KafkaDatasetFacetProvider;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.DataStreamSink;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.ProviderContext;
import org.apache.flink.table.connector.sink.DataStreamSinkProvider;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.RowKind;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * A relation as a Flink sink. A row has the relation's columns, optionally followed by the record's time and then its raw key.
 *
 * @param group empty for a job without checkpoints, which cannot use transactions
 * @param fields of a row
 */
record RelationSink(Relation relation, Clients clients, String group, int fields) implements DynamicTableSink {
    @Override
    public ChangelogMode getChangelogMode(ChangelogMode requested) {
        return relation.table() ? ChangelogMode.upsert() : ChangelogMode.insertOnly();
    }

    @Override
    public SinkRuntimeProvider getSinkRuntimeProvider(Context context) {
        return (DataStreamSinkProvider) this::write;
    }

    private DataStreamSink<RowData> write(ProviderContext ids, DataStream<RowData> rows) {
        var sink = KafkaSink.<RowData>builder()
                .setKafkaProducerConfig(clients.sinkProperties())
                .setRecordSerializer(new Encoding(relation, fields, clients))
                .setDeliveryGuarantee(DeliveryGuarantee.AT_LEAST_ONCE);
        if (!group.isEmpty()) {
            // The default naming would leave one transactional ID per checkpoint on the brokers.
            sink.setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                    .setTransactionalIdPrefix(RelationFactory.transactionPrefix(group))
                    .setTransactionNamingStrategy(TransactionNamingStrategy.POOLING);
        }
        // Another parallelism would redistribute the rows, and reorder the updates of a key.
        var counted = rows.filter(new Counting(relation, clients)).name("count").setParallelism(rows.getParallelism());
        var written = counted.sinkTo(group.isEmpty() ? sink.build() : new LeaklessSink(sink.build()))
                .name(relation.topic())
                .setParallelism(rows.getParallelism());
        ids.generateUid("count").ifPresent(counted::uid);
        ids.generateUid("kafka").ifPresent(written::uid);
        return written;
    }

    @Override
    public DynamicTableSink copy() {
        return this;
    }

    @Override
    public String asSummaryString() {
        return relation.name();
    }

    /** Names its topic, which pooled transactions need. */
    private static final class Encoding implements KafkaRecordSerializationSchema<RowData>, KafkaDatasetFacetProvider {
        private static final long serialVersionUID = 1L;

        private final Relation relation;
        private final int fields;
        private final Clients clients;
        private transient @Nullable RecordEncoder encoder;

        Encoding(Relation relation, int fields, Clients clients) {
            this.clients = clients;
            this.relation = relation;
            this.fields = fields;
        }

        @Override
        public ProducerRecord<byte[], byte[]> serialize(RowData row, KafkaSinkContext context, Long timestamp) {
            if (encoder == null) {
                encoder = new RecordEncoder(relation, clients.registry());
            }
            int time = relation.columns().size();
            int key = time + 1;
            return encoder.encode(
                    row,
                    time < fields && !row.isNullAt(time) && row.getLong(time) >= 0 ? row.getLong(time) : null,
                    key < fields && !row.isNullAt(key) ? row.getBinary(key) : null);
        }

        @Override
        public Optional<KafkaDatasetFacet> getKafkaDatasetFacet() {
            return Optional.of(
                    new DefaultKafkaDatasetFacet(DefaultKafkaDatasetIdentifier.ofTopics(List.of(relation.topic()))));
        }
    }

    private static final class Counting extends RichFilterFunction<RowData> {
        private static final long serialVersionUID = 1L;

        private final Relation relation;
        private final Clients clients;
        private Progress progress = new Progress();

        /** For a schema that refuses some values, such as a NULL in an array. Failing would replay the row for ever. */
        private transient @Nullable RecordEncoder trial;

        Counting(Relation relation, Clients clients) {
            this.relation = relation;
            this.clients = clients;
        }

        @Override
        public void open(OpenContext context) {
            progress = Progress.of(getRuntimeContext());
            trial = relation.key().takesEveryValue() && relation.value().takesEveryValue()
                    ? null
                    : new RecordEncoder(relation, clients.registry());
        }

        @Override
        public boolean filter(RowData row) {
            // Flink still sends the old row of an update if it cannot derive the table's key.
            if (row.getRowKind() == RowKind.UPDATE_BEFORE) {
                row.setRowKind(RowKind.DELETE);
            }
            try {
                if (trial != null) {
                    trial.encode(row, null, null);
                }
            } catch (SqlError misfit) {
                progress.countSkipped("topic " + relation.topic() + ": " + misfit.getMessage());
                return false;
            }
            progress.countWritten();
            return true;
        }
    }
}
