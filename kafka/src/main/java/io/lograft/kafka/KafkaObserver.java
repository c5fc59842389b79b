package io.lograft.kafka;

import io.lograft.kafka.wire.KafkaApi;
import org.jspecify.annotations.Nullable;

/** Told of every answered request, for metrics. Called on any loop; must not block. */
public interface KafkaObserver {
    /** {@code error} is the name of the first of Kafka's error codes in the response, or null if there is none. */
    void onAnswered(KafkaApi api, long latencyNs, @Nullable String error);
}
