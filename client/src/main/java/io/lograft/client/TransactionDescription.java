package io.lograft.client;

import io.lograft.base.TopicPartition;
import io.lograft.proto.v1.TransactionalProducer;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A transactional ID and its latest transaction.
 *
 * @param startedAtMs when that began, in ms since 1970-01-01 UTC; -1 if none has
 * @param partitions empty once it is complete, and in lists
 * @param groups empty once it is complete, and in lists
 */
@NullMarked
public record TransactionDescription(
        String transactionalId,
        long producerId,
        int producerEpoch,
        TransactionState state,
        int timeoutMs,
        long startedAtMs,
        List<TopicPartition> partitions,
        List<String> groups) {
    /** The internal topic whose leaders coordinate transactions. It is created on first use. */
    public static final String STATE_TOPIC = "__transaction_state";

    static TransactionDescription of(io.lograft.proto.v1.TransactionDescription message) {
        TransactionalProducer producer = message.getProducer();
        return new TransactionDescription(
                producer.getTransactionalId(),
                producer.getProducerId(),
                producer.getProducerEpoch(),
                TransactionState.of(message.getState()),
                message.getTimeoutMs(),
                message.getStartedAtMs(),
                // A deleted topic has no name.
                Groups.partitions(message.getPartitionsList().stream()
                        .filter(topic -> !topic.getTopic().isEmpty())
                        .toList()),
                List.copyOf(message.getGroupsList()));
    }
}
