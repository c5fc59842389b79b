package io.lograft.sql.statement;

import io.lograft.base.text.Values;
import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.catalog.TopicCatalog;
import io.lograft.sql.catalog.TopicTimes;
import io.lograft.sql.catalog.Topics;
import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.format.AvroCodec;
import io.lograft.sql.format.RecordEncoder;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Trailing;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.TableChanges;
import io.lograft.sql.translate.Translation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelShuttle;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.flink.table.api.CompiledPlan;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.api.Table;
import org.apache.flink.table.api.TableDescriptor;
import org.apache.flink.table.api.TablePipeline;
import org.apache.flink.table.api.TableResult;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.apache.flink.table.catalog.ContextResolvedTable;
import org.apache.flink.table.operations.QueryOperation;
import org.apache.flink.table.operations.SinkModifyOperation;
import org.apache.flink.table.planner.operations.PlannerQueryOperation;
import org.apache.flink.table.planner.plan.schema.TableSourceTable;
import org.jspecify.annotations.Nullable;

/** Compiles a persistent query and starts it. Hold the metastore's lock from the translation to the start. */
final class PersistentPlan {
    private static final String NULL_KEYS_ENFORCER = "table.exec.sink.not-null-enforcer";

    private final Call call;
    private final Translation translation;
    private final Map<String, String> options;
    private final TableEnvironmentInternal flink;
    private final List<Relation> sources = new ArrayList<>();
    private @Nullable Table result;
    private @Nullable RecordEncoder encoder;
    /** Null if the sink is one of Flink's own tables. */
    private @Nullable String topic;
    /** Whether each record that the query writes has the time of its cause. Flink's own INSERT gives it the time of writing. */
    private boolean timed;

    PersistentPlan(Call call, Translation translation) {
        this.call = call;
        this.translation = translation;
        options = call.services().planner().options(call.session(), translation);
        flink = call.services()
                .planner()
                .open(call.session().setup(), call.relations(), call.session().pushRange(), options);
    }

    /** The result's columns as a relation stores them. */
    List<Column> columns() {
        List<Column> columns = result().getResolvedSchema().getColumns().stream()
                .filter(column -> translation.result().trailing().stream()
                        .noneMatch(trailing -> trailing.column.equals(column.getName())))
                .map(column -> Column.of(
                        column.getName(),
                        Types.stored(column.getDataType().getLogicalType()),
                        translation.result().keys().stream().anyMatch(column.getName()::equalsIgnoreCase)
                                ? Column.Role.KEY
                                : Column.Role.VALUE))
                .toList();
        for (String key : translation.result().keys()) {
            if (columns.stream().noneMatch(column -> column.name().equalsIgnoreCase(key))) {
                throw new SqlError(Values.shown(key) + " is part of the key; add it to the select list");
            }
        }
        return columns;
    }

    /** The plan that writes the result to the relation. */
    String into(Relation sink) {
        return into(new InsertColumns(sink, List.of()));
    }

    String into(InsertColumns target) {
        Relation sink = target.sink();
        Table rows = result();
        prepareToWrite(sink);
        String plan = FlinkErrors.translating(
                translation.sql(), () -> runnable(pipeline(rows, target).compilePlan()));
        timed = timesRecords(sink)
                && !(TopicTimes.passesDeletions(plan)
                        && sources.stream()
                                .map(Relation::topic)
                                .anyMatch(call.services().times()::isUntimed));
        return plan;
    }

    /** Starts a job that writes the same records once, in an environment in batch mode. Call {@link #prepareToWrite} first. */
    TableResult startOnce(TableEnvironmentInternal batch, InsertColumns target) {
        if (target.sink().table()) {
            batch.getConfig().set(NULL_KEYS_ENFORCER, "DROP");
        }
        return pipeline(batch.sqlQuery(translation.sql().toString()), target).execute();
    }

    private TablePipeline pipeline(Table query, InsertColumns target) {
        Relation sink = target.sink();
        boolean byRole = target.listed().isEmpty() && call.session().dialect().matchesInsertedColumnsByRole();
        Table rows = target.arrange(
                query, byRole ? byRole(sink) : columns(), translation.result().trailing());
        Schema.Builder schema = TopicCatalog.columns(sink);
        for (Trailing trailing : translation.result().trailing()) {
            schema.column(trailing.column, trailing.source.dataType());
        }
        TableDescriptor.Builder descriptor = TableDescriptor.forConnector(RelationFactory.IDENTIFIER)
                .schema(schema.build())
                .option(RelationFactory.RELATION, Json.write(sink))
                .option(RelationFactory.USES_TIMESTAMP_COLUMN, sink.time() != null)
                .option(
                        RelationFactory.NULL_KEYS,
                        call.session().dialect().writesKeysOfNulls()
                                && translation.result().partitioned())
                .option(RelationFactory.FUTURE_MS, futureMs(sink.topic()));
        // If Flink cannot derive the key, it deletes a row before each update, and a reader could find the row missing.
        if (translation.result().changes().keepsEveryRow() && !translation.sessions()) {
            descriptor.option(RelationFactory.ROWS_STAY, true);
        }
        return rows.insertInto(descriptor.build());
    }

    private boolean timesRecords(Relation sink) {
        Translation.Result records = translation.result();
        return sink.table()
                ? records.changes() == TableChanges.UPSERTS
                : records.trailing().contains(Trailing.TIME) || sink.time() != null;
    }

