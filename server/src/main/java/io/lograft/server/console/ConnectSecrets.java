package io.lograft.server.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.lograft.security.SecretMask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Applies {@link SecretMask} to the JSON of Connect's REST API. Pure. */
final class ConnectSecrets {
    private static final String CLASS = "connector.class";

    /** Fields in which a worker may quote a configuration. */
    private static final Set<String> TEXTS = Set.of("trace", "message", "errors", "value");

    /** Some sources identify a partition by its connection URL. */
    private static final Set<String> POSITIONS = Set.of("partition", "offset");

    private ConnectSecrets() {}

    /** The configurations of connectors and tasks, wherever they are in the document. */
    static List<Map<String, String>> configs(JsonElement document) {
        List<Map<String, String>> configs = new ArrayList<>();
        visit(document, object -> {
            if (isConfig(object)) {
                configs.add(settings(object));
            }
        });
        return configs;
    }

    static String plugin(Map<String, String> config) {
        return config.getOrDefault(CLASS, "");
    }

    static boolean hasTrace(JsonElement document) {
        List<JsonObject> failed = new ArrayList<>();
        visit(document, object -> {
            if (object.has("trace")) {
                failed.add(object);
            }
        });
        return !failed.isEmpty();
    }

    /** The keys that a plugin's definition declares as passwords. */
    static Set<String> passwordKeys(JsonElement definition) {
        Set<String> keys = new HashSet<>();
        visit(definition, key -> {
            if (new JsonPrimitive("PASSWORD").equals(key.get("type"))
                    && key.get("name") instanceof JsonPrimitive name) {
                keys.add(name.getAsString());
            }
        });
        return keys;
    }

    /** Masks the document's configurations, and the secrets of {@code quoted} in its texts. */
    static void mask(JsonElement document, List<Map<String, String>> quoted, Set<String> passwordKeys) {
        List<SecretMask> masks = quoted.stream()
                .map(config -> new SecretMask(config, passwordKeys))
                .toList();
        visit(document, object -> {
            if (isConfig(object)) {
                new SecretMask(settings(object), passwordKeys).config().forEach(object::addProperty);
                return;
            }
            Map<String, JsonElement> masked = new HashMap<>();
            TEXTS.stream().filter(object::has).forEach(field -> masked.put(field, masked(object.get(field), masks)));
            masked.forEach(object::add);
            POSITIONS.stream()
                    .map(object::get)
                    .forEach(position ->
                            visit(position, fields -> fields.asMap().replaceAll((key, value) -> masked(value, masks))));
        });
    }

    private static JsonElement masked(JsonElement text, List<SecretMask> masks) {
        if (text instanceof JsonArray texts) {
            JsonArray result = new JsonArray();
            texts.forEach(each -> result.add(masked(each, masks)));
            return result;
        }
        if (!(text instanceof JsonPrimitive primitive && primitive.isString())) {
            return text;
        }
        String result = primitive.getAsString();
        for (SecretMask mask : masks) {
            result = mask.applyKnown(result);
        }
        return new JsonPrimitive(SecretMask.maskEmbedded(result));
    }

    private static boolean isConfig(JsonObject object) {
        return object.has(CLASS) || object.has("task.class");
    }

    private static Map<String, String> settings(JsonObject config) {
        Map<String, String> settings = new TreeMap<>();
        config.asMap().forEach((key, value) -> {
            if (value.isJsonPrimitive()) {
                settings.put(key, value.getAsString());
            }
        });
        return settings;
    }

    private static void visit(JsonElement element, Consumer<JsonObject> visitor) {
        if (element instanceof JsonObject object) {
            visitor.accept(object);
            object.asMap().values().forEach(child -> visit(child, visitor));
        } else if (element instanceof JsonArray array) {
            array.forEach(child -> visit(child, visitor));
        }
    }
}
