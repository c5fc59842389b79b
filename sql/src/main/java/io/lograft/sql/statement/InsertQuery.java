package io.lograft.sql.statement;

import io.lograft.sql.catalog.Topics;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.grammar.DialectParser.ColumnListContext;
import io.lograft.sql.grammar.DialectParser.InsertQueryContext;
import io.lograft.sql.grammar.DialectParser.ObjectNameContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Context;
import io.lograft.sql.translate.KsqlDbLimits;
import io.lograft.sql.translate.QueryTranslator;
import io.lograft.sql.translate.QueryTranslator.Target;
import io.lograft.sql.translate.TableChanges;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.flink.table.catalog.ContextResolvedTable;
import org.apache.flink.table.operations.SinkModifyOperation;
import org.jspecify.annotations.Nullable;

/** INSERT INTO ... SELECT: a persistent query, or in batch mode one run over the existing records. */
record InsertQuery(Call call) {
    void execute(InsertQueryContext insert) throws IOException {
        if (call.session().dialect().enforcesKsqlDbLimits()
                && call.relations()
                        .find(Words.text(insert.objectName()))
                        .filter(Relation::table)
                        .isPresent()) {
            throw KsqlDbLimits.refusal(insert, "INSERT INTO ... SELECT into a table");
        }
        Optional<Relation> sink = call.relations()
                .find(Words.text(insert.objectName()))
                .filter(found -> insert.columnList() == null && !call.session().isBatch());
        Optional<Translation> timed = sink.flatMap(found -> found.table()
                ? timedChanges(insert, found)
                : Optional.of(QueryTranslator.translate(insert.topQuery(), Target.STREAM, call.context())));
        if (timed.isPresent()) {
            into(insert, sink.orElseThrow(), timed.get());
            return;
        }
        Translation translation = QueryTranslator.translate(insert.topQuery(), Target.EXTERNAL, call.context());
        execute(
                Sql.join(List.of(target(insert.objectName(), insert.columnList()), translation.sql())),
                translation,
                false);
    }

    Sql target(ObjectNameContext name, @Nullable ColumnListContext columns) {
        return Sql.of(
                name,
                "INSERT INTO",
                QueryTranslator.standalone(name, call.context()),
                columns == null ? Sql.EMPTY : QueryTranslator.standalone(columns, call.context()));
    }

    /** The query as that of a derived table, if that has this table's key and the time of each change. Flink's own INSERT takes the others. */
    private Optional<Translation> timedChanges(InsertQueryContext insert, Relation table) {
        Topics topics = call.services().topics();
        boolean expires =
                topics.config(table.topic(), "cleanup.policy").orElse("").contains("delete")
                        && !topics.config(table.topic(), "retention.ms").equals(Optional.of("-1"));
        Context context = call.context().filling(table).withExpiringResult(expires);
        try {
            Translation translation = QueryTranslator.translate(insert.topQuery(), Target.TABLE, context);
            return Optional.of(translation)
                    .filter(found -> found.result().changes() != TableChanges.OTHER
                            && hasKeyOf(table, new PersistentPlan(call, found).columns()));
        } catch (SqlError notDerivable) {
            return Optional.empty();
        }
    }

    /** A cast could give two rows one key. */
    private static boolean hasKeyOf(Relation table, List<Column> columns) {
        return columns.size() == table.columns().size()
                && IntStream.range(0, columns.size()).allMatch(i -> {
                    Column wanted = table.columns().get(i);
                    return columns.get(i).role() == wanted.role()
                            && (wanted.role() != Column.Role.KEY
                                    || columns.get(i).logicalType().equals(wanted.logicalType()));
                });
    }

    /** Unlike Flink's own INSERT, this keeps each record's time and key. */
    private void into(InsertQueryContext insert, Relation sink, Translation translation) throws IOException {
        String id;
        List<String> warnings;
        synchronized (call.services().metastore()) {
            if (sink.kind() != Relation.Kind.TOPIC
                    && !call.services().metastore().relations.find(sink.name()).equals(Optional.of(sink))) {
                throw new SqlError(
                        insert.objectName(),
                        sink.name() + " has just been dropped or replaced; check it, and try again");
            }
            PersistentPlan plan = new PersistentPlan(call, translation);
            List<Column> columns = plan.columns();
            if (columns.size() != sink.columns().size()) {
                throw new SqlError(
                        insert.topQuery(),
                        "the query has " + columns.size() + " columns, but " + sink.name() + " has "
                                + sink.columns().size());
            }
            boolean partitioned = insert.topQuery().query().term().stream()
                    .anyMatch(term ->
                            term.select() != null && !term.select().partitions.isEmpty());
            if (partitioned
                    && !IntStream.range(0, columns.size())
                            .allMatch(i -> (columns.get(i).role() == Column.Role.KEY)
                                    == (sink.columns().get(i).role() == Column.Role.KEY))) {
                throw new SqlError(
                        insert.topQuery(),
                        "PARTITION BY must give the key columns of " + sink.name() + "; see DESCRIBE");
            }
            String compiled = plan.into(sink);
            plan.register();
            id = call.services().persistent().reserve("INSERT", sink.name());
            warnings = plan.start(id, sink.name(), null, compiled);
        }
        report(id, warnings);
    }

    /** @param once whether it has an end even outside batch mode */
    void execute(Sql insert, Translation translation, boolean once) throws IOException {
        String id;
        List<String> warnings;
        synchronized (call.services().metastore()) {
            PersistentPlan plan = new PersistentPlan(call, translation);
            SinkModifyOperation operation = plan.parse(insert);
            ContextResolvedTable sink = operation.getContextResolvedTable();
            PersistentPlan.relation(sink).ifPresent(plan::prepareToWrite);
            if (once || call.session().isBatch()) {
                id = "";
                warnings = List.of();
            } else {
                String name = sink.getIdentifier().getObjectName();
                String compiled = plan.compile(insert, operation);
                plan.register();
                id = call.services().persistent().reserve("INSERT", name);
                warnings = plan.start(id, name, null, compiled);
            }
        }
        if (!id.isEmpty()) {
            report(id, warnings);
            return;
        }
        try (TransientQueries.Query admitted = call.admit(false)) {
            // The name may have been declared again since the lock was released.
            Consumer<ContextResolvedTable> checkSink = sink -> PersistentPlan.relation(sink)
                    .ifPresent(relation -> InsertValues.requireWritable(relation, call.access()));
            call.services().runner().insert(call.request(translation, admitted), insert, checkSink, call.out());
        }
        call.out().message("inserted");
    }

    private void report(String id, List<String> warnings) throws IOException {
        for (String warning : warnings) {
            call.out().warning(warning);
        }
        call.out().message("created query " + id);
    }
}