    /** The result's columns in the sink's order. ksqlDB matches key columns with key columns, and value columns with value columns. */
    private List<Column> byRole(Relation sink) {
        List<Column> unmatched = new ArrayList<>(columns());
        List<Column> ordered = new ArrayList<>();
        for (Column wanted : sink.columns()) {
            Column next = unmatched.stream()
                    .filter(column -> column.role() == wanted.role())
                    .findFirst()
                    .orElseThrow(() -> new SqlError("the query has no " + wanted.role() + " column for " + wanted.name()
                            + " of " + sink.name() + "; see DESCRIBE, and PARTITION BY"));
            unmatched.remove(next);
            ordered.add(next);
        }
        return ordered;
    }

    /** How far ahead the topic lets a record's time be. One that a statement creates has no limit. */
    private long futureMs(String name) {
        Topics topics = call.services().topics();
        return topics.describe(name)
                .flatMap(exists -> topics.config(name, "message.timestamp.after.max.ms"))
                .map(Long::valueOf)
                .orElse(Long.MAX_VALUE);
    }

    /** Throws {@code SqlError} unless it is an INSERT with one sink. */
    SinkModifyOperation parse(Sql insert) {
        if (FlinkErrors.translating(
                        insert, () -> flink.getParser().parse(insert.toString()).get(0))
                instanceof SinkModifyOperation operation) {
            noteSources(operation.getChild());
            return operation;
        }
        throw new SqlError("this form of INSERT is not supported");
    }

    String compile(Sql insert, SinkModifyOperation operation) {
        return FlinkErrors.translating(insert, () -> runnable(flink.compilePlan(List.of(operation))));
    }

    /** Flink refuses some expressions only when it generates their code, and a query with one could never start. */
    private static String runnable(CompiledPlan plan) {
        String json = plan.asJsonString();
        var unused = plan.explain();
        return json;
    }

    void prepareToWrite(Relation sink) {
        InsertValues.requireWritable(sink, call.access());
        if (sink.value().avroSchema() != null
                && !AvroCodec.acceptsNulls(sink.value().avroSchema())) {
            throw new SqlError(
                    "one NULL would stop this query; make every field of value_avro_schema a union with null, or omit it");
        }
        topic = sink.topic();
        encoder = new RecordEncoder(sink, call.services().topics().registry());
        encoder.requireAnyRowFits();
        if (sink.table()) {
            // As in KSQL, a row whose key is NULL is not stored.
            options.put(NULL_KEYS_ENFORCER, "DROP");
            flink.getConfig().set(NULL_KEYS_ENFORCER, "DROP");
        }
        if (sources.stream().anyMatch(source -> source.topic().equals(sink.topic()))) {
            throw new SqlError(
                    "the query would read its own results from the topic " + sink.topic() + "; write to another");
        }
    }

    /** Registers the sink's schemas, so that an incompatible one fails the statement and not the query. Call it before the statement's other effects. */
    void register() {
        requireUnjoined();
        if (encoder != null) {
            encoder.register();
        }
    }

    private void requireUnjoined() {
        if (topic != null && !timed) {
            call.services()
                    .times()
                    .requireUnjoined(topic, call.services().transients().joins());
        }
    }

    /** Call it once the sink's topic exists, and before the query is stored. */
    void noteTimes() {
        TopicTimes times = call.services().times();
        synchronized (times) {
            requireUnjoined();
            if (topic != null) {
                times.noteWriter(topic, timed);
            }
        }
    }

    /** Returns the warnings for the client. */
    List<String> start(String id, String sink, @Nullable Relation created, String plan) {
        List<String> warnings = new ArrayList<>(translation.notices());
        warnings.addAll(call.relations().notices());
        if (call.session().pushRange() == TopicCatalog.Range.NEW
                && sources.stream()
                        .anyMatch(source -> !source.table() && !call.relations().isEmpty(source.topic()))) {
            warnings.add(
                    "the query reads only new records; to include existing ones, first SET 'auto.offset.reset' = 'earliest'");
        }
        noteTimes();
        call.services()
                .persistent()
                .add(stored(id, sink, created, plan))
                .ifPresent(error -> warnings.add("the query cannot start yet: " + error));
        return warnings;
    }

    StoredQuery stored(String id, String sink, @Nullable Relation created, String plan) {
        // The optimizer may have chosen the session's grace period, and a stored plan is not optimized again.
        flink.getConfig()
                .getOptional(RelationFactory.GRACE)
                .ifPresent(grace -> options.put(RelationFactory.GRACE.key(), grace.toMillis() + " ms"));
        return new StoredQuery(
                id,
                call.statement().text(),
                sources.stream().map(Relation::name).toList(),
                sink,
                created,
                plan,
                options,
                call.session().setup(),
                StoredQuery.Phase.ACTIVE,
                call.access().owner());
    }

    /** The relations that Flink's tree scans, also through views. */
    private void noteSources(QueryOperation query) {
        ((PlannerQueryOperation) query).getCalciteTree().accept(new RelHomogeneousShuttle() {
            @Override
            public RelNode visit(RelNode node) {
                if (node.getTable() instanceof TableSourceTable table) {
                    relation(table.contextResolvedTable())
                            .filter(source -> !sources.contains(source))
                            .ifPresent(sources::add);
                }
                RelShuttle shuttle = this;
                node.accept(new RexShuttle() {
                    @Override
                    public RexNode visitSubQuery(RexSubQuery subquery) {
                        subquery.rel.accept(shuttle);
                        return super.visitSubQuery(subquery);
                    }
                });
                return super.visit(node);
            }
        });
    }

    /** Empty for one of Flink's own tables. */
    static Optional<Relation> relation(ContextResolvedTable table) {
        return Optional.ofNullable(table.getTable().getOptions().get(RelationFactory.RELATION.key()))
                .map(json -> Json.read(json, Relation.class));
    }

    private Table result() {
        if (result == null) {
            result = FlinkErrors.translating(
                    translation.sql(), () -> flink.sqlQuery(translation.sql().toString()));
            noteSources(result.getQueryOperation());
        }
        return result;
    }
}
