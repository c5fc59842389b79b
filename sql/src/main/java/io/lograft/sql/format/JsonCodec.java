package io.lograft.sql.format;

import io.lograft.sql.schema.Layout;
import java.io.IOException;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** An object with one field per column, or the bare value of the only column. */
final class JsonCodec implements Codec {
    private final RowType type;
    private final boolean bare;
    private final boolean key;
    private final JsonReader rowReader;
    private final JsonReader reader;
    private final JsonWriter writer;

    JsonCodec(RowType type, boolean key, Layout layout) {
        this.type = type;
        this.key = key;
        bare = key ? type.getFieldCount() == 1 : layout.unwrapped();
        rowReader = new JsonReader("it", type);
        reader = bare ? new JsonReader("it", type.getTypeAt(0)) : rowReader;
        writer = new JsonWriter(bare ? type.getTypeAt(0) : type, layout.writesTimesAsNumbers());
    }

    @Override
    public @Nullable RowData read(byte[] bytes) throws IOException {
        // Connectors wrap even a single key column in an object.
        if (!bare
                || (key
                        && bytes.length > 0
                        && bytes[0] == '{'
                        && !type.getTypeAt(0).is(LogicalTypeFamily.CONSTRUCTED))) {
            return (RowData) rowReader.read(bytes);
        }
        return GenericRowData.of(reader.read(bytes));
    }

    @Override
    public byte @Nullable [] write(RowData row) {
        Object value = bare ? RowData.createFieldGetter(type.getTypeAt(0), 0).getFieldOrNull(row) : row;
        return value == null ? null : writer.write(value);
    }
}
