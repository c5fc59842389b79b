package io.lograft.client.grpc;

import io.grpc.Attributes;
import io.grpc.CallCredentials;
import io.grpc.Metadata;
import io.grpc.Status;
import io.lograft.base.Address;
import io.lograft.base.LograftException;
import io.lograft.security.KerberosCredentials;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** Gives the calls of each connection one Kerberos header, because a node refuses it on another as a replay. Thread-safe. */
@NullMarked
final class KerberosCalls extends CallCredentials {
    private final KerberosCredentials kerberos;

    /** By the attributes that a connection holds while it is open. */
    private final Map<Attributes, CompletableFuture<String>> headers = new WeakHashMap<>();

    KerberosCalls(KerberosCredentials kerberos) {
        this.kerberos = kerberos;
    }

    @Override
    public void applyRequestMetadata(RequestInfo request, Executor executor, MetadataApplier applier) {
        var unused = header(request, executor).whenComplete((header, failure) -> {
            if (failure == null) {
                Metadata metadata = new Metadata();
                metadata.put(Peers.AUTHORIZATION, header);
                applier.apply(metadata);
            } else {
                Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
                boolean lasting =
                        cause instanceof LograftException known && !known.code().retriable();
                applier.fail(
                        (lasting ? Status.UNAUTHENTICATED : Status.UNAVAILABLE).withDescription(cause.getMessage()));
            }
        });
    }

    private synchronized CompletableFuture<String> header(RequestInfo request, Executor executor) {
        String host = Address.parse(request.getAuthority()).host();
        return headers.compute(
                request.getTransportAttrs(),
                (connection, known) -> known != null && !known.isCompletedExceptionally()
                        ? known
                        : CompletableFuture.supplyAsync(() -> kerberos.authorization(host), executor));
    }
}
