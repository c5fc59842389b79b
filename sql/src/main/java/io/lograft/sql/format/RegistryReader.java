package io.lograft.sql.format;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.SchemaTypes;
import java.io.IOException;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Reads each record with its own schema, and matches fields to columns by name. A column that the schema lacks is NULL. */
final class RegistryReader implements ColumnReader {
    static final ObjectWriter PLAIN =
            Json.MAPPER.writer().with(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN.mappedFeature());

    private final RegisteredRecords records;
    private final RowType type;
    private final boolean key;
    private final boolean unwrapped;
    private final Codec row;
    private final JsonReader bare;

    RegistryReader(Encoding encoding, RowType type, boolean key, RegisteredRecords records) {
        this.records = records;
        this.type = type;
        this.key = key;
        unwrapped = encoding.layout().unwrapped();
        row = encoding.format().isDebezium() ? new DebeziumCodec(type) : new JsonCodec(type, false, encoding.layout());
        bare = new JsonReader("it", type.getTypeAt(0));
    }

    @Override
    public @Nullable RowData read(ConsumerRecord<byte[], byte[]> record) throws IOException {
        RegisteredRecords.Plain plain = records.read(record, key);
        byte[] json = PLAIN.writeValueAsBytes(plain.json());
        return row instanceof JsonCodec && !unwrapped && SchemaTypes.isBare(plain.type(), type, key)
                ? GenericRowData.of(bare.read(json))
                : row.read(json);
    }
}
