package io.lograft.kafka.internal;

import static org.apache.kafka.common.protocol.types.Type.INT16;
import static org.apache.kafka.common.protocol.types.Type.INT32;
import static org.apache.kafka.common.protocol.types.Type.INT64;
import static org.apache.kafka.common.protocol.types.Type.INT8;
import static org.apache.kafka.common.protocol.types.Type.STRING;

import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.transaction.ReservationSlots;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.transaction.v1.TransactionRecord;
import io.lograft.proto.v1.TopicPartitions;
import io.lograft.proto.v1.TransactionState;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Translates {@code __transaction_state} to version 0 of Kafka's TransactionLog records, without groups and deleted topics. */
public record TransactionsTopic(ClusterImage image) implements RecordTranslation {
    /** In the order of Kafka's status codes. */
    private static final List<TransactionState> STATES = List.of(
            TransactionState.TRANSACTION_STATE_EMPTY,
            TransactionState.TRANSACTION_STATE_ONGOING,
            TransactionState.TRANSACTION_STATE_PREPARE_COMMIT,
            TransactionState.TRANSACTION_STATE_PREPARE_ABORT,
            TransactionState.TRANSACTION_STATE_COMPLETE_COMMIT,
            TransactionState.TRANSACTION_STATE_COMPLETE_ABORT);

    @Override
    public @Nullable SimpleRecord translate(long timestampMs, byte[] key, byte @Nullable [] value)
            throws InvalidProtocolBufferException {
        if (ReservationSlots.isKey(key)) {
            return null;
        }
        return new SimpleRecord(
                timestampMs,
                new Fields(0)
                        .add(STRING, new String(key, StandardCharsets.UTF_8))
                        .toBytes(),
                value == null ? null : value(TransactionRecord.parseFrom(value), timestampMs));
    }

    private byte[] value(TransactionRecord transaction, long timestampMs) {
        Map<String, List<Integer>> topics = new LinkedHashMap<>();
        for (TopicPartitions added : transaction.getPartitionsList()) {
            TopicImage topic = image.topic(TopicId.fromBytes(added.getTopicId().toByteArray()));
            if (topic != null) {
                topics.put(topic.name(), added.getPartitionsList());
            }
        }
        Fields value = new Fields(0)
                .add(INT64, transaction.getProducer().getId())
                .add(INT16, (short) transaction.getProducer().getEpoch())
                .add(INT32, transaction.getTimeoutMs())
                .add(INT8, (byte) STATES.indexOf(transaction.getState()))
                .add(INT32, topics.size());
        topics.forEach((name, indexes) -> {
            value.add(STRING, name).add(INT32, indexes.size());
            indexes.forEach(index -> value.add(INT32, index));
        });
        return value.add(INT64, timestampMs)
                .add(INT64, transaction.getStartedAtMs())
                .toBytes();
    }
}
