package io.lograft.service.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.security.SecretMask;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a connector and its tasks. The component names are the fields of the JSON output.
 *
 * @param error the root cause of a failure, in one line and without secrets
 */
public record ConnectorStatus(
        String name,
        String type,
        String state,
        String worker,
        @Nullable String error,
        List<Task> tasks) {
    private static final String CAUSE = "\nCaused by: ";

    /** One task of a connector. */
    public record Task(
            int id, String state, String worker, @Nullable String error) {}

    static ConnectorStatus parse(JsonNode status, SecretMask mask) {
        List<Task> tasks = status.path("tasks")
                .valueStream()
                .map(task -> new Task(
                        task.get("id").asInt(), text(task, "state"), text(task, "worker_id"), error(task, mask)))
                .toList();
        JsonNode connector = status.path("connector");
        return new ConnectorStatus(
                text(status, "name"),
                text(status, "type"),
                text(connector, "state"),
                text(connector, "worker_id"),
                error(connector, mask),
                tasks);
    }

    /** The error of the connector, or else of its first failed task. */
    public Optional<String> firstError() {
        return Stream.concat(Stream.ofNullable(error), tasks.stream().flatMap(task -> Stream.ofNullable(task.error)))
                .findFirst();
    }

    /** Whether the connector and all its tasks have this state. */
    public boolean isAll(String expected) {
        return state.equals(expected) && tasks.stream().allMatch(task -> task.state.equals(expected));
    }

    private static String text(JsonNode object, String field) {
        return object.get(field).asText();
    }

    private static @Nullable String error(JsonNode instance, SecretMask mask) {
        if (!instance.has("trace")) {
            return null;
        }
        String trace = text(instance, "trace");
        int cause = trace.lastIndexOf(CAUSE);
        String root = cause < 0 ? trace : trace.substring(cause + CAUSE.length());
        return mask.apply(root.replaceFirst("(?s)\\R\\t(at |\\.\\.\\. ).*", ""))
                .replaceAll("\\s+", " ")
                .strip();
    }
}
