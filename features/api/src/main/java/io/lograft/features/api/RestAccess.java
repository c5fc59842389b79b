package io.lograft.features.api;

import com.google.protobuf.Message;
import io.lograft.base.CallType;
import java.util.concurrent.CompletableFuture;

/** One request's way to the broker, as its user. Futures complete on the service's loop. */
public interface RestAccess {
    /** Fails with a {@link LograftException} if the response has an error. */
    <Q extends Message, P extends Message> CompletableFuture<P> call(CallType<Q, P> type, Q request);

    /** Charges memory until the request ends. Throws if the node has none left for it. */
    void hold(long bytes);
}
