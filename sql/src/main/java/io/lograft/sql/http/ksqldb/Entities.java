package io.lograft.sql.http.ksqldb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.connect.ConnectorStatus;
import io.lograft.sql.access.Access;
import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.engine.Session;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.StatementContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Types;
import io.lograft.sql.statement.Services;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import io.lograft.sql.syntax.Words;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the output of a statement that has succeeded into the object that ksqlDB returns for it. */
record Entities(Services services, Session session, Access access, Output output) {
    private static final Pattern QUERY_ID = Pattern.compile("query ([A-Z0-9_]+)$");

    /** Null where ksqlDB returns none. */
    @Nullable
    ObjectNode of(Statement statement) throws CommandFailure {
        ObjectNode entity = entity(statement, parse(statement));
        if (entity != null) {
            ArrayNode warnings = entity.putArray("warnings");
            output.warnings.forEach(warning -> warnings.addObject().put("message", warning));
        }
        return entity;
    }

    /** Null for Flink SQL. */
    private @Nullable StatementContext parse(Statement statement) {
        try {
            return session.dialect().parse(statement);
        } catch (SqlError flinks) {
            return null;
        }
    }

    private @Nullable ObjectNode entity(Statement statement, @Nullable StatementContext tree) throws CommandFailure {
        if (tree instanceof DialectParser.ShowContext show) {
            return show(show);
        } else if (tree instanceof DialectParser.DescribeContext describe) {
            return services.planner()
                    .relations(session, access)
                    .find(Words.text(describe.objectName()))
                    .map(relation -> Wire.object("sourceDescription")
                            .<ObjectNode>set(
                                    "sourceDescription",
                                    describe(relation, !describe.EXTENDED().isEmpty())))
                    .orElseGet(this::rows);
        } else if (tree instanceof DialectParser.ExplainContext) {
            return explain();
        } else if (tree instanceof DialectParser.CreateContext create) {
            return command(create.kind.getText(), Words.text(create.identifier()), "create");
        } else if (tree instanceof DialectParser.DropContext drop) {
            return command(drop.kind.getText(), Words.text(drop.objectName()), "drop");
        } else if (tree instanceof DialectParser.InsertQueryContext insert) {
            return command("stream", Words.text(insert.objectName()), "create");
        } else if (tree instanceof DialectParser.CreateConnectorContext create) {
            ObjectNode entity = Wire.object("connector_info");
            ObjectNode info = entity.putObject("info").put("name", Words.text(create.objectName()));
            // The settings may hold secrets.
            info.put("type", create.kind.getText().toLowerCase(Locale.ROOT)).putObject("config");
            info.putArray("tasks");
            return entity;
        } else if (tree instanceof DialectParser.DropConnectorContext drop) {
            return Wire.object("drop_connector").put("connectorName", Words.text(drop.objectName()));
        } else if (tree instanceof DialectParser.DescribeConnectorContext) {
            return connector(output.rows.get(0).path("name").asText());
        } else if (output.hasTable) {
            return rows();
        }
        return switch (statement.word(0)) {
            case "SET", "UNSET", "RESET", "DEFINE", "UNDEFINE", "INSERT" -> null;
            default -> command(statement.word(0), statement.word(1), "execute");
        };
    }

    /** For a result that ksqlDB does not have. */
    private ObjectNode rows() {
        ObjectNode entity = Wire.object("rows");
        entity.putArray("rows").addAll(output.rows);
        return entity;
    }

    private ObjectNode command(String kind, String name, String action) {
        String message = String.join("; ", output.messages);
        Matcher query = QUERY_ID.matcher(message);
        ObjectNode entity = Wire.object("currentStatus")
                .put("commandId", kind.toLowerCase(Locale.ROOT) + "/" + name.toUpperCase(Locale.ROOT) + "/" + action)
                .put("commandSequenceNumber", services.metastore().version());
        entity.putObject("commandStatus")
                .put("status", "SUCCESS")
                .put("message", message)
                .put("queryId", query.find() ? query.group(1) : null);
        return entity;
    }

