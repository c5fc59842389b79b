package io.lograft.server.console;

import com.google.protobuf.Message;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Peer;
import io.lograft.broker.request.Messages;
import io.lograft.features.api.RestAccess;
import io.lograft.features.api.RestService;
import io.lograft.proto.v1.Error;
import io.lograft.server.options.ConsoleOptions;
import io.lograft.server.options.NodeOptions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Checks a request for a feature's REST API, finds its user, and bounds the memory of responses. Owned by that service's loop. */
final class RestRoutes implements WebApplication.Routes {

    private static final long CALL_LIMIT_MS = 45_000;

    /** A request may hold this much even if others hold all memory. */
    private static final int FREE_BYTES = 8 << 10;

    private final RestService service;
    private final Gate gate;
    private final EventLoop loop;
    private final long heldBytesMax;
    private long heldBytes;

    RestRoutes(RestService service, WebApplication.Parts parts) {
        this.service = service;
        NodeOptions options = parts.options();
        // The console's API has the same calls.
        Optional<Boolean> enabled = options.find(service.terms().enabled())
                .or(() -> options.find(ConsoleOptions.ENABLED).filter(Boolean::booleanValue));
        this.gate = new Gate(service.terms().title(), service.terms().enabled(), enabled, parts);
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
                .thenCompose(user -> service.respond(
                        new Access(
                                exchange,
                                gate.local(gate.admit(user)),
                                user.login()
                                        .at(
                                                request.transport().address(),
                                                service.terms().clientId())),
                        request.method(),
                        request.uri(),
                        request.body()))
                .thenAccept(response -> {
                    exchange.hold(response.body().length());
                    send(reply, response);
                })
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        send(reply, service.failed(failure));
                    }
                    reply.onClosed(() -> heldBytes -= exchange.bytes);
                });
    }

    static void send(Reply reply, RestService.Response response) {
        reply.text(response.status(), response.mediaType(), response.body());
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

    private final class Access implements RestAccess {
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
            port.call(user, () -> false, type, request, CALL_LIMIT_MS, loop, new CallHandler<>() {
                @Override
                public void onReply(P response) {
                    Error error = Messages.errorOf(response);
                    if (Messages.code(error) == ErrorCode.NONE) {
                        result.complete(response);
                    } else {
                        result.completeExceptionally(Messages.failure(error));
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
