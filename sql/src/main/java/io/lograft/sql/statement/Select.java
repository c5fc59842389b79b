package io.lograft.sql.statement;

import io.lograft.service.access.Right;
import io.lograft.sql.connector.Progress;
import io.lograft.sql.connector.TableCopy;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.format.JsonWriter;
import io.lograft.sql.grammar.DialectParser.TopQueryContext;
import io.lograft.sql.translate.KeyLookup;
import io.lograft.sql.translate.QueryTranslator;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.ProjectedRowData;

/** SELECT: from a table's local copy if it asks for keys, and as a job otherwise. */
record Select(Call call) {
    void execute(TopQueryContext query) throws IOException {
        Optional<KeyLookup> lookup =
                call.session().setup().isEmpty() ? KeyLookup.of(query, call::declared) : Optional.empty();
        if (lookup.isPresent()) {
            call.access().use(Right.Operation.READ.on(lookup.get().table().topic()));
            call.services().copies().read(lookup.get().table(), copy -> pull(lookup.get(), copy));
            return;
        }
        try (TransientQueries.Query admitted = call.admit(query.emit != null)) {
            Translation translation = QueryTranslator.translate(query, QueryTranslator.Target.CLIENT, call.context());
            call.notices(translation);
            call.services().runner().run(call.request(translation, admitted), call.out());
        }
    }

    private void pull(KeyLookup lookup, TableCopy copy) throws IOException {
        Progress progress = copy.progress();
        if (!progress.reasons().isEmpty()) {
            call.out()
                    .warning("records of the table that were skipped: " + progress.skipped() + "; the last is "
                            + progress.reasons().get(progress.reasons().size() - 1));
        }
        JsonWriter writer = new JsonWriter(lookup.type());
        ProjectedRowData projection = ProjectedRowData.from(
                lookup.columns().stream().mapToInt(Integer::intValue).toArray());
        call.out().columns(null, false, lookup.type());
        long sent = 0;
        for (List<Object> key : lookup.keys()) {
            TableCopy.Cursor rows = copy.rows(key);
            for (RowData row = rows.next(); row != null && sent < lookup.limit(); row = rows.next()) {
                if (lookup.filter().test(row)) {
                    call.out().row(writer.write(projection.replaceRow(row)), false);
                    sent++;
                }
            }
        }
    }
}
