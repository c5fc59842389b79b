package io.lograft.sql.statement;

import io.lograft.base.text.Values;
import io.lograft.service.access.Right;
import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.Topics;
import io.lograft.sql.format.RecordDecoder;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.CreateContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Context;
import io.lograft.sql.translate.KsqlDbLimits;
import io.lograft.sql.translate.QueryTranslator;
import io.lograft.sql.translate.QueryTranslator.Target;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;

/** CREATE STREAM and CREATE TABLE, with or without AS SELECT. Everything is checked before anything is changed. */
final class Create {
    private static final int NAME_LENGTH_MAX = 249;

    private final Call call;
    private final CreateContext create;
    private final Metastore metastore;
    private final Topics topics;
    private final String name;
    private final boolean table;
    private final WithClause with;

    Create(Call call, CreateContext create) {
        this.call = call;
        this.create = create;
        metastore = call.services().metastore();
        topics = call.services().topics();
        name = Words.text(create.identifier());
        table = create.kind.getType() == DialectParser.TABLE;
        with = new WithClause(create.properties(), call.session().dialect());
    }

    void execute() throws IOException {
        if (name.length() > NAME_LENGTH_MAX || name.isBlank()) {
            throw new SqlError(create.identifier(), "a name has 1 to " + NAME_LENGTH_MAX + " characters");
        }
        if (with.dialect().enforcesKsqlDbLimits()
                && create.REPLACE() != null
                && (create.SOURCE() != null
                        || metastore
                                .relations
                                .find(name)
                                .filter(Relation::readOnly)
                                .isPresent())) {
            throw KsqlDbLimits.refusal(create, "OR REPLACE of a SOURCE");
        }
        List<String> warnings = new ArrayList<>();
        String message;
        // Nothing is written to the client under the lock, because the client may not read.
        synchronized (metastore) {
            if (isTaken()) {
                message = name + " already exists";
            } else {
                message = create.topQuery() == null ? declare(warnings) : derive(warnings);
            }
        }
        for (String warning : warnings) {
            call.out().warning(warning);
        }
        call.out().message(message);
    }

    private boolean isTaken() {
        Optional<Relation> existing = metastore.relations.find(name);
        if (existing.isEmpty() && metastore.flinkObjects.find(name).isEmpty()) {
            return false;
        }
        if (create.ifNotExists() != null) {
            return true;
        }
        if (create.REPLACE() == null || existing.isEmpty()) {
            throw new SqlError(
                    create.identifier(), Values.shown(name) + " already exists; drop it, or choose another name");
        }
        call.access().requireManages(name, existing.get().owner());
        if (create.topQuery() == null
                && metastore.queries.all().stream().anyMatch(query -> query.reads(name) || query.writes(name))) {
            throw new SqlError(
                    create.REPLACE().getSymbol(),
                    "OR REPLACE without AS SELECT is not supported for what a query uses; drop " + name + " first");
        }
        call.services().copies().forget(existing.get());
        return false;
    }

    private String declare(List<String> warnings) {
        String topic = with.topic(name);
        if (!call.access().has(Right.Operation.WRITE.on(topic))) {
            call.access().require(Right.Operation.READ.on(topic));
        }
        boolean exists = topicExists(topic);
        if (!exists && with.partitions().isEmpty()) {
            throw new SqlError(
                    create.properties() == null ? create : create.properties(),
                    "the topic " + Values.shown(topic)
                            + " does not exist; see SHOW TOPICS, or add partitions = N to create it");
        }
        List<Column> declared = DeclaredColumns.of(create, table);
        with.checkDeclared(declared);
        SourceColumns source = new SourceColumns(call.relations(), with, topic, exists, declared, table);
        List<Column> columns = source.columns();
        warnings.addAll(call.relations().notices());
        if (columns.stream().noneMatch(column -> column.role() == Role.VALUE)
                && (columns.isEmpty()
                        || !with.dialect().allowsOnlyKeyColumns()
                        || source.value().format() != Format.JSON)) {
            throw new SqlError(
                    create.identifier(),
                    call.relations().notices().stream()
                            .findFirst()
                            .orElse("no value column is declared, and none can be inferred; list the columns"));
        }
        if (table && columns.stream().noneMatch(column -> column.role() == Role.KEY)) {
            throw new SqlError(
                    create.identifier(), "a table needs a PRIMARY KEY column; add one, or use CREATE STREAM");
        }
        Relation relation = relation(topic, columns, source.key(), source.value(), create.SOURCE() != null);
        warnOfBareAvro(relation, warnings);
        if (!exists) {
            requireCreatable(topic);
            createTopic(relation, with.partitions().orElseThrow(), with.retentionMs());
        }
        metastore.relations.put(name, relation);
        return "created " + kind() + " " + name;
    }

    private static void warnOfBareAvro(Relation relation, List<String> warnings) {
        if (relation.value().format() == Format.AVRO && relation.value().avroSchema() == null) {
            warnings.add(
                    "the values of " + relation.topic()
                            + " have no registered schema, so AVRO means records without a schema ID; for the schema registry, use AVRO_SR");
        }
    }

