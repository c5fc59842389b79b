package io.lograft.cli.connect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.lograft.base.text.TextFile;
import io.lograft.base.text.Values;
import io.lograft.cli.common.InputFile;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A connector's definition: a properties file, a flat JSON object, or the REST API's object with {@code name} and {@code config}.
 * Errors never quote values, which may be secrets.
 */
record ConnectorFile(String name, Map<String, String> config, String initialState) {
    private static final Pattern JSON_START = Pattern.compile("(?:\\s++|#[^\\n]*+)*+[{\\[/]");
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(
                    JsonReadFeature.ALLOW_JAVA_COMMENTS,
                    JsonReadFeature.ALLOW_YAML_COMMENTS,
                    JsonReadFeature.ALLOW_TRAILING_COMMA,
                    JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .build();

    /** A connector without a name is named after its file. */
    static ConnectorFile parse(TextFile file) throws IOException {
        Map<String, String> config =
                JSON_START.matcher(file.text()).lookingAt() ? json(file) : InputFile.properties(file);
        String state = Objects.requireNonNullElse(config.remove("initial_state"), "RUNNING");
        String name = config.getOrDefault("name", file.name().replaceAll("^.*[/\\\\]|\\.\\w+$|^-$", ""))
                .strip();
        if (name.isEmpty()) {
            throw new IOException(file.name() + ": the connector has no name; add the setting 'name'");
        }
        config.put("name", name);
        return new ConnectorFile(name, config, state.toUpperCase(Locale.ROOT));
    }

    private static Map<String, String> json(TextFile file) throws IOException {
        Map<String, String> config = new TreeMap<>();
        try (JsonParser json = JSON.createParser(file.text())) {
            try {
                if (json.nextToken() != JsonToken.START_OBJECT) {
                    throw error(file, json, "expected a JSON object that defines one connector");
                }
                readObject(file, json, config);
                if (json.nextToken() != null) {
                    throw error(file, json, "text follows the connector; use one file for each connector");
                }
            } catch (JsonProcessingException malformed) {
                throw error(file, json, "invalid JSON; check quotes, commas, backslashes and braces");
            }
        }
        return config;
    }

    private static void readObject(TextFile file, JsonParser json, Map<String, String> config) throws IOException {
        Map<String, String> fields = new TreeMap<>();
        boolean wrapper = false;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String key = Values.strip(json.currentName());
            JsonToken value = json.nextToken();
            if (key.equals("config") && value == JsonToken.START_OBJECT) {
                wrapper = true;
                readObject(file, json, config);
            } else if (key.equals("tasks") && value == JsonToken.START_ARRAY) {
                json.skipChildren();
            } else if (!value.isScalarValue()) {
                throw error(file, json, "'" + key + "' must be a string; write a list as \"a,b\"");
            } else if (value != JsonToken.VALUE_NULL) {
                fields.put(key, json.getText());
            }
        }
        if (wrapper) {
            // Like "tasks", it is part of a definition that was exported from the REST API.
            fields.remove("type");
        }
        for (Map.Entry<String, String> field : fields.entrySet()) {
            String inner = config.put(field.getKey(), field.getValue());
            if (inner != null && !inner.equals(field.getValue())) {
                throw error(file, json, "'" + field.getKey() + "' has another value inside 'config'; remove one");
            }
        }
    }

    private static IOException error(TextFile file, JsonParser json, String cause) {
        return new IOException(file.name() + ", line " + json.currentLocation().getLineNr() + ", column "
                + json.currentLocation().getColumnNr() + ": " + cause);
    }
}
