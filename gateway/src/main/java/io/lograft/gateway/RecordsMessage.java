package io.lograft.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.lograft.base.TopicPartition;
import io.lograft.proto.v1.Records;
import io.lograft.proto.v1.SubscribeResponse;
import org.jspecify.annotations.NullMarked;

/**
 * Records for a subscriber. The response of an {@linkplain #encoded encoded} message holds them as an unknown field, which protobuf
 * writes as it is, so that it looks the same on the wire and is not encoded again for each subscriber. Immutable.
 *
 * @param payloadBytes of keys, values and headers
 */
@NullMarked
public record RecordsMessage(
        SubscribeResponse response, TopicPartition partition, int count, int payloadBytes, long lastOffset) {
    static RecordsMessage of(Records records, int payloadBytes) {
        int count = records.getRecordsCount();
        return new RecordsMessage(
                SubscribeResponse.newBuilder().setRecords(records).build(),
                new TopicPartition(records.getTopic(), records.getPartition()),
                count,
                payloadBytes,
                records.getRecords(count - 1).getOffset());
    }

    /**
     * For a port that does not serialize: records as their subscriber would parse them, so that none keeps a whole batch in memory.
     * Returns any other message as it is.
     */
    @SuppressWarnings("unchecked") // The result has the class of the argument.
    public static <M> M asReceived(M message) {
        if (!(message instanceof SubscribeResponse response) || !(response.hasRecords() || isEncoded(response))) {
            return message;
        }
        try {
            return (M) SubscribeResponse.parseFrom(response.toByteArray());
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("records that this node encoded cannot be parsed", impossible);
        }
    }

    RecordsMessage encoded() {
        return new RecordsMessage(
                responseOf(response.getRecords().toByteString()), partition, count, payloadBytes, lastOffset);
    }

    /** The response, with the fields that are set in {@code fields} added to its records. */
    SubscribeResponse with(Records fields) {
        if (!isEncoded(response)) {
            return SubscribeResponse.newBuilder()
                    .setRecords(response.getRecords().toBuilder().mergeFrom(fields))
                    .build();
        }
        ByteString records = response.getUnknownFields()
                .getField(SubscribeResponse.RECORDS_FIELD_NUMBER)
                .getLengthDelimitedList()
                .get(0);
        return responseOf(records.concat(fields.toByteString()));
    }

    private static boolean isEncoded(SubscribeResponse response) {
        return response.getUnknownFields().hasField(SubscribeResponse.RECORDS_FIELD_NUMBER);
    }

    private static SubscribeResponse responseOf(ByteString records) {
        return SubscribeResponse.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .mergeLengthDelimitedField(SubscribeResponse.RECORDS_FIELD_NUMBER, records)
                        .build())
                .build();
    }
}
