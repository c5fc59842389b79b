package io.lograft.sql.statement;

import io.lograft.sql.catalog.Topics;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.grammar.DialectParser.ColumnListContext;
import io.lograft.sql.grammar.DialectParser.InsertQueryContext;
import io.lograft.sql.grammar.DialectParser.ObjectNameContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Trailing;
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
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.table.api.TableResult;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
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
        Optional<InsertColumns> target = call.relations()
                .find(Words.text(insert.objectName()))
                .map(found -> InsertColumns.of(found, insert.columnList()));
        Optional<Translation> timed = target.flatMap(
                found -> found.sink().table() ? timedChanges(insert, found) : timedRecords(insert, found));
        if (timed.isPresent()) {
            into(insert, target.orElseThrow(), timed.get());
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

    /** The query as that of a derived stream. That cannot have a window, whose rows Flink's own INSERT takes with a column list or in batch mode. */
    private Optional<Translation> timedRecords(InsertQueryContext insert, InsertColumns target) {
        boolean windowed = selects(insert).anyMatch(select -> !select.window().isEmpty());
        if (windowed && (insert.columnList() != null || call.session().isBatch())) {
            return Optional.empty();
        }
        return Optional.of(QueryTranslator.translate(
                insert.topQuery(), Target.STREAM, call.context().filling(target.listed())));
    }

    private static Stream<SelectContext> selects(InsertQueryContext insert) {
        return insert.topQuery().query().term().stream().flatMap(term -> Stream.ofNullable(term.select()));
    }

    /** The query as that of a derived table, if that has this table's key, and the time of each change or a stream's deletions. Flink's own INSERT takes the others. */
    private Optional<Translation> timedChanges(InsertQueryContext insert, InsertColumns target) {
        Relation table = target.sink();
        Topics topics = call.services().topics();
        boolean expires =
                topics.config(table.topic(), "cleanup.policy").orElse("").contains("delete")
                        && !topics.config(table.topic(), "retention.ms").equals(Optional.of("-1"));
        Context context = call.context().filling(target.filled()).withExpiringResult(expires);
        try {
            Translation translation = QueryTranslator.translate(insert.topQuery(), Target.TABLE, context);
            TableChanges changes = translation.result().changes();
            boolean upserts = changes == TableChanges.UPSERTS
                    || translation.result().trailing().contains(Trailing.TOMBSTONE);
            return Optional.of(translation)
                    .filter(found -> upserts
                            || (changes != TableChanges.OTHER
                                    && hasKeyOf(target, new PersistentPlan(call, found).columns())));
        } catch (SqlError notDerivable) {
            return Optional.empty();
        }
    }

    /** A cast could give two rows one key. */
    private static boolean hasKeyOf(InsertColumns target, List<Column> columns) {
        return target.keepsKey(columns)
                && IntStream.range(0, columns.size())
                        .filter(i -> columns.get(i).role() == Column.Role.KEY)
                        .allMatch(i -> columns.get(i)
                                .logicalType()
                                .equals(target.filled().get(i).logicalType()));
    }

    /** Unlike Flink's own INSERT, this keeps each record's time and key. */
    private void into(InsertQueryContext insert, InsertColumns target, Translation translation) throws IOException {
        Relation sink = target.sink();
        if (call.session().isBatch()) {
            PersistentPlan plan = checkedPlan(insert, target, translation);
            plan.prepareToWrite(sink);
            call.notices(translation);
            runOnce(translation.sql(), translation, sink.name(), flink -> plan.startOnce(flink, target));
            return;
        }
        String id;
        List<String> warnings;
        synchronized (call.services().metastore()) {
            PersistentPlan plan = checkedPlan(insert, target, translation);
            String compiled = plan.into(target);
            plan.register();
            id = call.services().persistent().reserve("INSERT", sink.name());
            warnings = plan.start(id, sink.name(), null, compiled);
        }
        report(id, warnings);
    }

    private PersistentPlan checkedPlan(InsertQueryContext insert, InsertColumns target, Translation translation) {
        Relation sink = target.sink();
        if (sink.kind() != Relation.Kind.TOPIC
                && !call.services().metastore().relations.find(sink.name()).equals(Optional.of(sink))) {
            throw new SqlError(
                    insert.objectName(), sink.name() + " has just been dropped or replaced; check it, and try again");
        }
        PersistentPlan plan = new PersistentPlan(call, translation);
        List<Column> columns = plan.columns();
        if (columns.size() != target.filled().size()) {
            throw new SqlError(
                    insert.topQuery(),
                    "the query has " + columns.size() + " columns, but "
                            + (insert.columnList() == null ? sink.name() : "the list") + " has "
                            + target.filled().size());
        }
        if (selects(insert).anyMatch(select -> !select.partitions.isEmpty()) && !target.keepsKey(columns)) {
            throw new SqlError(
                    insert.topQuery(), "PARTITION BY must give the key columns of " + sink.name() + "; see DESCRIBE");
        }
        return plan;
    }

    /** @param once whether it has an end even outside batch mode */
    void execute(Sql insert, Translation translation, boolean once) throws IOException {
        String name;
        String id;
        List<String> warnings;
        synchronized (call.services().metastore()) {
            PersistentPlan plan = new PersistentPlan(call, translation);
            SinkModifyOperation operation = plan.parse(insert);
            ContextResolvedTable sink = operation.getContextResolvedTable();
            name = sink.getIdentifier().getObjectName();
            PersistentPlan.relation(sink).ifPresent(plan::prepareToWrite);
            if (once || call.session().isBatch()) {
                id = "";
                warnings = List.of();
            } else {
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
        runOnce(insert, translation, name, flink -> {
            var operation = (SinkModifyOperation)
                    flink.getParser().parse(insert.toString()).get(0);
            // The name may have been declared again since the lock was released.
            PersistentPlan.relation(operation.getContextResolvedTable())
                    .ifPresent(relation -> InsertValues.requireWritable(relation, call.access()));
            return flink.executeInternal(operation);
        });
    }

    private void runOnce(
            Sql sql, Translation translation, String sink, Function<TableEnvironmentInternal, TableResult> start)
            throws IOException {
        try (TransientQueries.Query admitted = call.admit(false)) {
            call.services().runner().insert(call.request(translation, admitted), sql, sink, start, call.out());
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
