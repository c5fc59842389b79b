package io.lograft.server.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.util.Durations;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.lograft.base.ErrorCode;
import io.lograft.client.grpc.GrpcStatus;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Adds the details of gRPC's richer error model to every status that has an {@link ErrorCode}. Thread-safe. */
@NullMarked
final class StatusDetails implements ServerInterceptor {
    private static final Metadata.Key<byte[]> DETAILS =
            Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final String DOMAIN = "lograft.io";
    private static final long RETRY_DELAY_MS = 500;

    /** The text is sent twice, once percent-encoded, and clients take 8 KiB of trailers. */
    private static final int TEXT_BYTES_MAX = 1_400;

    @Override
    public <Q, P> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        super.close(detailed(status, trailers), trailers);
                    }
                },
                headers);
    }

    private static Status detailed(Status status, Metadata trailers) {
        ErrorCode code = GrpcStatus.told(trailers);
        if (code == ErrorCode.NONE) {
            return status;
        }
        ByteString whole = ByteString.copyFromUtf8(Objects.requireNonNullElse(status.getDescription(), code.text()));
        String text = whole.substring(0, Math.min(whole.size(), TEXT_BYTES_MAX)).toStringUtf8();
        com.google.rpc.Status.Builder details = com.google.rpc.Status.newBuilder()
                .setCode(status.getCode().value())
                .setMessage(text)
                .addDetails(Any.pack(ErrorInfo.newBuilder()
                        .setDomain(DOMAIN)
                        .setReason(code.name())
                        .build()));
        // Not every part of the node that ends a call knows whether its request may be repeated.
        if (code.retriable() && code != ErrorCode.UNKNOWN_OUTCOME && !trailers.containsKey(StubCall.RETRY_PUSHBACK)) {
            details.addDetails(Any.pack(RetryInfo.newBuilder()
                    .setRetryDelay(Durations.fromMillis(RETRY_DELAY_MS))
                    .build()));
        }
        trailers.put(DETAILS, details.build().toByteArray());
        return status.withDescription(text);
    }
}
