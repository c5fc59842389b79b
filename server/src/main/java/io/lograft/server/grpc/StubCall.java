package io.lograft.server.grpc;

import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Messages;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.gateway.WholeFailures;
import io.lograft.proto.v1.Error;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A unary call of a generated stub. A request that fails as a whole ends with a status, and gRPC's retries cannot duplicate
 * records. Owned by the connection's loop.
 */
@NullMarked
final class StubCall<Q, P> extends SimpleForwardingServerCall<Q, P> {
    /** A negative value ends the client's retries (gRFC A6). */
    static final Metadata.Key<String> RETRY_PUSHBACK =
            Metadata.Key.of("grpc-retry-pushback-ms", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> PREVIOUS_ATTEMPTS =
            Metadata.Key.of("grpc-previous-rpc-attempts", Metadata.ASCII_STRING_MARSHALLER);

    private @Nullable Metadata responseHeaders;
    private boolean repeatable = true;
    private boolean closed;

    StubCall(ServerCall<Q, P> call) {
        super(call);
    }

    ServerCall.Listener<Q> start(ServerCallHandler<Q, P> handler, Metadata headers) {
        boolean retry = headers.containsKey(PREVIOUS_ATTEMPTS) && !"0".equals(headers.get(PREVIOUS_ATTEMPTS));
        return new SimpleForwardingServerCallListener<>(handler.startCall(this, headers)) {
            @Override
            public void onMessage(Q request) {
                repeatable &= !WholeFailures.wouldDuplicate(request);
                super.onMessage(request);
            }

            @Override
            public void onHalfClose() {
                if (repeatable || !retry) {
                    super.onHalfClose();
                    return;
                }
                fail(
                        ErrorCode.UNKNOWN_OUTCOME,
                        "gRPC has retried a request that an earlier attempt may have written, so this attempt wrote nothing;"
                                + " give every record a message_id, which makes retries safe");
            }
        };
    }

    /** gRPC retries a call only if it has received no headers. */
    @Override
    public void sendHeaders(Metadata headers) {
        responseHeaders = headers;
    }

    @Override
    public void sendMessage(P response) {
        Error failure = WholeFailures.of((Message) response, repeatable);
        if (failure == null) {
            super.sendHeaders(Objects.requireNonNull(responseHeaders));
            super.sendMessage(response);
        } else {
            fail(Messages.code(failure), failure.getMessage());
        }
    }

    private void fail(ErrorCode code, String why) {
        close(GrpcStatus.toStatus(code, why), GrpcStatus.trailers(code));
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (closed) {
            return;
        }
        closed = true;
        if (!repeatable && !status.isOk()) {
            // The retry would be refused, and hide this error.
            trailers.put(RETRY_PUSHBACK, "-1");
        }
        super.close(status, trailers);
    }
}
