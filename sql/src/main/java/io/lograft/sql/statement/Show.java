package io.lograft.sql.statement;

import static io.lograft.sql.statement.Call.row;

import io.lograft.base.text.Values;
import io.lograft.service.command.CommandFailure;
import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.TopicCatalog;
import io.lograft.sql.engine.PersistentQueries;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.DescribeContext;
import io.lograft.sql.grammar.DialectParser.ShowContext;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Functions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** SHOW and DESCRIBE. */
record Show(Call call) {
    private static final List<String> RELATION_COLUMNS = List.of("name", "kind", "topic", "key_format", "value_format");

    void show(ShowContext show) throws IOException, CommandFailure {
        if ((show.SOURCE() != null || show.SINK() != null) && show.what.getType() != DialectParser.CONNECTORS) {
            throw new SqlError(show, "SOURCE and SINK apply only to SHOW CONNECTORS");
        }
        switch (show.what.getType()) {
            case DialectParser.TOPICS -> topics(show.ALL() != null);
            case DialectParser.STREAMS -> call.table(RELATION_COLUMNS, declared(Relation.Kind.STREAM));
            case DialectParser.TABLES -> tables();
            case DialectParser.QUERIES -> queries();
            case DialectParser.PROPERTIES -> properties();
            case DialectParser.FUNCTIONS -> functions();
            case DialectParser.TYPES ->
                call.table(
                        List.of("name", "type"),
                        call.services().metastore().types.all().stream()
                                .map(type -> row(type.name(), Types.shown(Types.parse(type.type()))))
                                .toList());
            case DialectParser.VARIABLES ->
                call.table(
                        List.of("name", "value"),
                        call.session().variables().entrySet().stream()
                                .map(variable -> row(variable.getKey(), variable.getValue()))
                                .toList());
            default -> new Connectors(call).show(show);
        }
    }

    private List<String> topicNames(boolean internal) {
        return call.access().visible(call.services().topics().names(), name -> name).stream()
                .filter(name -> internal || !name.startsWith("_lograft-sql-"))
                .toList();
    }

    private void topics(boolean internal) throws IOException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        new TreeMap<>(call.services().topics().describe(topicNames(internal)))
                .forEach((name, topic) -> rows.add(row(
                        name,
                        topic.partitions().size(),
                        topic.partitions().get(0).replicas().size())));
        call.table(List.of("name", "partitions", "replicas"), rows);
    }

    private List<List<@Nullable Object>> declared(Relation.Kind kind) {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (Relation relation :
                call.access().visible(call.services().metastore().relations.all(), Relation::topic)) {
            if (relation.kind() == kind) {
                rows.add(row(
                        relation.name(),
                        kind,
                        relation.topic(),
                        relation.keys().isEmpty() ? null : relation.key().format(),
                        relation.value().format()));
            }
        }
        return rows;
    }

    /** Also the topics, unless a declaration has taken their name. */
    private void tables() throws IOException {
        Metastore metastore = call.services().metastore();
        List<List<@Nullable Object>> rows = declared(Relation.Kind.TABLE);
        if (call.access().isAdministrator()) {
            metastore
                    .flinkObjects
                    .all()
                    .forEach(object -> rows.add(
                            row(object.name(), object.query() == null ? "FLINK TABLE" : "VIEW", null, null, null)));
        }
        topicNames(false).stream()
                .filter(topic -> metastore.relations.find(topic).isEmpty()
                        && metastore.flinkObjects.find(topic).isEmpty())
                .forEach(topic -> rows.add(row(topic, Relation.Kind.TOPIC, topic, null, null)));
        call.table(RELATION_COLUMNS, rows);
    }

    private void queries() throws IOException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (PersistentQueries.Report report : call.services().persistent().reports()) {
            if (!call.access().manages(report.query().ownerPrincipal())) {
                continue;
            }
            rows.add(row(
                    report.query().id(),
                    "PERSISTENT",
                    report.state(),
                    report.query().sink(),
                    report.progress().read(),
                    report.progress().skipped(),
                    report.progress().late(),
                    report.error(),
                    report.query().statement()));
        }
        call.services().transients().all().stream()
                .filter(query -> call.access().manages(query.owner()))
                .forEach(query -> rows.add(row(
                        query.id(),
                        query.isPush() ? "PUSH" : "BOUNDED",
                        "RUNNING",
                        null,
                        null,
                        null,
                        null,
                        null,
                        query.statement())));
        call.table(List.of("id", "type", "state", "sink", "read", "skipped", "late", "error", "statement"), rows);
    }

    private void properties() throws IOException {
        Map<String, String> properties = call.services().planner().defaults();
        // The operator's other options may hold credentials.
        properties
                .keySet()
                .removeIf(name -> !name.matches(
                        "table\\..*|parallelism\\.default|execution\\.checkpointing\\.(interval|timeout)"));
        properties.putAll(call.session().effective());
        List<List<@Nullable Object>> rows = new ArrayList<>();
        properties.forEach((name, value) -> rows.add(row(name, value)));
        call.table(List.of("name", "value"), rows);
    }

    private void functions() throws IOException {
        Set<String> names = Functions.names(List.of(call.services()
                .planner()
                .open(call.session().setup(), call.relations(), TopicCatalog.Range.ALL, Map.of())
                .listFunctions()));
        List<List<@Nullable Object>> rows = new ArrayList<>();
        names.forEach(name -> rows.add(row(name)));
        call.table(List.of("name"), rows);
    }

    void describe(DescribeContext describe) throws IOException {
        String name = Words.text(describe.objectName());
        Optional<Relation> found = call.relations().find(name);
        if (found.isEmpty()) {
            if (call.session().setup().isEmpty()
                    && call.services().metastore().flinkObjects.find(name).isEmpty()) {
                throw new SqlError(describe.objectName(), "Object " + Values.shown(name) + " not found");
            }
            new FlinkStatement(call).execute();
            return;
        }
        Relation relation = found.get();
        List<List<@Nullable Object>> rows = new ArrayList<>();
        relation.columns()
                .forEach(column -> rows.add(row(column.name(), Types.shown(column.logicalType()), column.role())));
        if (!describe.EXTENDED().isEmpty()) {
            relation.pseudocolumns().stream()
                    .filter(column -> !column.isInternal())
                    .forEach(column ->
                            rows.add(row(column, Types.shown(column.dataType().getLogicalType()), "PSEUDOCOLUMN")));
        }
        call.table(List.of("name", "type", "part"), rows);
        if (!describe.EXTENDED().isEmpty()) {
            details(relation);
        }
    }

    private void details(Relation relation) throws IOException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        rows.add(row("kind", relation.kind()));
        rows.add(row("topic", relation.topic()));
        rows.add(row("key_format", relation.key().format()));
        rows.add(row("value_format", relation.value().format()));
        rows.add(row(
                "timestamp", relation.time() == null ? null : relation.time().column()));
        // The statement may name other topics.
        rows.add(row("statement", call.access().manages(relation.owner()) ? relation.statement() : null));
        if (relation.owner() != null) {
            rows.add(row("owner", relation.owner()));
        }
        call.services().metastore().queries.all().stream()
                .filter(query -> call.access().manages(query.ownerPrincipal()))
                .filter(query -> query.reads(relation.name()) || query.writes(relation.name()))
                .forEach(query -> rows.add(row(query.writes(relation.name()) ? "written by" : "read by", query.id())));
        call.table(List.of("property", "value"), rows);
    }
}
