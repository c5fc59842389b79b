package io.lograft.features.api;

import io.lograft.features.api.option.Option;
import java.util.concurrent.CompletableFuture;

/** A REST API on the HTTP port. The node checks the connection and the login, and bounds the memory of requests and responses. */
public interface RestService {
    record Response(int status, String mediaType, String body) {}

    /**
     * What the node must know to admit its requests.
     *
     * @param id one word, for its thread
     * @param title how messages name it
     * @param clientId of the calls that it makes for its users
     * @param enabled the option that switches it on and off
     */
    record Terms(
            String id, String title, String clientId, Option<Boolean> enabled, int connectionsMax, int bodyBytesMax) {}

    Terms terms();

    boolean takes(String uri);

    /** Serves one request, on the service's loop. */
    CompletableFuture<Response> respond(RestAccess broker, String method, String uri, String body);

    /** The response to a request that failed, or that the node has refused with a {@code LograftException}. */
    Response failed(Throwable failure);
}
