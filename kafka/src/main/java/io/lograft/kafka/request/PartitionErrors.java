package io.lograft.kafka.request;

import io.lograft.base.ErrorCode;
import org.apache.kafka.common.protocol.Errors;

/** Kafka's error codes for partition requests. Each API has its own set: the Java client throws on codes that it does not expect. */
public final class PartitionErrors {
    private PartitionErrors() {}

    public static Errors ofProduce(ErrorCode code, short version) {
        return switch (code) {
            case UNKNOWN_OUTCOME, TIMED_OUT -> Errors.REQUEST_TIMED_OUT;
            case NOT_ENOUGH_REPLICAS, THROTTLED, TRANSACTION_PENDING -> Errors.NOT_ENOUGH_REPLICAS;
            case BATCH_TOO_LARGE -> Errors.MESSAGE_TOO_LARGE;
            case CORRUPT_BATCH -> Errors.CORRUPT_MESSAGE;
            case INVALID_BATCH -> Errors.INVALID_RECORD;
            case UNSUPPORTED_COMPRESSION -> Errors.UNSUPPORTED_COMPRESSION_TYPE;
            // Clients report DUPLICATE_SEQUENCE_NUMBER as success, which the log cannot vouch for.
            case OUT_OF_ORDER_SEQUENCE, DUPLICATE_SEQUENCE -> Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            case UNKNOWN_TRANSACTIONAL_ID -> Errors.INVALID_PRODUCER_ID_MAPPING;
            case INVALID_TRANSACTION_STATE -> version == 11 ? Errors.TRANSACTION_ABORTABLE : Errors.INVALID_TXN_STATE;
            case FENCED_PRODUCER, TRANSACTION_ABORTED -> Errors.INVALID_PRODUCER_EPOCH;
            case DISK_FULL, STORAGE_ERROR -> version >= 4 ? Errors.KAFKA_STORAGE_ERROR : Errors.NOT_LEADER_OR_FOLLOWER;
            default -> ofRead(code, -1);
        };
    }

    /** For Fetch and the offset APIs; {@code sentEpoch} is the leader epoch in the request, or -1. */
    public static Errors ofRead(ErrorCode code, int sentEpoch) {
        return switch (code) {
            case NONE -> Errors.NONE;
            case FENCED_LEADER_EPOCH -> sentEpoch == -1 ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.FENCED_LEADER_EPOCH;
            case UNKNOWN_LEADER_EPOCH -> sentEpoch == -1 ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.UNKNOWN_LEADER_EPOCH;
            case UNKNOWN_TOPIC, UNKNOWN_PARTITION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case OFFSET_OUT_OF_RANGE -> Errors.OFFSET_OUT_OF_RANGE;
            case DISK_FULL, STORAGE_ERROR -> Errors.KAFKA_STORAGE_ERROR;
            case NOT_ALLOWED -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case INVALID_REQUEST -> Errors.INVALID_REQUEST;
            default -> code.retriable() ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.UNKNOWN_SERVER_ERROR;
        };
    }
}
