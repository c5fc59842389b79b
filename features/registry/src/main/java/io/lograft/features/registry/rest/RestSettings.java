package io.lograft.features.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.base.text.Values;
import io.lograft.features.api.RestAccess;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.AlterSchemaSettingsResponse;
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.DescribeSchemaSettingsResponse;
import io.lograft.proto.v1.SchemaMode;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.schema.Compatibility;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.model.JsonText;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Answers one request below /config or /mode. */
record RestSettings(RestAccess broker, RestCall call) {
    CompletableFuture<ObjectNode> config() {
        return describe().thenApply(found -> {
            requireOwn(hasConfig(found.getOwn()), 40408, "compatibility level");
            return config(found.getEffective());
        });
    }

    CompletableFuture<JsonNode> setConfig() {
        JsonNode body = call.json();
        SchemaSettings.Builder set = SchemaSettings.newBuilder();
        body.forEachEntry((name, value) -> {
            if (name.equals("compatibility") && !value.isNull()) {
                set.setCompatibility(parsed(Compatibility::parse, value, 42203));
            } else if (name.equals("normalize") && !value.isNull()) {
                set.setNormalize(value.asBoolean());
            } else if (!SchemaJson.isBlank(value)) {
                throw new RestError(
                        42203,
                        "the setting " + Values.shown(name) + " is not supported; set compatibility or normalize");
            }
        });
        return alter(AlterSchemaSettingsRequest.newBuilder().setSet(set)).thenApply(done -> body);
    }

    /** Returns the level that was in force. */
    CompletableFuture<ObjectNode> deleteConfig() {
        return describe().thenCompose(found -> {
            requireOwn(hasConfig(found.getOwn()), 40401, "compatibility level");
            return alter(AlterSchemaSettingsRequest.newBuilder().setClearConfig(true))
                    .thenApply(done -> config(found.getEffective()));
        });
    }

    CompletableFuture<ObjectNode> mode() {
        return describe().thenApply(found -> {
            requireOwn(found.getOwn().getModeValue() != 0, 40409, "mode");
            return mode(found.getEffective().getMode());
        });
    }

    CompletableFuture<ObjectNode> setMode() {
        SchemaMode mode = parsed(SchemaJson::mode, call.json().path("mode"), 42204);
        return alter(AlterSchemaSettingsRequest.newBuilder()
                        .setSet(SchemaSettings.newBuilder().setMode(mode))
                        .setForce(call.flag("force")))
                .thenApply(done -> mode(mode));
    }

    CompletableFuture<ObjectNode> deleteMode() {
        return describe().thenCompose(found -> {
            requireOwn(found.getOwn().getModeValue() != 0, 40401, "mode");
            return alter(AlterSchemaSettingsRequest.newBuilder().setClearMode(true))
                    .thenApply(done -> mode(found.getEffective().getMode()));
        });
    }

    private void requireOwn(boolean set, int code, String what) {
        if (!set && !call.segment(1).isEmpty() && !call.flag("defaultToGlobal")) {
            throw new RestError(
                    code,
                    "subject " + Values.shown(call.segment(1)) + " has no " + what
                            + " of its own; the registry's applies");
        }
    }

    private static boolean hasConfig(SchemaSettings settings) {
        return settings.getCompatibilityValue() != 0 || settings.hasNormalize();
    }

    private static <T> T parsed(Function<String, T> parser, JsonNode value, int code) {
        try {
            return parser.apply(value.asText());
        } catch (IllegalArgumentException unknown) {
            throw new RestError(code, String.valueOf(unknown.getMessage()));
        }
    }

    private static ObjectNode config(SchemaSettings settings) {
        ObjectNode json = JsonText.MAPPER
                .createObjectNode()
                .put("compatibilityLevel", Compatibility.name(settings.getCompatibility()));
        return settings.getNormalize() ? json.put("normalize", true) : json;
    }

    private static ObjectNode mode(SchemaMode mode) {
        return JsonText.MAPPER.createObjectNode().put("mode", SchemaJson.name(mode));
    }

    private CompletableFuture<DescribeSchemaSettingsResponse> describe() {
        return broker.call(
                Rpc.DESCRIBE_SCHEMA_SETTINGS,
                DescribeSchemaSettingsRequest.newBuilder()
                        .setSubject(call.segment(1))
                        .build());
    }

    private CompletableFuture<AlterSchemaSettingsResponse> alter(AlterSchemaSettingsRequest.Builder request) {
        return broker.call(
                Rpc.ALTER_SCHEMA_SETTINGS, request.setSubject(call.segment(1)).build());
    }
}
