package io.lograft.sql.statement;

import io.lograft.sql.catalog.TopicCatalog;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.engine.FlinkOperations;
import io.lograft.sql.engine.Planner;
import io.lograft.sql.engine.PlannerRules;
import io.lograft.sql.engine.Session;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.format.JsonWriter;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.apache.flink.table.api.internal.TableResultInternal;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.operations.CreateTableASOperation;
import org.apache.flink.table.operations.Operation;
import org.apache.flink.table.types.logical.RowType;

/** A statement in Flink's own SQL. Only a trailing {@code EMIT CHANGES [LIMIT n]} is taken off it. */
record FlinkStatement(Call call) {
    private static final Set<String> DIFFERENT_IN_FLINK = Set.of(
            "AVG",
            "CONCAT",
            "FROM_UNIXTIME",
            "GREATEST",
            "LEAST",
            "REGEXP_EXTRACT",
            "REGEXP_EXTRACT_ALL",
            "STDDEV_POP",
            "STDDEV_SAMP",
            "UNIX_TIMESTAMP",
            "VAR_POP",
            "VAR_SAMP");

    /** Returns the session for the following statements. */
    Session execute() throws IOException {
        Statement statement = call.statement();
        int end = statement.tokens().size();
        int emit = end - (statement.word(end - 2).equals("LIMIT") ? 4 : 2);
        boolean push = statement.isQuery()
                && statement.word(emit).equals("EMIT")
                && statement.word(emit + 1).equals("CHANGES");
        OptionalLong limit = push && emit + 2 < end
                ? OptionalLong.of(Words.count(statement.tokens().get(end - 1)))
                : OptionalLong.empty();
        Translation translation = Translation.verbatim(statement.verbatim(push ? emit : end), limit, push)
                .withOperators(
                        call.session().isFlinkSql() ? Map.of(PlannerRules.JOINS_CURRENT_ROWS.key(), "true") : Map.of());
        if (!call.access().isAdministrator()) {
            // A mistyped statement is reported as such.
            Planner.checkSyntax(translation.sql());
        }
        call.access().useAdministration("a statement in Flink's own SQL");
        Optional<Sql> view = new View(call).translate();
        if (view.isEmpty()) {
            warnOfMeaning();
        }
        if (statement.word(0).equals("INSERT")) {
            if (limit.isPresent()) {
                throw new SqlError(
                        statement.tokens().get(emit + 2), "a persistent query cannot have a LIMIT; remove it");
            }
            new InsertQuery(call).execute(translation.sql(), translation, false);
            return call.session();
        }
        try (TransientQueries.Query admitted = call.admit(push)) {
            if (!statement.isQuery()) {
                return executeWithoutJob(view.map(sql -> Translation.verbatim(sql, OptionalLong.empty(), false))
                        .orElse(translation));
            }
            call.services().runner().run(call.request(translation, admitted), call.out());
            return call.session();
        }
    }

    private void warnOfMeaning() throws IOException {
        Statement statement = call.statement();
        List<String> different = IntStream.range(0, statement.tokens().size())
                .filter(i -> statement.word(i + 1).equals("(") && DIFFERENT_IN_FLINK.contains(statement.word(i)))
                .mapToObj(statement::word)
                .distinct()
                .toList();
        if (!different.isEmpty() && !call.session().isFlinkSql()) {
            call.out().warning("this is read as Flink SQL, with Flink's meaning of " + String.join(", ", different));
        }
    }

    private Session executeWithoutJob(Translation translation) throws IOException {
        Sql sql = translation.sql();
        var planner = call.services().planner();
        TableEnvironmentInternal flink = planner.open(
                call.session().setup(),
                call.relations(),
                TopicCatalog.Range.ALL,
                planner.options(call.session(), translation));
        Operation operation = FlinkErrors.translating(
                sql, () -> flink.getParser().parse(sql.toString()).get(0));
        boolean temporary = FlinkOperations.affectsOnlySession(operation);
        boolean listing = FlinkOperations.isListing(operation);
        if (operation instanceof CreateTableASOperation) {
            throw new SqlError(
                    "Flink's CREATE TABLE ... AS is not supported; create the table or a view, then use INSERT INTO");
        }
        if (!temporary && !listing && !FlinkOperations.isDefinition(operation)) {
            throw new SqlError(call.statement().word(0)
                    + " is not supported in this form; docs/sql/reference.md lists the statements");
        }
        Session session = temporary ? call.session().withSetup(sql.toString()) : call.session();
        TableResultInternal result = FlinkErrors.translating(sql, () -> flink.executeInternal(operation));
        if (!listing) {
            call.out().message("done");
            return session;
        }
        RowType type =
                (RowType) result.getResolvedSchema().toSourceRowDataType().getLogicalType();
        JsonWriter writer = new JsonWriter(type);
        call.out().columns(null, false, type);
        for (Iterator<RowData> rows = result.collectInternal(); rows.hasNext(); ) {
            call.out().row(writer.write(rows.next()), false);
        }
        return session;
    }
}
