package io.lograft.server.console;

import com.google.protobuf.Message;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Peer;
import io.lograft.base.text.Values;
import io.lograft.broker.request.Messages;
import io.lograft.proto.v1.Error;
import io.lograft.schema.SchemaJson;
import io.lograft.server.options.ConsoleOptions;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.registry.RegistryAccess;
import io.lograft.server.registry.RestApi;
import io.lograft.server.registry.RestCall;
import io.lograft.server.registry.RestError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Checks a request for the schema registry, finds its user, and bounds the memory of responses. Owned by the registry's loop. */
final class RegistryRoutes implements WebApplication.Routes {
    private static final Logger LOG = LogManager.getLogger(RegistryRoutes.class);
    private static final String CLIENT_ID = "lograft-schema-registry";
    private static final long CALL_LIMIT_MS = 45_000;

    /** A request may hold this much even if others hold all memory. */
    private static final int FREE_BYTES = 8 << 10;

    private final Gate gate;
    private final EventLoop loop;
    private final long heldBytesMax;
    private long heldBytes;

    RegistryRoutes(WebApplication.Parts parts) {
        NodeOptions options = parts.options();
        // The console's API has the same calls.
        Optional<Boolean> enabled = options.find(ConsoleOptions.REGISTRY_ENABLED)
                .or(() -> options.find(ConsoleOptions.ENABLED).filter(Boolean::booleanValue));
        this.gate = new Gate("schema registry", ConsoleOptions.REGISTRY_ENABLED, enabled, parts);
        this.loop = parts.loop();
        this.heldBytesMax = options.machine().heapBytes() / 16;
    }

    @Override
    public CompletableFuture<Void> serve(ConsoleRequest request, Reply reply) {
        Exchange exchange = new Exchange();
        return CompletableFuture.completedFuture(request)
                .thenCompose(now -> {
                    gate.checkConnection(request);
                    gate.rules().checkSameOrigin(request);
                    return gate.identify(request);
                })
                .thenCompose(user -> RestApi.respond(
                        new Access(
                                exchange,
                                gate.local(gate.admit(user)),
                                user.login().at(request.transport().address(), CLIENT_ID)),
                        RestCall.of(request.method(), request.uri(), request.body())))
                .thenAccept(body -> {
                    exchange.hold(body.length());
                    reply.text(200, SchemaJson.MEDIA_TYPE, body);
                })
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        fail(reply, error(failure));
                    }
                    reply.onClosed(() -> heldBytes -= exchange.bytes);
                });
    }

    static void fail(Reply reply, RestError error) {
        reply.text(error.status(), SchemaJson.MEDIA_TYPE, error.body());
    }

    private static RestError error(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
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

    /** The memory of one request. */
    private final class Exchange {
        long bytes;

        void hold(long more) {
            if (bytes + more > FREE_BYTES && heldBytes + more > heldBytesMax) {
                throw new LograftException(
                        ErrorCode.THROTTLED,
                        "this node has no memory for a response of " + (bytes + more)
                                + " bytes; retry, or narrow it with subjectPrefix and limit");
            }
            bytes += more;
            heldBytes += more;
        }
    }

    private final class Access implements RegistryAccess {
        private final Exchange exchange;
        private final LocalPort port;
        private final Peer user;

        Access(Exchange exchange, LocalPort port, Peer user) {
            this.exchange = exchange;
            this.port = port;
            this.user = user;
        }

        @Override
        public void hold(long bytes) {
            exchange.hold(bytes);
        }

        @Override
        public <Q extends Message, P extends Message> CompletableFuture<P> call(CallType<Q, P> type, Q request) {
            CompletableFuture<P> result = new CompletableFuture<>();
            port.call(user, type, request, CALL_LIMIT_MS, loop, new CallHandler<>() {
                @Override
                public void onReply(P response) {
                    Error error = (Error)
                            response.getField(response.getDescriptorForType().findFieldByName("error"));
                    if (Messages.code(error) == ErrorCode.NONE) {
                        result.complete(response);
                    } else {
                        result.completeExceptionally(new LograftException(Messages.code(error), error.getMessage()));
                    }
                }

                @Override
                public void onFailure(Closed cause) {
                    result.completeExceptionally(new LograftException(cause.code(), cause.message()));
                }
            });
            return result;
        }
    }
}
