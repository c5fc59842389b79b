package io.lograft.sql.format;

import io.lograft.serde.SchemaRegistry;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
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
    private final List<RegistryWriter> registered = new ArrayList<>();
    private final @Nullable Writer keyWriter;
    private final Writer valueWriter;
    private final @Nullable WindowedKey window;
    private final boolean keyless;
    private final boolean nullKeys;

    private interface Writer {
        byte @Nullable [] write(RowData row) throws IOException;
    }

    /** Throws {@code SqlError} or {@code LograftException} if the relation's formats cannot hold its columns. */
    public RecordEncoder(Relation relation, SchemaRegistry registry) {
        this(relation, registry, false);
    }

    /** With {@code nullKeys}, a row whose key has several columns, all NULL, still has a key. */
    public RecordEncoder(Relation relation, SchemaRegistry registry, boolean nullKeys) {
        topic = relation.topic();
        keyIndexes = relation.formattedKey();
        this.nullKeys = nullKeys && keyIndexes.length > 1;
        window = WindowedKey.of(relation);
        keyless = relation.key().format() == Format.NONE;
        keyWriter = keyIndexes.length == 0 ? null : writer(relation, true, registry);
        valueWriter = writer(relation, false, registry);
    }

    private Writer writer(Relation relation, boolean key, SchemaRegistry registry) {
        Encoding encoding = key ? relation.key() : relation.value();
        if (encoding.format().usesRegistry()) {
            RegistryWriter writer = new RegistryWriter(relation, key, registry);
            registered.add(writer);
            return writer::write;
        }
        // A JSON value repeats the key columns, for consumers that look only at values.
        int[] values = encoding.format() == Format.JSON && encoding.layout().repeatsKeyInValue()
                ? relation.indexes(Role.KEY, Role.VALUE)
                : relation.indexes(Role.VALUE);
        int[] indexes = key ? keyIndexes : values;
        ProjectedRowData part = ProjectedRowData.from(indexes);
        Codec codec = Codec.of(encoding, relation.rowType(indexes), key);
        return row -> codec.write(part.replaceRow(row));
    }

    /** Throws {@code SqlError} if a registered schema cannot hold every row. */
    public void requireAnyRowFits() {
        registered.forEach(RegistryWriter::requireAnyRowFits);
    }

    /** Registers the schemas that are made from the columns, which otherwise the first row does. */
    public void register() {
        registered.forEach(RegistryWriter::register);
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
        return encode(row, row.getRowKind() == RowKind.DELETE, timeMs, rawKey);
    }

    public ProducerRecord<byte[], byte[]> encode(
            RowData row, boolean tombstone, @Nullable Long timeMs, byte @Nullable [] rawKey) {
        try {
            byte[] keyBytes = keyless ? null : rawKey;
            if (keyWriter != null) {
                keyBytes = !nullKeys && IntStream.of(keyIndexes).allMatch(row::isNullAt) ? null : keyWriter.write(row);
                keyBytes = window == null ? keyBytes : window.write(keyBytes, row);
            }
            byte[] valueBytes = tombstone ? null : valueWriter.write(row);
            return new ProducerRecord<>(topic, null, timeMs, keyBytes, valueBytes);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
