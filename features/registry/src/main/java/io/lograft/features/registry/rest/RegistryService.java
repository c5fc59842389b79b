package io.lograft.features.registry.rest;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.text.Values;
import io.lograft.features.api.RestAccess;
import io.lograft.features.api.RestService;
import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.schema.SchemaJson;
import java.util.concurrent.CompletableFuture;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Confluent's REST API of a schema registry, on the node's HTTP port. */
public final class RegistryService implements RestService {
    public static final Option<Boolean> ENABLED = Option.derived(
            "schema.registry.enabled",
            OptionTypes.bool(),
            "on for users who log in, and for everyone if bind.address is loopback or console.enabled is true",
            "Serve the schema registry's REST API on http.port. With true, anyone who reaches the port acts as the anonymous user, unless the node requires a login.");

    private static final Logger LOG = LogManager.getLogger(RegistryService.class);

    /** A schema's text doubles at worst when it is quoted. */
    private static final int BODY_BYTES_MAX = 2 << 20;

    @Override
    public Terms terms() {
        return new Terms("registry", "schema registry", "lograft-schema-registry", ENABLED, 1_024, BODY_BYTES_MAX);
    }

    @Override
    public boolean takes(String uri) {
        return RestCall.isRegistry(uri);
    }

    @Override
    public CompletableFuture<Response> respond(RestAccess broker, String method, String uri, String body) {
        return RestApi.respond(broker, RestCall.of(method, uri, body))
                .thenApply(text -> new Response(200, SchemaJson.MEDIA_TYPE, text));
    }

    @Override
    public Response failed(Throwable failure) {
        RestError error = error(LoopFutures.unwrap(failure));
        return new Response(error.status(), SchemaJson.MEDIA_TYPE, error.body());
    }

    private static RestError error(Throwable cause) {
        if (cause instanceof RestError error) {
            return error;
        }
        if (cause instanceof LograftException known) {
            return RestError.of(known.code(), String.valueOf(known.getMessage()));
        }
        if (cause instanceof IllegalArgumentException) {
            return new RestError(400, "the request is malformed: " + Values.shown(String.valueOf(cause.getMessage())));
        }
        LOG.error("The schema registry failed to serve a request.", cause);
        return RestError.of(ErrorCode.UNKNOWN, "the schema registry failed; the node's log has the details");
    }
}