    private ObjectNode show(DialectParser.ShowContext show) throws CommandFailure {
        return switch (show.what.getType()) {
            case DialectParser.STREAMS, DialectParser.TABLES ->
                sources(show.what.getText().toLowerCase(Locale.ROOT), show.EXTENDED() != null);
            case DialectParser.TOPICS ->
                list("kafka_topics", "topics", output.rows.stream().map(Entities::topic));
            case DialectParser.QUERIES ->
                list("queries", "queries", output.rows.stream().map(this::query));
            case DialectParser.VARIABLES -> list("variables", "variables", output.rows.stream());
            case DialectParser.FUNCTIONS -> list("function_names", "functions", output.rows.stream());
            case DialectParser.CONNECTORS -> connectors();
            case DialectParser.TYPES -> {
                ObjectNode entity = Wire.object("type_list");
                ObjectNode types = entity.putObject("types");
                services.metastore()
                        .types
                        .all()
                        .forEach(type -> types.set(type.name(), Wire.schema(Types.parse(type.type()))));
                yield entity;
            }
            case DialectParser.PROPERTIES -> {
                ObjectNode entity = list(
                        "properties",
                        "properties",
                        output.rows.stream().map(row -> ((ObjectNode) row).put("scope", "KSQL")));
                session.properties().keySet().forEach(entity.putArray("overwrittenProperties")::add);
                entity.putArray("defaultProperties");
                yield entity;
            }
            default -> rows();
        };
    }

    private static ObjectNode list(String type, String field, Stream<? extends JsonNode> items) {
        ObjectNode entity = Wire.object(type);
        items.forEach(entity.putArray(field)::add);
        return entity;
    }

    private static ObjectNode topic(JsonNode row) {
        ObjectNode topic = Wire.object().set("name", row.path("name"));
        Stream.generate(() -> row.path("replicas"))
                .limit(row.path("partitions").asLong())
                .forEach(topic.putArray("replicaInfo")::add);
        return topic;
    }

    /** Without the topics and views that SHOW TABLES also lists. */
    private ObjectNode sources(String what, boolean extended) {
        Stream<Relation> declared = output.rows.stream()
                .filter(row -> row.path("kind").asText().matches("STREAM|TABLE"))
                .flatMap(row ->
                        services.metastore().relations.find(row.path("name").asText()).stream());
        return extended
                ? list("source_descriptions", "sourceDescriptions", declared.map(relation -> describe(relation, true)))
                : list(what, what, declared.map(Entities::source));
    }

    private static ObjectNode source(Relation relation) {
        return Wire.object()
                .put("type", relation.table() ? "TABLE" : "STREAM")
                .put("name", relation.name())
                .put("topic", relation.topic())
                .put("keyFormat", relation.key().format().name().replace("AVRO_SR", "AVRO"))
                .put("valueFormat", relation.value().format().name().replace("AVRO_SR", "AVRO"))
                .put(
                        "isWindowed",
                        relation.keys().stream()
                                .map(Column::name)
                                .anyMatch(Relation.WINDOW_BOUNDS.get(0)::equalsIgnoreCase));
    }

    private ObjectNode describe(Relation relation, boolean extended) {
        ObjectNode source = source(relation)
                .put("extended", extended)
                .put("timestamp", relation.time() == null ? "" : relation.time().column())
                // The statement may name other topics.
                .put("statement", access.manages(relation.owner()) ? relation.statement() : "")
                .put("statistics", "")
                .put("errorStats", "");
        services.topics()
                .describe(relation.topic())
                .ifPresent(topic -> source.put("partitions", topic.partitions().size())
                        .put("replication", topic.partitions().get(0).replicas().size()));
        source.set("fields", fields(relation));
        ArrayNode readers = source.putArray("readQueries");
        ArrayNode writers = source.putArray("writeQueries");
        for (StoredQuery query : services.metastore().queries.all()) {
            boolean writes = query.writes(relation.name());
            if ((writes || query.reads(relation.name())) && access.manages(query.ownerPrincipal())) {
                String state = services.persistent().report(query).state().name();
                (writes ? writers : readers).add(query(query.id(), query.statement(), state, query.sink()));
            }
        }
        return source;
    }

