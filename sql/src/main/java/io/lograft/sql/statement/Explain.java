package io.lograft.sql.statement;

import static io.lograft.sql.statement.Call.row;

import io.lograft.base.text.Values;
import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.engine.PersistentQueries;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.grammar.DialectParser.ExplainContext;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.QueryTranslator;
import io.lograft.sql.translate.QueryTranslator.Target;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** EXPLAIN, of a statement or of a persistent query. */
record Explain(Call call) {
    private static final String PLAN_HEADING = "== Optimized Execution Plan ==";

    void execute(ExplainContext explain) throws IOException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        try (TransientQueries.Query admitted = call.admit(false)) {
            String plan = explain.topQuery() == null ? stored(explain, rows) : statement(explain, admitted, rows);
            plan.substring(plan.indexOf(PLAN_HEADING) + PLAN_HEADING.length())
                    .strip()
                    .lines()
                    .forEach(line -> rows.add(row("plan", line)));
        }
        call.table(List.of("property", "value"), rows);
    }

    private String statement(
            ExplainContext explain, TransientQueries.Query admitted, List<List<@Nullable Object>> rows) {
        Target target =
                explain.CREATE() == null ? Target.CLIENT : explain.TABLE() == null ? Target.STREAM : Target.TABLE;
        Translation translation = QueryTranslator.translate(explain.topQuery(), target, call.context());
        rows.add(row("flink_sql", translation.sql().toString()));
        var flink = call.services()
                .runner()
                .open(call.request(translation, admitted), !translation.push() && !translation.sessions());
        return FlinkErrors.translating(
                translation.sql(), () -> flink.explainSql(translation.sql().toString()));
    }

    private String stored(ExplainContext explain, List<List<@Nullable Object>> rows) {
        String id = Words.text(explain.identifier());
        StoredQuery query = call.services()
                .metastore()
                .queries
                .find(id)
                .orElseThrow(() -> new SqlError(
                        explain.identifier(),
                        "no persistent query has the ID " + Values.shown(id) + "; see SHOW QUERIES"));
        call.access().requireManages(query.id(), query.ownerPrincipal());
        PersistentQueries.Report report = call.services().persistent().report(query);
        rows.add(row("id", query.id()));
        if (query.owner() != null) {
            rows.add(row("owner", query.ownerPrincipal()));
        }
        rows.add(row("state", report.state()));
        rows.add(row("error", report.error()));
        rows.add(row("statement", query.statement()));
        rows.add(row("group", call.services().persistent().group(query)));
        rows.add(row(
                "checkpoint",
                report.checkpointMs() == 0
                        ? null
                        : Instant.ofEpochMilli(report.checkpointMs()).toString()));
        rows.add(row("read", Long.toString(report.progress().read())));
        rows.add(row("written", Long.toString(report.progress().written())));
        rows.add(row("skipped", Long.toString(report.progress().skipped())));
        rows.add(row("late", Long.toString(report.progress().late())));
        rows.add(row("input gaps", Long.toString(report.progress().gaps())));
        Optional.ofNullable(report.progress().note()).ifPresent(note -> rows.add(row("note", note)));
        report.progress().reasons().forEach(reason -> rows.add(row("skipped record", reason)));
        return call.services()
                .planner()
                .restore(query, call.relations(), query.configuration())
                .explain();
    }
}