    private String derive(List<String> warnings) throws IOException {
        if (!create.column().isEmpty() || create.SOURCE() != null) {
            throw new SqlError(
                    create, "AS SELECT takes neither a column list nor SOURCE; name the columns in the query");
        }
        Translation translation =
                QueryTranslator.translate(create.topQuery(), table ? Target.TABLE : Target.STREAM, context());
        PersistentPlan plan = new PersistentPlan(call, translation);
        List<Column> columns = plan.columns();
        if (with.dialect().enforcesKsqlDbLimits()) {
            columns.stream()
                    .filter(column -> column.role() == Role.KEY)
                    .forEach(key -> KsqlDbLimits.requireKeyType(create.topQuery(), key.logicalType()));
        }
        Optional<Relation> source = call.relations().used().stream().findFirst();

        String topic = with.topic(name);
        call.access().use(Right.Operation.WRITE.on(topic));
        ResultEncodings encodings = new ResultEncodings(call.relations(), with, topic);
        Relation relation = relation(
                topic, columns, encodings.key(columns, translation.result().windowMs()), encodings.value(), false);
        warnOfBareAvro(relation, warnings);
        if (columns.stream().noneMatch(column -> column.role() == Role.VALUE)
                && relation.value().format() != Format.JSON) {
            throw new SqlError(create.topQuery(), "the result has only key columns; add another, or use JSON");
        }
        String compiled = plan.into(relation);
        boolean exists = topicExists(relation.topic());
        if (metastore.relations.find(name).isPresent()) {
            warnings.addAll(translation.notices());
            return new Replace(call).execute(relation, plan, compiled, warnings);
        }
        if (exists) {
            warnings.add("the topic " + relation.topic() + " exists, and its records are part of " + name);
        }
        if (!exists) {
            requireCreatable(relation.topic());
        }
        plan.register();
        String id = call.services().persistent().reserve(table ? "CTAS" : "CSAS", name);
        if (!exists) {
            int partitions = with.partitions()
                    .or(() -> source.map(first -> topics.ends(first.topic()).size()))
                    .orElse(1);
            createTopic(
                    relation,
                    partitions,
                    with.retentionMs()
                            .or(() -> translation.result().retention().map(kept -> Long.toString(kept.toMillis())))
                            .or(() ->
                                    table ? Optional.empty() : source.flatMap(first -> retentionMs(first, relation))));
        }
        warnings.addAll(plan.start(id, name, relation, compiled));
        return "created " + kind() + " " + name + " and query " + id;
    }

    private Context context() {
        Context context = call.context()
                .withExpiringResult(
                        with.retentionMs().filter(ms -> !ms.equals("-1")).isPresent());
        metastore.queries.all().stream()
                .filter(query -> query.writes(name) && query.created() != null && query.active())
                .forEach(query -> context.replacing(query.plan(), query.configuration()));
        return context;
    }

    /** Records keep their ROWTIME, by which retention would delete old events at once. */
    private Optional<String> retentionMs(Relation source, Relation sink) {
        return source.time() == null && sink.time() == null
                ? topics.config(source.topic(), "retention.ms")
                : Optional.of("-1");
    }

    private Relation relation(String topic, List<Column> columns, Encoding key, Encoding value, boolean readOnly) {
        with.check(columns, create.topQuery() != null);
        if (call.relations().wouldHide(name, topic)) {
            // Other users' statements would read and write this topic instead.
            call.access().requireAdministrator("giving a stream or table the name of another topic");
        }
        for (Column column : columns) {
            for (Pseudocolumn reserved : Pseudocolumn.values()) {
                if (reserved != Pseudocolumn.ROWKEY && reserved.name().equalsIgnoreCase(column.name())) {
                    throw new SqlError(
                            create.identifier(), "a column cannot be named " + reserved + "; give it another name");
                }
            }
        }
        Relation relation = new Relation(
                name,
                table ? Relation.Kind.TABLE : Relation.Kind.STREAM,
                topic,
                columns,
                key,
                value,
                with.time(columns),
                readOnly || value.format().isDebezium(),
                call.statement().text(),
                call.access().principal());
        RecordDecoder.check(relation, topics.registry());
        return relation;
    }

    private boolean topicExists(String topic) {
        if (topic.startsWith("__") || topic.startsWith("_lograft-sql-")) {
            throw new SqlError("the topic " + topic + " is internal; choose another");
        }
        Optional<Integer> partitions =
                topics.describe(topic).map(TopicDescription::partitions).map(List::size);
        if (partitions.isPresent() && with.partitions().isPresent() && !partitions.equals(with.partitions())) {
            throw new SqlError(
                    create.properties(),
                    "the topic " + topic + " has " + partitions.get() + " partitions, not "
                            + with.partitions().get() + "; remove the property partitions");
        }
        return partitions.isPresent();
    }

    private void requireCreatable(String topic) {
        if (!call.access().has(new Right(Right.Operation.CREATE, null))) {
            call.access().require(Right.Operation.CREATE.on(topic));
        }
    }

    private void createTopic(Relation relation, int partitions, Optional<String> retentionMs) {
        Map<String, String> configs = new HashMap<>();
        retentionMs.ifPresent(ms -> configs.put("retention.ms", ms));
        if (table) {
            configs.put("cleanup.policy", retentionMs.isPresent() ? "compact,delete" : "compact");
        }
        // One record with a ROWTIME in the future would otherwise stop its query.
        configs.put("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        topics.create(new NewTopic(relation.topic(), Optional.of(partitions), with.replicas()).configs(configs));
    }

    private String kind() {
        return create.kind.getText().toLowerCase(Locale.ROOT);
    }
}