    private static ArrayNode fields(Relation relation) {
        ArrayNode fields = Wire.object().arrayNode();
        for (Column column : relation.columns()) {
            ObjectNode field = Wire.field(column.name(), column.logicalType());
            if (column.role() != Column.Role.VALUE) {
                field.put("type", column.role() == Column.Role.KEY ? "KEY" : "HEADER");
            }
            fields.add(field);
        }
        return fields;
    }

    private ObjectNode query(JsonNode row) {
        return query(
                row.path("id").asText(),
                row.path("statement").asText(),
                row.path("state").asText(),
                row.path("sink").textValue());
    }

    /** @param sink null unless the query is persistent */
    private ObjectNode query(String id, String statement, String state, @Nullable String sink) {
        String status = state.equals("FAILED") ? "ERROR" : state.equals("STARTING") ? "RUNNING" : state;
        ObjectNode query = Wire.object()
                .put("id", id)
                .put("queryString", statement + ";")
                .put("queryType", sink == null ? "PUSH" : "PERSISTENT")
                .put("state", status);
        ObjectNode count = query.putObject("statusCount");
        if (List.of("RUNNING", "ERROR", "PAUSED").contains(status)) {
            count.put(status, 1);
        }
        Stream.ofNullable(sink).forEach(query.putArray("sinks")::add);
        Stream.ofNullable(sink)
                .map(name -> services.metastore()
                        .relations
                        .find(name)
                        .map(Relation::topic)
                        .orElse(name))
                .forEach(query.putArray("sinkKafkaTopics")::add);
        return query;
    }

    private ObjectNode explain() {
        ObjectNode entity = Wire.object("queryDescription");
        ObjectNode description = entity.putObject("queryDescription");
        Optional<StoredQuery> stored = services.metastore().queries.find(property("id"));
        stored.ifPresent(query -> {
            description.setAll(query(query.id(), query.statement(), property("state"), query.sink()));
            description.put("statementText", query.statement() + ";");
            query.sources().forEach(description.putArray("sources")::add);
            services.metastore()
                    .relations
                    .find(query.sink())
                    .ifPresent(sink -> description.set("fields", fields(sink)));
        });
        ArrayNode errors = description.put("executionPlan", property("plan")).putArray("queryErrors");
        if (!property("error").isEmpty()) {
            errors.addObject().put("errorMessage", property("error")).put("type", "UNKNOWN");
        }
        return entity;
    }

    private String property(String name) {
        return output.rows.stream()
                .filter(row -> row.path("property").asText().equals(name))
                .map(row -> row.path("value").asText(""))
                .collect(Collectors.joining("\n"));
    }

    private ObjectNode connectors() throws CommandFailure {
        ObjectNode entity = Wire.object("connector_list");
        ArrayNode connectors = entity.putArray("connectors");
        ConnectClient worker = worker();
        for (JsonNode row : output.rows) {
            String name = row.path("name").asText();
            connectors
                    .addObject()
                    .put("name", name)
                    .put("type", row.path("type").asText())
                    .put("state", row.path("state").asText())
                    .put("className", worker.config(name).get("connector.class"));
        }
        return entity;
    }

    private ObjectNode connector(String name) throws CommandFailure {
        ConnectClient worker = worker();
        ConnectorStatus found = worker.status(name);
        ObjectNode entity = Wire.object("connector_description")
                .put("connectorClass", worker.config(name).get("connector.class"));
        ObjectNode status = entity.putObject("status").put("name", name).put("type", found.type());
        status.putObject("connector")
                .put("state", found.state())
                .put("worker_id", found.worker())
                .put("trace", found.error());
        ArrayNode tasks = status.putArray("tasks");
        found.tasks()
                .forEach(task -> tasks.addObject()
                        .put("id", task.id())
                        .put("state", task.state())
                        .put("worker_id", task.worker())
                        .put("trace", task.error()));
        entity.putArray("sources");
        entity.putArray("topics");
        return entity;
    }

    private ConnectClient worker() throws CommandFailure {
        return new ConnectClient(services.settings().connectUrl(), access.security());
    }
}
