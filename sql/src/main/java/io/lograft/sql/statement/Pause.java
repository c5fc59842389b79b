package io.lograft.sql.statement;

import io.lograft.base.text.Values;
import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.grammar.DialectParser.PauseContext;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.io.IOException;
import java.util.List;

/** PAUSE and RESUME. Repeating one changes nothing. */
record Pause(Call call) {
    void execute(PauseContext pause) throws IOException {
        Metastore metastore = call.services().metastore();
        boolean paused = pause.PAUSE() != null;
        List<StoredQuery> queries;
        synchronized (metastore) {
            queries = pause.ALL() == null
                    ? List.of(named(pause))
                    : metastore.queries.all().stream()
                            .filter(query -> query.active() && call.access().manages(query.ownerPrincipal()))
                            .toList();
            for (StoredQuery query : queries) {
                call.services().persistent().setPaused(query, paused);
            }
        }
        for (StoredQuery query : queries) {
            call.out().message((paused ? "paused " : "resumed ") + query.id());
        }
    }

    private StoredQuery named(PauseContext pause) {
        String id = Words.upper(pause.identifier());
        StoredQuery query = call.services()
                .metastore()
                .queries
                .find(id)
                .orElseThrow(() -> new SqlError(
                        pause.identifier(),
                        "no persistent query has the ID " + Values.shown(id) + "; see SHOW QUERIES"));
        call.access().requireManages(id, query.ownerPrincipal());
        if (!query.active()) {
            throw new SqlError(pause.identifier(), id + " is " + query.phase() + ", and will not run again");
        }
        return query;
    }
}
