package io.lograft.server.grpc;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.lograft.gateway.TraceContext;
import io.lograft.proto.batch.TraceHeaders;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Copies a call's trace context into the records that it publishes. Thread-safe. */
@NullMarked
final class TraceMetadata implements ServerInterceptor {
    private static final Metadata.Key<String> PARENT =
            Metadata.Key.of(TraceHeaders.PARENT, Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> STATE =
            Metadata.Key.of(TraceHeaders.STATE, Metadata.ASCII_STRING_MARSHALLER);

    @Override
    public <Q, P> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
        String parent = headers.get(PARENT);
        if (parent == null) {
            return next.startCall(call, headers);
        }
        TraceContext context = new TraceContext(
                parent, String.join(",", Objects.requireNonNullElse(headers.getAll(STATE), List.of())));
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q request) {
                super.onMessage(context.addTo(request));
            }
        };
    }
}
