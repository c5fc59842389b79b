package io.lograft.sql.format;

import java.io.IOException;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** An object with one field per column or, for a key of one column, the bare value. */
final class JsonCodec implements Codec {
    private final RowType type;
    private final boolean bare;
    private final JsonReader rowReader;
    private final JsonReader reader;
    private final JsonWriter writer;

    JsonCodec(RowType type, boolean bare) {
        this.type = type;
        this.bare = bare;
        rowReader = new JsonReader("it", type);
        reader = bare ? new JsonReader("it", type.getTypeAt(0)) : rowReader;
        writer = new JsonWriter(bare ? type.getTypeAt(0) : type);
    }

    @Override
    public @Nullable RowData read(byte[] bytes) throws IOException {
        // Connectors wrap even a single key column in an object.
        if (!bare || (bytes.length > 0 && bytes[0] == '{' && !type.getTypeAt(0).is(LogicalTypeFamily.CONSTRUCTED))) {
            return (RowData) rowReader.read(bytes);
        }
        return GenericRowData.of(reader.read(bytes));
    }

    @Override
    public byte[] write(RowData row) {
        return writer.write(
                bare ? RowData.createFieldGetter(type.getTypeAt(0), 0).getFieldOrNull(row) : row);
    }
}
