package io.lograft.sql.format;

import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.ProjectedRowData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.types.RowKind;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Turns rows that start with a relation's columns into records. Not thread-safe. */
public final class RecordEncoder {
    private final String topic;
    private final int[] keyIndexes;
    private final ProjectedRowData key;
    private final ProjectedRowData value;
    private final @Nullable Codec keyCodec;
    private final Codec valueCodec;

    /** Throws {@code SqlError} if the relation's formats cannot hold its columns. */
    public RecordEncoder(Relation relation) {
        topic = relation.topic();
        keyIndexes = relation.indexes(Role.KEY);
        // A JSON value repeats the key columns, for consumers that look only at values.
        int[] valueIndexes = relation.value().format() == Format.JSON
                ? relation.indexes(Role.KEY, Role.VALUE)
                : relation.indexes(Role.VALUE);
        key = ProjectedRowData.from(keyIndexes);
        value = ProjectedRowData.from(valueIndexes);
        keyCodec = keyIndexes.length == 0 ? null : Codec.of(relation.key(), relation.rowType(keyIndexes), true);
        valueCodec = Codec.of(relation.value(), relation.rowType(valueIndexes), false);
    }

    /** Whether Kafka's own serializers can write these columns. */
    public static boolean fitsKafkaFormat(List<LogicalType> columns) {
        return columns.size() == 1
                && columns.get(0)
                        .isAnyOf(
                                LogicalTypeRoot.VARCHAR,
                                LogicalTypeRoot.INTEGER,
                                LogicalTypeRoot.BIGINT,
                                LogicalTypeRoot.DOUBLE,
                                LogicalTypeRoot.VARBINARY);
    }

    /**
     * A row of kind DELETE becomes a tombstone.
     *
     * @param timeMs null for the current time
     * @param rawKey the key if the relation has no key columns
     */
    public ProducerRecord<byte[], byte[]> encode(RowData row, @Nullable Long timeMs, byte @Nullable [] rawKey) {
        try {
            byte[] keyBytes = rawKey;
            if (keyCodec != null) {
                keyBytes =
                        IntStream.of(keyIndexes).allMatch(row::isNullAt) ? null : keyCodec.write(key.replaceRow(row));
            }
            byte[] valueBytes = row.getRowKind() == RowKind.DELETE ? null : valueCodec.write(value.replaceRow(row));
            return new ProducerRecord<>(topic, null, timeMs, keyBytes, valueBytes);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
