package io.lograft.sql.http.ksqldb;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.sql.http.exchange.Exchange;
import io.lograft.sql.http.exchange.Failure;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.Sql;
import java.io.IOException;
import java.util.stream.Collectors;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.eclipse.jetty.http.HttpStatus;

/** How ksqlDB writes errors and types. */
final class Wire {
    static final String JSON = "application/json";
    static final String DELIMITED = "application/vnd.ksqlapi.delimited.v1";
    static final int BAD_STATEMENT = 40_001;
    static final int QUERY_ENDPOINT = 40_002;

    private Wire() {}

    static ObjectNode object() {
        return Json.MAPPER.createObjectNode();
    }

    static ObjectNode object(String type) {
        return object().put("@type", type);
    }

    static byte[] bytes(Object json) {
        return Json.write(json).getBytes(UTF_8);
    }

    static void send(Exchange exchange, int status, Object json) throws IOException {
        exchange.respond(status, JSON);
        exchange.write(bytes(json));
    }

    static ObjectNode error(int status, String message) {
        return object("generic_error").put("error_code", status * 100).put("message", message);
    }

    static ObjectNode error(Failure failure, Script script, String statement) {
        Script.Position at = script.position(Math.max(0, failure.position()));
        String where = failure.position() < 0 ? "" : "line " + at.line() + ":" + at.column() + ": ";
        ObjectNode error = error(failure.status(), where + failure.message());
        if (failure.status() == HttpStatus.BAD_REQUEST_400) {
            error.put("error_code", BAD_STATEMENT);
        }
        error.put("@type", "statement_error").put("statementText", statement).putArray("entities");
        return error;
    }

    /** ksqlDB's clients know only its own types, so each of Flink's gets the one that can hold its JSON. */
    private static String baseType(LogicalType type) {
        return switch (type.getTypeRoot()) {
            case TINYINT, SMALLINT, INTEGER -> "INTEGER";
            case FLOAT, DOUBLE -> "DOUBLE";
            case BOOLEAN, BIGINT, DECIMAL, DATE, ARRAY, MAP ->
                type.getTypeRoot().name();
            case BINARY, VARBINARY -> "BYTES";
            case TIME_WITHOUT_TIME_ZONE -> "TIME";
            case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> "TIMESTAMP";
            case MULTISET -> "MAP";
            case ROW -> "STRUCT";
            default -> "STRING";
        };
    }

    static String type(LogicalType type) {
        return switch (type.getTypeRoot()) {
            case DECIMAL -> Types.shown(type);
            case ROW -> "STRUCT<" + columns((RowType) type) + ">";
            case MULTISET -> "MAP<STRING, INTEGER>";
            case ARRAY, MAP ->
                type.getChildren().stream()
                        .map(Wire::type)
                        .collect(Collectors.joining(", ", baseType(type) + "<", ">"));
            default -> baseType(type);
        };
    }

    static String columns(RowType row) {
        return row.getFields().stream()
                .map(field -> Sql.name(field.getName()) + " " + type(field.getType()))
                .collect(Collectors.joining(", "));
    }

    /** A column or a struct's field, as DESCRIBE gives it. */
    static ObjectNode field(String name, LogicalType type) {
        return object().put("name", name).set("schema", schema(type));
    }

    static ObjectNode schema(LogicalType type) {
        ObjectNode schema =
                object().put("type", baseType(type)).putNull("fields").putNull("memberSchema");
        if (type instanceof RowType row) {
            ArrayNode fields = schema.putArray("fields");
            row.getFields().forEach(field -> fields.add(field(field.getName(), field.getType())));
        } else if (type instanceof DecimalType decimal) {
            schema.putObject("parameters")
                    .put("precision", decimal.getPrecision())
                    .put("scale", decimal.getScale());
        } else if (!type.getChildren().isEmpty()) {
            schema.set(
                    "memberSchema",
                    schema(type.getChildren().get(type.getChildren().size() - 1)));
        }
        return schema;
    }
}
