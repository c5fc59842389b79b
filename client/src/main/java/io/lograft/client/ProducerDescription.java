package io.lograft.client;

import io.lograft.base.TopicPartition;
import org.jspecify.annotations.NullMarked;

/**
 * A partition's state of one producer. Times are in ms since 1970-01-01 UTC.
 *
 * @param lastSequence -1 if it has no record in this epoch
 * @param transactionStartOffset the first offset of its open transaction; -1 if none
 * @param transactionStartedAtMs when the leader first saw that transaction; -1 if none
 */
@NullMarked
public record ProducerDescription(
        TopicPartition partition,
        long producerId,
        int producerEpoch,
        int lastSequence,
        long lastWriteMs,
        long transactionStartOffset,
        long transactionStartedAtMs) {}
