package io.lograft.sql.http.ksqldb;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import io.lograft.base.text.Values;
import io.lograft.sql.engine.Session;
import io.lograft.sql.http.exchange.Refusal;
import io.lograft.sql.schema.Json;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.jetty.http.HttpStatus;

/** The JSON object that a client sends. */
record Arguments(JsonNode json) {
    static Arguments parse(byte[] body) throws IOException, Refusal {
        try {
            JsonNode json = Json.MAPPER
                    .reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .readTree(body);
            if (json.isObject()) {
                return new Arguments(json);
            }
            throw invalid("send a JSON object");
        } catch (JsonProcessingException malformed) {
            throw invalid("send a JSON object; this is none: " + malformed.getOriginalMessage());
        }
    }

    String text(String field) throws Refusal {
        if (!json.path(field).isTextual()) {
            throw invalid("the request needs the string \"" + field + "\"");
        }
        return json.path(field).asText();
    }

    /** Checks the properties and variables as if statements had set them. */
    Session session() throws Refusal {
        if (!entries("requestProperties").isEmpty()) {
            throw invalid("requestProperties are not supported; leave them out");
        }
        Session session = Session.NEW.with(Session.SEMANTICS, "ksqldb");
        try {
            for (String field : List.of("streamsProperties", "properties")) {
                for (Map.Entry<String, JsonNode> property : entries(field)) {
                    String name = Session.name(property.getKey());
                    session = Session.hasNoEffect(name) ? session : session.with(name, scalar(property));
                }
            }
            for (Map.Entry<String, JsonNode> variable : entries("sessionVariables")) {
                session = session.withVariable(variable.getKey(), scalar(variable));
            }
            return session;
        } catch (SqlError unsupported) {
            throw invalid(String.valueOf(unsupported.getMessage()));
        }
    }

    private Set<Map.Entry<String, JsonNode>> entries(String field) throws Refusal {
        if (json.hasNonNull(field) && !json.path(field).isObject()) {
            throw invalid("\"" + field + "\" must be an object");
        }
        return json.path(field).properties();
    }

    private static String scalar(Map.Entry<String, JsonNode> entry) throws Refusal {
        if (entry.getValue().isContainerNode() || entry.getValue().isNull()) {
            throw invalid(Values.shown(entry.getKey()) + " must be a string, a number or a boolean");
        }
        return entry.getValue().asText();
    }

    static Refusal invalid(String message) {
        return new Refusal(HttpStatus.BAD_REQUEST_400, message);
    }
}
