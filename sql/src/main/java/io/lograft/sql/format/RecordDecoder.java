package io.lograft.sql.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.schema.SchemaSource;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.types.RowKind;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Turns records into a relation's columns, followed by the requested pseudocolumns. Not thread-safe. */
public final class RecordDecoder {
    private static final int MESSAGE_LENGTH_MAX = 300;

    private final Relation relation;
    private final List<Pseudocolumn> pseudocolumns;
    private final boolean debezium;
    private final int[] keyIndexes;
    private final int[] valueIndexes;
    private final int[] headerIndexes;
    private final @Nullable ColumnReader keyCodec;
    private final @Nullable ColumnReader valueCodec;
    private final @Nullable WindowedKey window;
    private final @Nullable RecordTime time;
    private final boolean tombstones;
    private @Nullable String unknownField;

    /** Throws {@code SqlError} if the relation's formats cannot hold its columns. */
    public static void check(Relation relation, SchemaSource registry) {
        var unused = new RecordDecoder(relation, List.of(), registry);
    }

    public RecordDecoder(Relation relation, List<Pseudocolumn> pseudocolumns, SchemaSource registry) {
        this(relation, column -> true, pseudocolumns, registry);
    }

    /** @param used the columns that are needed; of inferred ones, no others are read */
    public RecordDecoder(
            Relation relation, IntPredicate used, List<Pseudocolumn> pseudocolumns, SchemaSource registry) {
        RegisteredRecords records = new RegisteredRecords(registry);
        this.relation = relation;
        this.pseudocolumns = pseudocolumns;
        debezium = relation.value().format().isDebezium();
        keyIndexes = relation.formattedKey();
        window = WindowedKey.of(relation);
        time = RecordTime.of(relation);
        tombstones = pseudocolumns.contains(Pseudocolumn.LOGRAFT_TOMBSTONE);
        valueIndexes = debezium ? relation.indexes(Role.KEY, Role.VALUE) : relation.indexes(Role.VALUE);
        headerIndexes = relation.indexes(Role.HEADER, Role.HEADERS);
        keyCodec = debezium || keyIndexes.length == 0
                ? null
                : ColumnReader.of(relation.key(), relation.rowType(keyIndexes), true, records);
        valueCodec = valueIndexes.length == 0
                ? null
                : relation.value().layout().inferred()
                        ? inferred(used)
                        : ColumnReader.of(relation.value(), relation.rowType(valueIndexes), false, records);
    }

    private ColumnReader inferred(IntPredicate used) {
        Relation.EventTime eventTime = relation.time();
        int timeIndex = eventTime == null ? -1 : relation.indexOf(eventTime.column());
        boolean all = IntStream.of(valueIndexes).allMatch(used);
        JsonReader reader = JsonReader.inferred(
                relation.rowType(valueIndexes),
                field -> valueIndexes[field] == timeIndex || used.test(valueIndexes[field]),
                name -> unknownField = all
                                && relation.keys().stream()
                                        .noneMatch(key -> key.name().equalsIgnoreCase(name))
                        ? name
                        : unknownField);
        return record -> (RowData) reader.read(record.value());
    }

    /** A field that a record had and the sample did not, if all columns are used. */
    public @Nullable String unknownField() {
        return unknownField;
    }

    /**
     * A table's rows are of kind UPDATE_AFTER or DELETE. Null for a header row, and for a stream's tombstone unless its pseudocolumn is requested.
     *
     * @throws BadRecord naming the record's offset
     * @throws SqlError if a value does not fit an inferred column
     * @throws LograftException if the schema registry fails
     */
    public @Nullable GenericRowData decode(ConsumerRecord<byte[], byte[]> record) {
        if (record.value() == null && (debezium || !(relation.table() || tombstones))) {
            return null;
        }
        try {
            GenericRowData row = columns(record);
            boolean deleted = row.getRowKind() == RowKind.DELETE;
            if (deleted && !relation.table() && (debezium || !tombstones)) {
                return null;
            }
            long timeMs = time == null || deleted ? record.timestamp() : time.millis(row);
            for (int i = 0; i < pseudocolumns.size(); i++) {
                row.setField(
                        relation.columns().size() + i, pseudocolumn(pseudocolumns.get(i), record, timeMs, deleted));
            }
            if (!relation.table()) {
                row.setRowKind(RowKind.INSERT);
            }
            return row;
        } catch (BadRecord.Header header) {
            return null;
        } catch (BadRecord bad) {
            String cause = String.valueOf(bad.getMessage());
            String located = "topic " + record.topic() + ", partition " + record.partition() + ", offset "
                    + record.offset() + ": " + cause.substring(0, Math.min(cause.length(), MESSAGE_LENGTH_MAX));
            throw bad instanceof BadRecord.Unsampled ? new SqlError(located) : new BadRecord(located);
        }
    }

