package io.lograft.sql.connector;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.apache.flink.api.common.io.GenericInputFormat;
import org.apache.flink.api.common.io.NonParallelInput;
import org.apache.flink.core.io.GenericInputSplit;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.ProjectedRowData;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/** A table's current rows. Flink's batch mode cannot read a changelog. */
final class TableScan extends GenericInputFormat<RowData> implements NonParallelInput {
    private static final long serialVersionUID = 1L;

    private final Projection projection;
    private final Clients clients;
    private final int[] fields;
    private transient @Nullable TableCopy copy;
    private transient TableCopy.@Nullable Cursor cursor;
    private transient @Nullable RowData next;

    TableScan(Projection projection, Clients clients) {
        this.projection = projection;
        this.clients = clients;
        fields = projection.fields();
    }

    @Override
    public void open(GenericInputSplit split) throws IOException {
        try (Admin admin = clients.admin()) {
            copy = new TableCopy(
                    projection.relation(),
                    projection.columns()::contains,
                    projection.pseudocolumns(),
                    false,
                    clients,
                    admin);
            copy.awaitCurrent(admin);
            Progress.of(getRuntimeContext()).add(copy.progress());
            cursor = copy.rows(List.of());
            next = cursor.next();
        }
    }

    @Override
    public boolean reachedEnd() {
        return next == null;
    }

    @Override
    public RowData nextRecord(RowData reuse) throws IOException {
        RowData row = ProjectedRowData.from(fields).replaceRow(next);
        next = Objects.requireNonNull(cursor).next();
        return row;
    }

    @Override
    public void close() throws IOException {
        if (copy != null) {
            copy.close();
            copy = null;
        }
    }
}
