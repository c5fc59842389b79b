package io.lograft.sql.connector;

import io.grpc.Context;
import io.lograft.sql.format.BadRecord;
import io.lograft.sql.format.RecordEncoder;
import io.lograft.sql.format.RecordTime;
import io.lograft.sql.operator.Operators;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Trailing;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFilterFunction;
import org.apache.flink.api.common.state.CheckpointListener;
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
 * A relation as a Flink sink. A row has the relation's columns, optionally followed by {@link Trailing} ones.
 *
 * @param group empty for a job without checkpoints, which cannot use transactions
 * @param checkpoints the directory of the checkpoints of a job that has a group
 * @param fields the names of a row's fields
 * @param usesTimestampColumn whether the relation's timestamp column gives a record's time
 * @param nullKeys see {@link RelationFactory#NULL_KEYS}
 * @param rowsStay see {@link Operators#ROWS_STAY}
 * @param timesDeletions see {@link Operators#TIMES_DELETIONS}
 * @param futureMs how far ahead of the clock a record's time may be
 */
record RelationSink(
        Relation relation,
        Clients clients,
        String group,
        String checkpoints,
        List<String> fields,
        boolean usesTimestampColumn,
        boolean nullKeys,
        boolean rowsStay,
        boolean timesDeletions,
        long futureMs)
        implements DynamicTableSink {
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
                .setRecordSerializer(new Encoding(this))
                .setDeliveryGuarantee(DeliveryGuarantee.AT_LEAST_ONCE);
        if (!group.isEmpty()) {
            // The default naming would leave one transactional ID per checkpoint on the brokers.
            sink.setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                    .setTransactionalIdPrefix(RelationFactory.transactionPrefix(group))
                    .setTransactionNamingStrategy(TransactionNamingStrategy.POOLING);
        }
        // Another parallelism would redistribute the rows, and reorder the updates of a key.
        var counted = rows.filter(new Counting(this)).name("count").setParallelism(rows.getParallelism());
        var written = counted.sinkTo(group.isEmpty() ? sink.build() : new LeaklessSink(sink.build(), checkpoints))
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

    private int indexOf(Trailing trailing) {
        return fields.indexOf(trailing.column);
    }

    /** Names its topic, which pooled transactions need. */
    private static final class Encoding implements KafkaRecordSerializationSchema<RowData>, KafkaDatasetFacetProvider {
        private static final long serialVersionUID = 1L;

        private final Relation relation;
        private final Clients clients;
        private final boolean usesTimestampColumn;
        private final boolean nullKeys;
        private final boolean timesDeletions;
        private final int time;
        private final int key;
        private final int tombstone;
        private transient @Nullable RecordEncoder encoder;
        private transient @Nullable RecordTime timestampColumn;

        Encoding(RelationSink sink) {
            relation = sink.relation;
            clients = sink.clients;
            usesTimestampColumn = sink.usesTimestampColumn;
            nullKeys = sink.nullKeys;
            timesDeletions = sink.timesDeletions;
            time = sink.indexOf(Trailing.TIME);
            key = sink.indexOf(Trailing.RAW_KEY);
            tombstone = sink.indexOf(Trailing.TOMBSTONE);
        }

        @Override
        public ProducerRecord<byte[], byte[]> serialize(RowData row, KafkaSinkContext context, Long timestamp) {
            return encode(row);
        }

        /** Throws {@code SqlError} if the sink's schema refuses the row. */
        ProducerRecord<byte[], byte[]> encode(RowData row) {
            if (encoder == null) {
                encoder = new RecordEncoder(relation, clients.registry(), nullKeys);
            }
            return encoder.encode(
                    row, isDeleted(row), timeMs(row), key >= 0 && !row.isNullAt(key) ? row.getBinary(key) : null);
        }

        private boolean isDeleted(RowData row) {
            return row.getRowKind() == RowKind.DELETE || (tombstone >= 0 && row.getBoolean(tombstone));
        }

        /** Null for the time of writing. Throws {@code BadRecord} if the row's timestamp column is invalid. */
        @Nullable
        Long timeMs(RowData row) {
            if (usesTimestampColumn && timestampColumn == null) {
                timestampColumn = RecordTime.of(relation);
            }
            if (timestampColumn != null && !isDeleted(row)) {
                return timestampColumn.millis(row);
            }
            // A retraction has the old row's time, at which it still existed. ksqlDB's semantics keep that time.
            if (row.getRowKind() == RowKind.DELETE
                    && relation.table()
                    && !timesDeletions
                    && !relation.value().layout().deletesAtTimeOfRow()) {
                return null;
            }
            return time >= 0 && !row.isNullAt(time) && row.getLong(time) >= 0 ? row.getLong(time) : null;
        }

        @Override
        public Optional<KafkaDatasetFacet> getKafkaDatasetFacet() {
            return Optional.of(
                    new DefaultKafkaDatasetFacet(DefaultKafkaDatasetIdentifier.ofTopics(List.of(relation.topic()))));
        }
    }

    /** Skips the rows that the topic would refuse, because failing would replay them indefinitely. */
    private static final class Counting extends RichFilterFunction<RowData> implements CheckpointListener {
        private static final long serialVersionUID = 1L;

        private final String topic;

        private final Encoding validator;
        private final boolean rowsStay;
        private final long futureMs;

        /** False for a schema that refuses some values, such as a NULL in an array. */
        private final boolean takesEveryValue;

        private final @Nullable CheckpointDirectory checkpoints;
        private Progress progress = new Progress();

        Counting(RelationSink sink) {
            topic = sink.relation.topic();
            checkpoints = sink.group.isEmpty() ? null : new CheckpointDirectory(sink.checkpoints);
            validator = new Encoding(sink);
            rowsStay = sink.rowsStay;
            futureMs = sink.futureMs;
            takesEveryValue = sink.relation.key().takesEveryValue()
                    && sink.relation.value().takesEveryValue();
        }

        @Override
        public void open(OpenContext context) {
            progress = Progress.of(getRuntimeContext());
        }

        /** The committer does the same before a commit, but is not called for a checkpoint without results. */
        @Override
        public void notifyCheckpointComplete(long checkpointId) throws IOException {
            if (checkpoints != null) {
                checkpoints.sync();
            }
        }

        @Override
        public boolean filter(RowData row) {
            // Flink still sends the old row of an update if it cannot derive the table's key.
            if (row.getRowKind() == RowKind.UPDATE_BEFORE) {
                row.setRowKind(RowKind.DELETE);
            }
            if (rowsStay && row.getRowKind() == RowKind.DELETE) {
                return false;
            }
            try {
                Long timeMs = validator.timeMs(row);
                if (timeMs != null && futureMs < Long.MAX_VALUE && timeMs - System.currentTimeMillis() > futureMs) {
                    throw new BadRecord("the row's time " + Instant.ofEpochMilli(timeMs)
                            + " is further ahead than message.timestamp.after.max.ms allows");
                }
                if (!takesEveryValue) {
                    validator.encode(row);
                }
            } catch (SqlError | BadRecord mismatch) {
                progress.countSkipped("topic " + topic + ": " + mismatch.getMessage());
                return false;
            }
            progress.countWritten();
            return true;
        }
    }
}
