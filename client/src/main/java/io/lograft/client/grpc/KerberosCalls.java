package io.lograft.client.grpc;

import io.grpc.Attributes;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.security.KerberosCredentials;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** Gives the calls of each connection one Kerberos header, because a node refuses it on another as a replay. Thread-safe. */
@NullMarked
final class KerberosCalls {
    /** Leaves room for a call's other headers. */
    private static final int HEADER_LENGTH_MAX = GrpcLimits.METADATA_BYTES_MAX - 1_024;

    private final KerberosCredentials kerberos;

    /** By the attributes that a connection holds while it is open. */
    private final Map<Attributes, CompletableFuture<String>> headers = Collections.synchronizedMap(new WeakHashMap<>());

    KerberosCalls(KerberosCredentials kerberos) {
        this.kerberos = kerberos;
    }

    /** For one call. A header that had to be waited for is applied on its {@code loop}. */
    CallOptions login(CallOptions options, Executor loop) {
        CallLogin login = new CallLogin(loop);
        return options.withCallCredentials(login).withStreamTracerFactory(new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata sent) {
                return new ClientStreamTracer() {
                    @Override
                    public void streamClosed(Status status) {
                        if (status.getCode() == Status.Code.UNAUTHENTICATED) {
                            login.forget.run();
                        }
                    }
                };
            }
        });
    }

    private String header(String authority) {
        String header = kerberos.authorization(Address.parse(authority).host());
        if (header.length() > HEADER_LENGTH_MAX) {
            throw new LograftException(
                    ErrorCode.UNAUTHENTICATED,
                    "the Kerberos ticket needs a header of " + header.length() + " bytes, and the limit is "
                            + HEADER_LENGTH_MAX
                            + "; have the KDC leave the user's groups (the PAC) out of the nodes' tickets");
        }
        return header;
    }

    private static Status statusOf(Throwable failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        boolean lasting =
                cause instanceof LograftException known && !known.code().retriable();
        return (lasting ? Status.UNAUTHENTICATED : Status.UNAVAILABLE).withDescription(cause.getMessage());
    }

    private final class CallLogin extends CallCredentials {
        private final Executor loop;

        /** Makes the connection's next call send a new header. */
        private volatile Runnable forget = () -> {};

        CallLogin(Executor loop) {
            this.loop = loop;
        }

        @Override
        public void applyRequestMetadata(RequestInfo request, Executor blocking, MetadataApplier applier) {
            String authority = request.getAuthority();
            CompletableFuture<String> header = headers.compute(
                    request.getTransportAttrs(),
                    (connection, known) -> known != null && !known.isCompletedExceptionally()
                            ? known
                            : CompletableFuture.supplyAsync(() -> header(authority), blocking));
            forget = () -> headers.remove(request.getTransportAttrs(), header);
            var unused = header.whenCompleteAsync(
                    (value, failure) -> {
                        if (failure == null) {
                            Metadata metadata = new Metadata();
                            metadata.put(Peers.AUTHORIZATION, value);
                            applier.apply(metadata);
                        } else {
                            applier.fail(statusOf(failure));
                        }
                    },
                    header.isDone() ? Runnable::run : loop);
        }
    }
}
