package io.lograft.features.registry.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.Schema;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.model.JsonText;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One REST request.
 *
 * @param path its decoded segments
 */
public record RestCall(String method, List<String> path, Map<String, List<String>> query, String body) {
    private static final Set<String> ROOTS =
            Set.of("schemas", "subjects", "compatibility", "config", "mode", "contexts", "associations");

    /** Whether the registry serves this path. */
    public static boolean isRegistry(String uri) {
        return ROOTS.contains(uri.replaceFirst("^/+", "").split("[/?]", 2)[0]);
    }

    /** Throws {@code IllegalArgumentException} if the URI is malformed. */
    public static RestCall of(String method, String uri, String body) {
        QueryStringDecoder decoder = new QueryStringDecoder(uri);
        return new RestCall(
                method,
                Stream.of(decoder.rawPath().split("/", -1))
                        .filter(segment -> !segment.isEmpty())
                        .map(segment -> QueryStringDecoder.decodeComponent(segment.replace("+", "%2B")))
                        .toList(),
                decoder.parameters(),
                body);
    }

    /** The method and the path, with a star for each name or number, as in {@code GET subjects * versions}. */
    String route() {
        int first = path.get(0).equals("schemas") || path.get(0).equals("compatibility") ? 2 : 1;
        return method
                + IntStream.range(0, path.size())
                        .mapToObj(i -> i >= first && (i - first) % 2 == 0
                                ? " *"
                                : " " + path.get(i).replace(' ', '_'))
                        .collect(Collectors.joining());
    }

    /** Empty if the path is shorter. */
    String segment(int index) {
        return index < path.size() ? path.get(index) : "";
    }

    String parameter(String name) {
        return query.getOrDefault(name, List.of("")).get(0);
    }

    boolean flag(String name) {
        return Boolean.parseBoolean(parameter(name));
    }

    /** Refuses a format that would be ignored. */
    boolean serialized() {
        String format = Values.keyword(parameter("format"));
        if (!format.matches("|default|serialized")) {
            throw new RestError(
                    42201, "the format " + Values.shown(format) + " is not supported; omit it, or use serialized");
        }
        return format.equals("serialized");
    }

    /** A number of the query; negative ones count as absent. */
    long count(String name, long absent) {
        String text = parameter(name);
        if (!text.matches("(-?[0-9]{1,18})?")) {
            throw new RestError(400, name + " is " + Values.shown(text) + "; give a whole number");
        }
        return text.isEmpty() || text.startsWith("-") ? absent : Long.parseLong(text);
    }

    /** -1 for the latest. */
    int version(int index) {
        String text = path.get(index);
        if (text.equalsIgnoreCase("latest") || text.equals("-1")) {
            return -1;
        }
        return positive(text)
                .orElseThrow(() -> new RestError(
                        42202, "the version is " + Values.shown(text) + "; give a positive number, or latest"));
    }

    int id() {
        return positive(path.get(2))
                .orElseThrow(() -> new RestError(40403, "no schema has the ID " + Values.shown(path.get(2))));
    }

    private static OptionalInt positive(String text) {
        long number = text.matches("[0-9]{1,10}") ? Long.parseLong(text) : 0;
        return number > 0 && number <= Integer.MAX_VALUE ? OptionalInt.of((int) number) : OptionalInt.empty();
    }

    JsonNode json() {
        try {
            JsonNode json = JsonText.MAPPER.readTree(body);
            if (!json.isObject()) {
                throw new RestError(
                        422,
                        "the body is " + (body.isBlank() ? "empty" : JsonText.shown(json)) + "; send a JSON object");
            }
            return json;
        } catch (JsonProcessingException malformed) {
            throw new RestError(400, "the body is " + JsonText.problem(malformed));
        }
    }

    Schema schema() {
        JsonNode json = json();
        SchemaJson.refuseDataContract(json);
        return SchemaJson.read(json);
    }
}
