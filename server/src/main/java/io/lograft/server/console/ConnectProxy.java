package io.lograft.server.console;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.security.SecretMask;
import io.lograft.server.console.ServiceProxy.Service;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Passes one request to a Connect worker, and masks the secrets in its response, so that they never reach a browser. */
record ConnectProxy(ServiceProxy services, Service worker, String authorization) {
    /** The response is masked on the HTTP client's threads. */
    CompletableFuture<ServiceProxy.Answer> call(String method, String path, String body) {
        List<Map<String, String>> quoted = new ArrayList<>(ConnectSecrets.configs(parse(body)));
        quoted.forEach(config -> config.forEach((key, value) -> {
            if (SecretMask.isMasked(key, value)) {
                throw new LograftException(
                        ErrorCode.INVALID_REQUEST,
                        "the setting " + Values.shown(key) + " is masked; give the real value");
            }
        }));
        return services.call(worker, method, path, body, authorization).thenCompose(answer -> {
            JsonElement document = parse(answer.body());
            if (document.isJsonNull()) {
                return CompletableFuture.completedFuture(
                        new ServiceProxy.Answer(answer.status(), SecretMask.maskEmbedded(answer.body())));
            }
            quoted.addAll(ConnectSecrets.configs(document));
            // A task's configuration does not name its plugin, and a patch is validated with the stored settings.
            boolean needsStored = method.equals("PATCH")
                    || ConnectSecrets.hasTrace(document)
                    || quoted.stream()
                            .anyMatch(config -> ConnectSecrets.plugin(config).isEmpty());
            return (needsStored
                            ? get("/connectors?expand=info")
                            : CompletableFuture.<JsonElement>completedFuture(JsonNull.INSTANCE))
                    .thenCompose(stored -> {
                        quoted.addAll(ConnectSecrets.configs(stored));
                        return passwordKeys(quoted);
                    })
                    .thenApply(passwordKeys -> {
                        ConnectSecrets.mask(document, quoted, passwordKeys);
                        return new ServiceProxy.Answer(answer.status(), document.toString());
                    });
        });
    }

    private CompletableFuture<Set<String>> passwordKeys(List<Map<String, String>> configs) {
        CompletableFuture<Set<String>> all = CompletableFuture.completedFuture(new HashSet<>());
        for (String plugin : configs.stream()
                .map(ConnectSecrets::plugin)
                .filter(name -> name.matches("\\w[\\w.$]*"))
                .distinct()
                .toList()) {
            all = all.thenCompose(
                    keys -> get("/connector-plugins/" + URLEncoder.encode(plugin, StandardCharsets.UTF_8) + "/config")
                            .thenApply(definition -> {
                                keys.addAll(ConnectSecrets.passwordKeys(definition));
                                return keys;
                            }));
        }
        return all;
    }

    /** A user who may not read configurations gets no traces either, and an unknown plugin declares nothing. */
    private CompletableFuture<JsonElement> get(String path) {
        return services.call(worker, "GET", path, "", authorization).thenApply(answer -> {
            if (!Set.of(200, 403, 404).contains(answer.status())) {
                throw new LograftException(
                        ErrorCode.UNREACHABLE,
                        "the worker responded to " + path + " with status " + answer.status()
                                + ", so secrets cannot be masked; retry");
            }
            return parse(answer.body());
        });
    }

    private static JsonElement parse(String text) {
        try {
            return JsonParser.parseString(text);
        } catch (JsonParseException notJson) {
            return JsonNull.INSTANCE;
        }
    }
}
