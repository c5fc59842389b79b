package io.lograft.sql.format;

import io.lograft.base.text.Values;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.flink.types.RowKind;
import org.jspecify.annotations.Nullable;

/** Debezium's change events, with or without Connect's schema envelope. A delete needs only the key in its before image. */
final class DebeziumCodec implements Codec {
    private static final int OPERATION = 0;
    private static final int BEFORE = 1;
    private static final int AFTER = 2;
    private static final int PAYLOAD = 3;

    private final int columns;
    private final JsonReader reader;

    DebeziumCodec(RowType type) {
        columns = type.getFieldCount();
        RowType event = RowType.of(
                new LogicalType[] {VarCharType.STRING_TYPE, type, type}, new String[] {"op", "before", "after"});
        reader = new JsonReader(
                "it", RowType.of(new LogicalType[] {VarCharType.STRING_TYPE, type, type, event}, new String[] {
                    "op", "before", "after", "payload"
                }));
    }

    @Override
    public @Nullable RowData read(byte[] bytes) throws IOException {
        RowData event = (RowData) reader.read(bytes);
        if (event != null && !event.isNullAt(PAYLOAD)) {
            event = event.getRow(PAYLOAD, PAYLOAD);
        }
        if (event == null || event.isNullAt(OPERATION)) {
            throw new BadRecord("it has no field op, so it is not a Debezium change event");
        }
        String operation = event.getString(OPERATION).toString();
        int image = operation.equals("d") ? BEFORE : AFTER;
        if (event.isNullAt(image)) {
            throw new BadRecord("the change event with op " + Values.shown(operation) + " holds no row");
        }
        RowData row = event.getRow(image, columns);
        row.setRowKind(image == BEFORE ? RowKind.DELETE : RowKind.INSERT);
        return row;
    }

    @Override
    public byte[] write(RowData row) {
        throw new SqlError("DEBEZIUM_JSON can only be read; write JSON");
    }
}
