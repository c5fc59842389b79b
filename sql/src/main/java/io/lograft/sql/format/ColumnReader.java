package io.lograft.sql.format;

import io.lograft.sql.schema.Encoding;
import java.io.IOException;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Reads the key's or the value's columns. Not thread-safe. */
interface ColumnReader {
    /** Null if the bytes hold no row. */
    @Nullable
    RowData read(ConsumerRecord<byte[], byte[]> record) throws IOException;

    /** Throws {@code SqlError} if the format cannot hold these columns. */
    static ColumnReader of(Encoding encoding, RowType type, boolean key, RegisteredRecords records) {
        if (encoding.format().usesRegistry()) {
            return new RegistryReader(encoding, type, key, records);
        }
        Codec codec = Codec.of(encoding, type, key);
        return record -> codec.read(key ? record.key() : record.value());
    }
}
