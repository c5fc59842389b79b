package io.lograft.sql.engine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;

/**
 * Makes a compiled plan continue from the checkpoints of another. Flink finds an operator's state by its node's ID, so the nodes that have
 * state get the IDs of their predecessors. They must hold the same state, and compute it from the same expressions. Pure.
 */
public final class PlanUpgrade {
    private static final Set<String> STATELESS =
            Set.of("calc", "exchange", "correlate", "lookup-join", "drop-update-before", "mini-batch-assigner");
    private static final String SOURCE = "table-source-scan";
    private static final String SINK = "sink";

    private final Plan before;
    private final Plan after;
    private final Map<Integer, Integer> ids = new HashMap<>();

    private PlanUpgrade(String before, String after) {
        this.before = new Plan(before);
        this.after = new Plan(after);
    }

    /** The later plan with the earlier one's IDs and start offsets. Throws {@code SqlError} with the reason if it needs other state. */
    public static String of(String before, String after) {
        PlanUpgrade upgrade = new PlanUpgrade(before, after);
        upgrade.match(upgrade.before.sink(), upgrade.after.sink());
        return upgrade.renumbered();
    }

    private void match(ObjectNode old, ObjectNode next) {
        if (!kind(old).equals(kind(next))) {
            throw new SqlError("its steps would change: " + shown(next) + " instead of " + shown(old));
        }
        Integer earlier = ids.get(id(next));
        if (earlier != null ? earlier != id(old) : ids.containsValue(id(old))) {
            throw new SqlError("it would read a source a different number of times");
        }
        if (earlier != null) {
            return;
        }
        ids.put(id(next), id(old));
        if (kind(old).equals(SOURCE) && options(old).has(RelationFactory.RELATION.key())) {
            matchTopic(options(old), options(next));
            return;
        }
        List<ObjectNode> oldInputs = before.statefulInputs(old);
        List<ObjectNode> nextInputs = after.statefulInputs(next);
        if (oldInputs.size() != nextInputs.size()) {
            throw new SqlError("its sources would change");
        }
        for (int i = 0; i < oldInputs.size(); i++) {
            match(oldInputs.get(i), nextInputs.get(i));
        }
        if (kind(old).equals(SINK) && !keepsRows(old) && !keepsRows(next)) {
            requireSameRows(old, next);
            return;
        }
        if (!settings(old).equals(settings(next))) {
            throw new SqlError("its " + shown(old) + " would change");
        }
        if (!before.input(old).equals(after.input(next))) {
            throw new SqlError("the input of its " + shown(old) + " would change");
        }
    }

    /** A table keeps its old rows, which another filter or key would never update or delete. */
    private void requireSameRows(ObjectNode old, ObjectNode next) {
        Relation sink = relation(next.at("/dynamicTableSink/table/resolvedTable/options"));
        Rows earlier = before.input(old).get(0);
        Rows later = after.input(next).get(0);
        if (sink.table()
                && (!earlier.steps.equals(later.steps)
                        || IntStream.of(sink.indexes(Column.Role.KEY))
                                .anyMatch(key -> !earlier.fields.get(key).equals(later.fields.get(key))))) {
            throw new SqlError(
                    "the filter or key of its updates would change, which would leave old rows in the table");
        }
    }

    private static void matchTopic(JsonNode old, JsonNode next) {
        Relation read = relation(old);
        if (!next.has(RelationFactory.RELATION.key())
                || !relation(next).topic().equals(read.topic())
                || relation(next).table() != read.table()) {
            throw new SqlError("it would no longer read " + read.name() + " in the same place");
        }
        // They apply until the first checkpoint.
        String start = RelationFactory.START.key();
        ((ObjectNode) next).remove(start);
        if (old.has(start)) {
            ((ObjectNode) next).set(start, old.get(start));
        }
    }

    private static Relation relation(JsonNode options) {
        return Json.read(options.path(RelationFactory.RELATION.key()).asText(), Relation.class);
    }

    private static JsonNode options(JsonNode source) {
        return source.at("/scanTableSource/table/resolvedTable/options");
    }

    private static boolean keepsRows(JsonNode node) {
        return node.path("requireUpsertMaterialize").asBoolean();
    }

    /** Without names, which do not reach the state. */
    private static JsonNode settings(ObjectNode node) {
        ObjectNode copy = node.deepCopy().remove(List.of("id", "description", "outputType", "dynamicTableSink"));
        copy.path("aggCalls").forEach(call -> ((ObjectNode) call).remove("name"));
        return copy;
    }

    private String renumbered() {
        int unused = Collections.max(before.nodes.keySet());
        for (int id : after.nodes.keySet()) {
            if (!ids.containsKey(id)) {
                ids.put(id, ++unused);
            }
        }
        after.nodes.forEach((id, node) -> node.put("id", ids.getOrDefault(id, id)));
        for (JsonNode edge : after.json.path("edges")) {
            for (String end : List.of("source", "target")) {
                ((ObjectNode) edge).put(end, ids.get(edge.path(end).asInt()));
            }
        }
        return after.json.toString();
    }

