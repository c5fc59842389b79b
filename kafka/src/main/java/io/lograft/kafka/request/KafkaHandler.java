package io.lograft.kafka.request;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/** Translates one API's requests to the broker, and its answers back. */
public interface KafkaHandler<Q> {
    /** Called on the connection's loop, where the result must complete too. An exception closes the connection. */
    CompletableFuture<? extends ApiMessage> handle(Q message, KafkaRequest request);
}
