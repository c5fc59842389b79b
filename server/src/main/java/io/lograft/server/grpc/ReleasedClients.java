package io.lograft.server.grpc;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.QueueServiceGrpc;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes the Java client of releases up to 0.2.0, which needs its errors in band and does not say so. Its user agent is the
 * application's choice, so the sign is grpc-java with a fixed window of 4 MiB; that library's default is 1 MiB.
 */
@NullMarked
final class ReleasedClients {
    private static final int WINDOW_BYTES = 4 << 20;
    private static final Metadata.Key<String> USER_AGENT =
            Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    private ReleasedClients() {}

    /** Adds the header that later releases send. */
    static void mark(MethodDescriptor<?, ?> method, Metadata headers, int peerWindowBytes) {
        if (peerWindowBytes == WINDOW_BYTES
                && !GrpcStatus.isInBand(headers)
                && Objects.requireNonNullElse(headers.get(USER_AGENT), "").contains(" grpc-java-netty/")
                && !isOnlyForStubs(method)) {
            GrpcStatus.inBand(headers);
        }
    }

    private static boolean isOnlyForStubs(MethodDescriptor<?, ?> method) {
        return MessagingServiceGrpc.SERVICE_NAME.equals(method.getServiceName())
                || QueueServiceGrpc.SERVICE_NAME.equals(method.getServiceName());
    }
}