    private static int id(JsonNode node) {
        return node.path("id").asInt();
    }

    /** {@code calc} for {@code stream-exec-calc_1}. */
    private static String kind(JsonNode node) {
        return node.path("type").asText().replaceAll("^stream-exec-|_[0-9]+$", "");
    }

    private static String shown(JsonNode node) {
        String kind = kind(node);
        return switch (kind) {
            case SOURCE -> "source";
            case SINK -> "copy of the result";
            case "changelog-normalize" -> "copy of the source table";
            case "group-window-aggregate" -> "window or aggregation";
            default -> kind.endsWith("aggregate") ? "aggregation" : kind.replace('-', ' ');
        };
    }

    private static final class Plan {
        final JsonNode json;
        final Map<Integer, ObjectNode> nodes = new HashMap<>();

        Plan(String text) {
            try {
                json = Json.MAPPER
                        .reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                        .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                        .readTree(text);
            } catch (JsonProcessingException impossible) {
                throw new UncheckedIOException(impossible);
            }
            json.path("nodes").forEach(node -> nodes.put(id(node), (ObjectNode) node));
        }

        ObjectNode sink() {
            return nodes.values().stream()
                    .filter(node -> kind(node).equals(SINK))
                    .findFirst()
                    .orElseThrow();
        }

        private List<ObjectNode> inputs(JsonNode node) {
            List<ObjectNode> inputs = new ArrayList<>();
            for (JsonNode edge : json.path("edges")) {
                if (edge.path("target").asInt() == id(node)) {
                    inputs.add(nodes.get(edge.path("source").asInt()));
                }
            }
            return inputs;
        }

        private static boolean isStateless(JsonNode node) {
            return STATELESS.contains(kind(node)) && !keepsRows(node);
        }

        List<ObjectNode> statefulInputs(JsonNode node) {
            return inputs(node).stream()
                    .flatMap(input -> (isStateless(input) ? statefulInputs(input) : List.of(input)).stream())
                    .toList();
        }

        List<Rows> input(JsonNode node) {
            return inputs(node).stream().map(this::output).toList();
        }

        private Rows output(ObjectNode node) {
            List<JsonNode> fields = fields(node.path("outputType"));
            if (kind(node).equals(SOURCE)) {
                boolean stream = options(node).has(RelationFactory.RELATION.key())
                        && !relation(options(node)).table();
                return new Rows(fields, List.of(), !stream);
            }
            List<JsonNode> positions = IntStream.range(0, fields.size())
                    .<JsonNode>mapToObj(IntNode::valueOf)
                    .toList();
            if (!isStateless(node)) {
                return new Rows(positions, List.of(), true);
            }
            Rows input = input(node).get(0);
            if (kind(node).equals("exchange")) {
                return input;
            }
            if (!kind(node).equals("calc")) {
                return new Rows(positions, List.of(input, settings(node)), input.updating);
            }
            List<JsonNode> projected = new ArrayList<>();
            node.path("projection").forEach(field -> projected.add(input.resolve(field)));
            List<Object> steps = new ArrayList<>(input.steps);
            if (input.updating && node.hasNonNull("condition")) {
                steps.add(input.resolve(node.path("condition")));
            }
            return new Rows(projected, steps, input.updating);
        }

        /** Flink writes a row's type as text unless it has a time attribute. */
        private static List<JsonNode> fields(JsonNode row) {
            List<JsonNode> fields = new ArrayList<>();
            if (row.isTextual()) {
                ((RowType) LogicalTypeParser.parse(row.asText(), PlanUpgrade.class.getClassLoader()))
                        .getFields()
                        .forEach(field -> fields.add(Json.MAPPER
                                .createObjectNode()
                                .put("name", field.getName())
                                .put("fieldType", field.getType().asSerializableString())));
            }
            row.path("fields").forEach(fields::add);
            return fields;
        }
    }

    /**
     * The rows between two nodes, in terms of the last node with state.
     *
     * @param steps what else they depend on. A filter of updates is among these: with another, a retraction might not match its row
     */
    private record Rows(List<JsonNode> fields, List<Object> steps, boolean updating) {
        JsonNode resolve(JsonNode expression) {
            if (expression.path("kind").asText().equals("INPUT_REF")) {
                return fields.get(expression.path("inputIndex").asInt());
            }
            if (expression.isArray()) {
                ArrayNode array = Json.MAPPER.createArrayNode();
                expression.forEach(element -> array.add(resolve(element)));
                return array;
            }
            ObjectNode object = Json.MAPPER.createObjectNode();
            expression.properties().forEach(part -> object.set(part.getKey(), resolve(part.getValue())));
            return expression.isObject() ? object : expression;
        }
    }
}
