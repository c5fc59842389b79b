package io.lograft.kafka.request;

import io.lograft.kafka.wire.KafkaApi;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/** One row of the table of APIs. An API is advertised only if it has a row. */
public record Route<Q extends ApiMessage>(KafkaApi api, Supplier<Q> newMessage, KafkaHandler<Q> handler) {}