    private GenericRowData columns(ConsumerRecord<byte[], byte[]> record) {
        GenericRowData row = new GenericRowData(relation.columns().size() + pseudocolumns.size());
        row.setRowKind(relation.table() ? RowKind.UPDATE_AFTER : RowKind.INSERT);
        if (keyCodec != null && record.key() != null) {
            read("key", keyCodec, record.key(), window == null ? record : window.read(record, row), keyIndexes, row);
        }
        if (record.value() == null) {
            row.setRowKind(RowKind.DELETE);
        } else if (valueCodec != null) {
            read("value", valueCodec, record.value(), record, valueIndexes, row);
        }
        if (relation.table() && IntStream.of(keyIndexes).anyMatch(row::isNullAt)) {
            throw new BadRecord("it has no key, which a table needs for its PRIMARY KEY");
        }
        for (int index : headerIndexes) {
            row.setField(index, headerColumn(relation.columns().get(index), record));
        }
        return row;
    }

    private static void read(
            String part,
            ColumnReader codec,
            byte[] bytes,
            ConsumerRecord<byte[], byte[]> record,
            int[] indexes,
            GenericRowData row) {
        RowData parsed;
        try {
            parsed = codec.read(record);
        } catch (LograftException | BadRecord.Header | BadRecord.Unsampled passed) {
            throw passed;
        } catch (JsonProcessingException malformed) {
            throw new BadRecord("the " + part + " is not JSON: " + Values.shown(new String(bytes, UTF_8)));
        } catch (IOException | RuntimeException malformed) {
            Throwable cause = malformed.getCause() == null ? malformed : malformed.getCause();
            throw new BadRecord("cannot read the " + part + ": " + cause.getMessage());
        }
        if (parsed == null || parsed.getRowKind() == RowKind.DELETE) {
            row.setRowKind(part.equals("value") ? RowKind.DELETE : row.getRowKind());
        }
        for (int i = 0; parsed != null && i < indexes.length; i++) {
            row.setField(indexes[i], ((GenericRowData) parsed).getField(i));
        }
    }

    private static @Nullable Object headerColumn(Column column, ConsumerRecord<byte[], byte[]> record) {
        if (column.role() == Role.HEADER) {
            Header header = record.headers().lastHeader(column.header());
            return header == null ? null : header.value();
        }
        return new GenericArrayData(Stream.of(record.headers().toArray())
                .map(header -> GenericRowData.of(StringData.fromString(header.key()), header.value()))
                .toArray());
    }

    private static @Nullable Object pseudocolumn(
            Pseudocolumn column, ConsumerRecord<byte[], byte[]> record, long timeMs, boolean deleted) {
        return switch (column) {
            case ROWKEY -> text(record.key());
            case ROWTIME, LOGRAFT_AS_OF -> timeMs;
            case ROWTIMESTAMP -> TimestampData.fromEpochMillis(timeMs);
            case ROWPARTITION -> record.partition();
            case ROWOFFSET -> record.offset();
            case LOGRAFT_KEY_BYTES -> record.key();
            case LOGRAFT_TOMBSTONE -> deleted;
            // An unbounded source replaces it.
            case LOGRAFT_WATERMARK -> Long.MIN_VALUE;
            case ROWHEADERS -> {
                Map<StringData, @Nullable StringData> headers = new LinkedHashMap<>();
                record.headers()
                        .forEach(header -> headers.put(StringData.fromString(header.key()), text(header.value())));
                yield new GenericMapData(headers);
            }
        };
    }

    private static @Nullable StringData text(byte @Nullable [] bytes) {
        return bytes == null ? null : StringData.fromBytes(bytes);
    }
}
